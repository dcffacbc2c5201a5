/**
 * What the caller of a batch over several shards is told. A full device can roll back any part until it is written. The batch is
 * completed if at least one part stays, and is gone otherwise.
 */
import { errorCode, type Durability } from '@htkv/engine';
import type { PendingWrites } from '@htkv/engine/internal';

import { batchUnfinished } from '../base/failure.ts';
import type { Shard } from '../shard/shard.ts';

/** The writes of a shard up to a batch. */
export interface ShardWrites {
  readonly shard: Shard;
  readonly pending: PendingWrites;
}

/**
 * Resolves when a batch has its durability. Each part remembers the whole batch, so one of them is enough, and the others only have
 * to be beyond a rollback. A batch with conditions waits for all, and for `read`, the writes that it depends on.
 */
export async function whenCommitted(
  parts: readonly ShardWrites[],
  read: readonly ShardWrites[],
  durability: Durability | undefined,
): Promise<void> {
  // The lowest, so that concurrent batches most likely wait for the same shard, and share its sync.
  const lowest = Math.min(...parts.map(({ shard }) => shard.index));
  const isSynced = ({ index }: Shard): boolean => index === lowest || read.length > 0;
  try {
    await Promise.all([
      ...parts.map(({ shard, pending }) => pending.whenDone(durability, isSynced(shard) ? 'disk' : 'os')),
      ...read.map(({ pending }) => pending.whenDone(durability)),
    ]);
  } catch (error) {
    throw failureOf(parts, error);
  }
}

/** The error for a batch that `cause` has interrupted. It syncs parts until one stays. */
export function failureOf(parts: readonly ShardWrites[], cause: unknown): unknown {
  let failure = cause;
  for (const { pending } of parts) {
    try {
      pending.flushSync();
      return batchUnfinished(cause);
    } catch (error) {
      if (errorCode(error) === 'ENGINE_COMMIT_UNKNOWN') failure = error;
    }
  }
  return failure;
}
