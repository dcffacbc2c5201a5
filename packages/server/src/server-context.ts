/** What the routes share. */
import type { FastifyRequest } from 'fastify';

import type { Quota } from './access/quota.ts';
import type { UserData } from './data/user-data.ts';
import type { RepeatableRequests } from './repetition/repeatable-requests.ts';
import type { ServedStore } from './served-store.ts';
import type { ThreadPart } from './thread-part.ts';
import type { TierCount } from './tier-count.ts';

export interface ServerContext {
  readonly store: ServedStore;
  readonly thread: ThreadPart;
  readonly tiers: TierCount;
  readonly repeatable: RepeatableRequests;
  /** Clients that follow changes. */
  readonly watches: Quota;
  /** Bytes of bodies that are on their way in or out. */
  readonly memory: Quota;
  readonly version: string;
  readonly diskBytesMax: number;
  /** The data that the request may use. */
  readonly dataFor: (request: FastifyRequest) => UserData;
}
