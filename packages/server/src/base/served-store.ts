/**
 * What the server uses of a store: `KvStore`, and what an engine has beyond it. Another kind of store may
 * lack the rest; then its responses are as durable as its reads are, and the routes that need more refuse
 * with `SERVER_NOT_SUPPORTED`.
 */
import type { ClusterStore } from '@htkv/cluster';
import type { KvStore, SingleNodeEngine } from '@htkv/engine';
import type { TieredStore } from '@htkv/tiering';

type EngineCalls = Pick<
  SingleNodeEngine,
  | 'checkpoint'
  | 'coldReads'
  | 'commitSync'
  | 'durable'
  | 'flush'
  | 'latestSequence'
  | 'latestVersion'
  | 'runCompactionNow'
  | 'stats'
  | 'takeSnapshot'
>;

export type ServedStore = KvStore &
  Partial<EngineCalls> &
  Partial<Pick<ClusterStore, 'getEntries'>> &
  Partial<Pick<TieredStore, 'coldHead' | 'takeFullSnapshot' | 'tier'>>;
