/** The writes of an engine up to one moment, for a layer that waits for them later. */
import type { Durability } from '@htkv/replication';

import type { Lifetime } from '../base/lifetime.ts';
import type { Committer } from './committer.ts';

/**
 * A wait for all writes so far misses those that a full device has rolled back before it began. These waits do not: they fail with
 * the cause of the rollback, or with `ENGINE_COMMIT_UNKNOWN`.
 */
export interface PendingWrites {
  /** Resolves when they have that durability, by default the engine's, or `atMost`. */
  whenDone(durability: Durability | undefined, atMost?: 'os' | 'disk'): Promise<void>;
  /** Syncs them before it returns. */
  flushSync(): void;
}

/** The writes that this thread sees. If other threads write, the caller holds the writer lock. */
export function pendingWrites(
  committer: Committer,
  lifetime: Lifetime,
  byDefault: Durability,
): PendingWrites {
  const { seen } = committer;
  return {
    async whenDone(durability = byDefault, atMost = 'disk') {
      if (durability !== 'memory')
        await committer.whenReached(seen, durability === 'disk' ? atMost : durability);
    },
    flushSync() {
      lifetime.requireOpen();
      committer.noteUnwatched();
      committer.reachLevelNow('disk', undefined, seen);
    },
  };
}
