/** The last steps of a thread on a store; if it opened the store, the last steps of all. */
import type { BackgroundCommit } from '../commit/background-commit.ts';
import { handleEvent, retryUntil } from '../threads/event-handler.ts';
import type { StoreSession } from '../threads/store-session.ts';
import { Field } from '../threads/store-fields.ts';
import type { LogStore } from './log-store.ts';
import type { CheckpointKeeper } from '../checkpoint/checkpoint-keeper.ts';
import type { StoreParts } from '../store-parts.ts';
import { releaseMemory } from './release-memory.ts';
import type { StoreSharing } from './store-sharing.ts';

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
    const isTimeNoted = parts.clock.highWater !== clockHighWaterKept;
    // The manifest may still mark a sealed segment as closed without footer.
    const isUnchanged = block.get(Field.isClean) === 1 && !isTimeNoted && !store.sealing.hasSealed;
    if (isUnchanged && !checkpoints.isOrderUnsaved) return;
    checkpoints.publishEnd();
  } finally {
    if (isOwner) block.set(Field.isClosed, 1);
  }
}

/**
 * Releases what a thread holds of a store. If closing gave up waiting for a stalled thread, that thread may still wake
 * up and write: then files, memory and the lock of the directory are kept until it no longer can.
 */
export function leaveStore(
  parts: StoreParts,
  session: StoreSession,
  sharing: StoreSharing,
  background: BackgroundCommit | undefined,
): void {
  const release = (): void => {
    parts.signal.notify();
    sharing.stop();
    background?.close();
    parts.segments.close();
    parts.values.closeSynced(Infinity);
    // Before the lock is released: the ordered index removes its temporary file.
    releaseMemory(parts);
    parts.lock?.release();
    parts.leave?.();
  };
  background?.abandon();
  if (parts.leave !== undefined || endWriting(parts, session)) return release();
  parts.signal.notify();
  retryUntil(() => {
    if (!endWriting(parts, session)) return false;
    handleEvent(parts.poison, release);
    return true;
  });
}

/** Marks the store as closed if the writer lock is free; returns whether no other thread can write any more. */
function endWriting({ control: { block }, cell }: StoreParts, session: StoreSession): boolean {
  if (block.peek(Field.isClosed) === 0) {
    if (!session.tryEnter()) return false;
    block.set(Field.isClosed, 1);
    session.leave();
  }
  return !cell.isPosted;
}
