/** The last steps of a thread on a store; if it opened the store, the last steps of all. */
import { Field } from '../threads/store-fields.ts';
import type { LogStore } from '../log-store.ts';
import type { CheckpointKeeper } from '../recovery/checkpoint-keeper.ts';
import type { StoreParts } from '../store-parts.ts';
import { releaseMemory } from './release-memory.ts';

/**
 * Makes everything durable, and publishes the manifest that marks the end of the log. No commit runs in the background.
 * `clockHighWaterKept` is the latest time that the manifest on disk records.
 */
export function finishStore(
  parts: StoreParts,
  store: Pick<LogStore, 'hasEnded' | 'sealing' | 'commit'>,
  checkpoints: CheckpointKeeper,
  clockHighWaterKept: number,
): void {
  const isOwner = parts.leave === undefined;
  const { block } = parts.control;
  try {
    if (parts.isReadOnly || parts.poison.failure !== undefined || store.hasEnded) return;
    store.commit(true);
    if (!isOwner) return;
    parts.space.shrink();
    const isTimeNoted = parts.clock.highWater > clockHighWaterKept;
    // The manifest may still mark a sealed segment as closed without footer.
    const isUnchanged = block.get(Field.isClean) === 1 && !isTimeNoted && !store.sealing.hasSealed;
    if (isUnchanged && !checkpoints.isOrderUnsaved) return;
    checkpoints.publishEnd();
  } finally {
    if (isOwner) block.set(Field.isClosed, 1);
  }
}

/** Releases what a thread holds of a store that it has finished. */
export function leaveStore(parts: StoreParts): void {
  parts.segments.close();
  parts.values.closeSynced(Infinity);
  parts.lock?.release();
  parts.leave?.();
  releaseMemory(parts);
}
