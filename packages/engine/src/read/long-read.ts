/**
 * Runs a read in slices, and lets it see one state: that of its source, or of the call. It reads the present state until its first slice is over, and
 * takes a snapshot only then, so a short read costs nothing more. Closing the engine completes it first.
 */
import { errorCode } from '@htkv/state';
import type { Awaitable } from '@htkv/store';
import { ReadSlices } from '@htkv/store/internal';

import { EntrySource, type ReadContext } from './entry-source.ts';

/** The ordered index follows about so many writes in a step. */
const WRITES_PER_STEP = 1024;

/** Returns the function for the steps of a read, of which only the last has a result. It may be called again, to start over. */
export type BeginRead<Result> = (source: EntrySource) => () => Result | undefined;

/** No promise if the first slice suffices. The ordered index is completed before the first step. */
export function readInSlices<Result>(
  source: EntrySource,
  begin: BeginRead<Result>,
  signal?: AbortSignal,
): Awaitable<Result> {
  const { context } = source;
  const slices = new ReadSlices(context.time);
  const read = new LongRead(source.forLongRead(), begin, signal);
  return read.run(slices) ?? context.lifetime.track(continueRead(context, read, slices));
}

/** Lets the event loop run while the ordered index catches up with the log, which a range would otherwise do at once. */
export function completeOrder(context: ReadContext, signal?: AbortSignal): Awaitable<unknown> {
  return readInSlices(new EntrySource(context), () => () => true, signal);
}

function continueRead<Result>(
  { lifetime }: ReadContext,
  read: LongRead<Result>,
  slices: ReadSlices,
): Promise<Result> {
  const { promise, resolve, reject } = Promise.withResolvers<Result>();
  const pause = (): void => void slices.pause().then(() => lifetime.longReads.has(finish) && run(slices));
  const finish = (): void => run({ isOver: false });
  const run = (slice: Pick<ReadSlices, 'isOver'>): void => {
    try {
      const result = read.run(slice);
      if (result === undefined) return pause();
      resolve(result);
    } catch (error) {
      reject(error);
    }
    lifetime.longReads.delete(finish);
    read.release();
  };
  lifetime.longReads.add(finish);
  pause();
  return promise;
}

class LongRead<Result> {
  readonly #source: EntrySource;
  readonly #begin: BeginRead<Result>;
  readonly #signal: AbortSignal | undefined;
  #step: (() => Result | undefined) | undefined;
  /** The last write when it last advanced the ordered index. */
  #sequence: number;

  constructor(source: EntrySource, begin: BeginRead<Result>, signal: AbortSignal | undefined) {
    this.#source = source;
    this.#begin = begin;
    this.#signal = signal;
    this.#sequence = source.context.store.progress.lastSequence;
  }

  /** Undefined if the slice is over. It then holds a snapshot until {@link release}. */
  run(slice: Pick<ReadSlices, 'isOver'>): Result | undefined {
    for (;;) {
      this.#signal?.throwIfAborted();
      try {
        if (this.#step === undefined && this.#hasOrder()) this.#step = this.#begin(this.#source);
        const result = this.#step?.();
        if (result !== undefined) return result;
      } catch (error) {
        // A full device has rolled back writes that it has read.
        if (errorCode(error) !== 'STORAGE_SNAPSHOT_REVOKED' || !this.#source.unpin()) throw error;
        this.#step = undefined;
      }
      if (slice.isOver) break;
    }
    this.#source.pin();
    return undefined;
  }

  release(): void {
    this.#source.unpin();
  }

  /** It follows more writes than were made since its last call, so that no writer can keep it from catching up. */
  #hasOrder(): boolean {
    const { lastSequence } = this.#source.context.store.progress;
    let writes = lastSequence - this.#sequence;
    this.#sequence = lastSequence;
    for (; !this.#source.advanceOrder(); writes -= WRITES_PER_STEP) if (writes <= 0) return false;
    return true;
  }
}
