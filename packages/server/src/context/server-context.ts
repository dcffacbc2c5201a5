/** What the routes share. */
import type { ClusterStore } from '@htkv/cluster';
import type { StorageManager } from '@htkv/namespaces';

import type { AccessControl } from '../access/access-control.ts';
import type { AsyncWrites } from '../access/async-writes.ts';
import type { GuardedRequest } from '../access/exchange.ts';
import type { Quota } from '../access/quota.ts';
import type { RequestBodies } from '../access/request-bodies.ts';
import type { ServedStore } from '../base/served-store.ts';
import type { ServerOptions } from '../base/server-options.ts';
import type { StoreEngines } from '../base/store-engines.ts';
import type { ThreadPart } from '../counts/thread-part.ts';
import type { TierCount } from '../counts/tier-count.ts';
import type { HeldSnapshots } from '../data/held-snapshots.ts';
import type { UserData } from '../data/user-data.ts';
import type { RequestParts } from './request-parts.ts';
import type { ServedTasks } from './served-tasks.ts';
import type { Clock } from '../wire/expiry.ts';

export interface ServerContext {
  readonly store: ServedStore;
  readonly engines: StoreEngines;
  /** Undefined unless the server is a node; then `store` reads its replica. */
  readonly cluster: ClusterStore | undefined;
  readonly namespaces: StorageManager | undefined;
  readonly backup: ServerOptions['backup'];
  readonly tasks: ServedTasks;
  readonly origins: ServerOptions['origins'];
  /** Set if writes of unknown keys are lost: entries up to this version may be outdated. */
  readonly uncertainUpToVersion: number | undefined;
  readonly clock: Clock;
  readonly thread: ThreadPart;
  readonly tiers: TierCount;
  readonly access: AccessControl;
  readonly bodies: RequestBodies;
  readonly asyncWrites: AsyncWrites;
  readonly parts: RequestParts;
  readonly snapshots: HeldSnapshots;
  /**
   * Calls `end` when the server begins to stop, which waits for every response. Returns a function that
   * unsubscribes.
   */
  readonly onStop: (end: () => void) => () => void;
  /** Clients that follow changes. */
  readonly watches: Quota;
  /** The quota for bodies that are being received or sent. */
  readonly memory: Quota;
  readonly version: string;
  readonly diskBytesMax: number;
  /** The data that the request may use. */
  readonly dataFor: (request: GuardedRequest) => UserData;
}
