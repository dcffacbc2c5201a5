/**
 * Commits while there is no commit thread: the calling thread writes the open group, and the system syncs the file in
 * the background, so the event loop does not wait for the disk. The manifest that lists a new segment is completed in the same way first.
 *
 * The sync has a file handle of its own, opened before the group is written. So it reports every write error
 * from then on, whatever is synced through other handles meanwhile.
 */
import { storeEnded } from '../base/failure.ts';
import { openFile, syncFileAsync } from '../fs/checked-io.ts';
import type { File } from '../fs/file-system.ts';
import { SteppedTask } from '../fs/stepped-task.ts';
import type { HybridLog } from '../log/hybrid-log.ts';
import type { LogContext } from '../log/log-context.ts';
import { listSegment, newHeaderChain } from '../segment/list-segment.ts';
import type { Segment } from '../segment/segment.ts';
import { handleEvent } from '../threads/poison.ts';
import { Field } from '../threads/store-fields.ts';

/** Called when a commit has ended, with the error if it failed. */
export type OnCommitted = (failure: Error | undefined) => void;

interface RunningSync {
  readonly segmentId: number;
  /** The manifest that has to be complete before the group is written; 0 while the group is synced. */
  readonly newGeneration: number;
  /** What was written when it began. */
  readonly bytes: number;
  readonly lastSequence: number;
  readonly onCommitted: OnCommitted;
  hasEnded: boolean;
  problem: unknown;
}

/** Syncs the active segment without a commit thread. Its methods are called under the writer lock. */
export class AsyncCommit {
  readonly #context: LogContext;
  readonly #log: HybridLog;
  #running: RunningSync | undefined;

  constructor(context: LogContext) {
    this.#context = context;
    this.#log = context.log;
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** Whether {@link applyEnded} is due. */
  get hasEnded(): boolean {
    return this.#running?.hasEnded === true;
  }

  /**
   * Writes the open group and begins to sync it; false, with nothing done, if a sync is running or the file system
   * has none in the background. `onCommitted` is called once, from {@link applyEnded}. Throws what writing throws.
   */
  begin(onCommitted: OnCommitted): boolean {
    const { segments, control } = this.#context;
    const segment = segments.active;
    if (this.#running !== undefined || segment?.writableFile.syncSoon === undefined) return false;
    // A job may be syncing the previous segment, and its failure has to be known first.
    this.#log.background?.finish();
    this.#start(segment, control.get(Field.newGeneration), onCommitted);
    return true;
  }

  #start(segment: Segment, newGeneration: number, onCommitted: OnCommitted): void {
    const file = openFile(this.#context.fileSystem, segment.path, 'write');
    try {
      if (newGeneration === 0) this.#log.commit(false);
      const { segmentId, bytes, lastSequence, chain } = segment;
      const sync =
        newGeneration === 0
          ? syncFileAsync(file)
          : this.#listSegment(file, newHeaderChain(bytes, chain), newGeneration);
      const written = { segmentId, newGeneration, bytes, lastSequence };
      const running = { ...written, onCommitted, hasEnded: false, problem: undefined };
      this.#running = running;
      void this.#end(running, sync);
    } finally {
      file.close();
    }
  }

  async #listSegment(file: File, chain: number | undefined, generation: number): Promise<void> {
    const unsyncedId = this.#context.segments.unsynced?.segmentId;
    const task = new SteppedTask((syncs) =>
      listSegment(this.#context, syncs, file, chain, generation, unsyncedId),
    );
    // After closing, the directory may belong to another writer.
    while ((await task.inBackground(() => task.step())) && this.#running !== undefined);
    task.stop();
  }

  async #end(running: RunningSync, sync: Promise<void> | undefined): Promise<void> {
    try {
      await sync;
    } catch (error) {
      running.problem = error;
    }
    running.hasEnded = true;
    // Taking the writer lock applies the result.
    const { guard, poison, session } = this.#context;
    if (!guard.isClosed) handleEvent(poison, () => session.run(() => undefined));
  }

  /**
   * Notifies the caller of a running sync; the store was already committed synchronously, if that was
   * possible.
   */
  close(): void {
    const running = this.#running;
    this.#running = undefined;
    const { active } = this.#context.segments;
    const isLeft =
      running?.segmentId === active?.segmentId && (active?.durableBytes ?? 0) < (running?.bytes ?? 0);
    running?.onCommitted(this.#context.poison.failure ?? (isLeft ? storeEnded() : undefined));
  }

  /** Applies the result of a sync that has ended, if there is one. */
  applyEnded(): void {
    const running = this.#running;
    if (running?.hasEnded !== true) return;
    this.#running = undefined;
    if (running.newGeneration !== 0) return this.#applyListing(running);
    const { problem, segmentId, bytes, lastSequence } = running;
    const failure =
      problem === undefined ? this.#context.poison.failure : this.#context.guard.handleFailure(problem);
    // An ended segment is made durable as a whole.
    const isActive = this.#context.segments.active?.segmentId === segmentId;
    if (failure === undefined && isActive) this.#log.groups.finishSync(bytes, lastSequence);
    running.onCommitted(failure);
  }

  /**
   * Applies the result of listing a segment, and then writes the group. If the listing failed, writing the
   * group tries it again, and reports the error. But a sync of the previous segment cannot be tried again.
   */
  #applyListing({ problem, newGeneration, onCommitted }: RunningSync): void {
    const { active, unsynced } = this.#context.segments;
    const poison = this.#context.poison.failure;
    if (active === undefined || poison !== undefined) return onCommitted(poison);
    if (problem === undefined) this.#log.groups.finishListing(newGeneration);
    else if (unsynced !== undefined) return onCommitted(this.#context.guard.handleFailure(problem));
    try {
      this.#start(active, 0, onCommitted);
    } catch (error) {
      onCommitted(this.#context.guard.handleFailure(error));
    }
  }
}
