/**
 * A `KvStore` with optional engine methods. Routes that need a missing method fail with
 * `SERVER_NOT_SUPPORTED`. Without `durable`, the server does not wait for data to reach disk before
 * returning it from a read.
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
