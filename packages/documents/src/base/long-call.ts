/** The `signal` and `onProgress` of a call that passes over all documents, or waits for work that does. */
import { checkKnownOptions } from '@htkv/store';
import { checkFunction, checkRange, isPromise, realTime, untilAborted } from '@htkv/store/internal';

/** Counts documents and index entries. `total` is their number when the work began. */
export interface Progress {
  readonly done: number;
  readonly total: number;
}

export interface ProgressOptions {
  /** Aborts the call, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Called after each step, and at the end with `done` equal to `total`. If it throws, the call stops. */
  readonly onProgress?: ((progress: Progress) => void) | undefined;
}

const POLL_MS = 100;
/** Counting may take requests, so the time between two polls is at least this multiple of one. */
const POLL_REST = 9;

export class LongCall {
  readonly #signal: AbortSignal | undefined;
  readonly #onProgress: ProgressOptions['onProgress'];
  #done = 0;
  #total = 0;
  /** The first rejection of an asynchronous `onProgress`, which is not awaited. */
  #failure: { readonly error: unknown } | undefined;

  /** Throws a `TypeError`, or the signal's reason. `others` are the names of the call's own options. */
  constructor(options: ProgressOptions | undefined, name: string, others: readonly string[] = []) {
    if (options !== undefined)
      checkKnownOptions(options, [...others, 'signal', 'onProgress'], `the options of ${name}`);
    const { signal, onProgress } = options ?? {};
    this.#signal = checkRange({ signal }).signal;
    if (onProgress !== undefined) checkFunction(onProgress, 'onProgress');
    this.#onProgress = onProgress;
    signal?.throwIfAborted();
  }

  /** Adds to the total, before the first step. It counts only if the progress is wanted. */
  async expect(count: () => Promise<number>): Promise<void> {
    if (this.#onProgress !== undefined) this.#total += await count();
  }

  throwIfStopped(): void {
    this.#signal?.throwIfAborted();
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Throws if the call has to stop. */
  advance(count: number): void {
    this.throwIfStopped();
    this.#report(count);
  }

  /** Waits for `work`, which continues if the call stops. Any process may do it, so `read` gets its progress from the store. */
  async waitFor(work: Promise<unknown>, read: () => Promise<readonly Progress[]>): Promise<void> {
    const ended = untilAborted(work, this.#signal).then(() => true);
    ended.catch(() => undefined);
    let before: number | undefined;
    for (let isEnded = false; this.#onProgress !== undefined && !isEnded;) {
      const beganAt = realTime.now();
      const parts = await read();
      const total = parts.reduce((sum, part) => sum + part.total, 0);
      if (before === undefined) this.#total += before = total;
      const left = Math.min(before, total - parts.reduce((sum, part) => sum + part.done, 0));
      this.advance(before - left);
      before = left;
      isEnded = await unlessLater(ended, Math.max(POLL_MS, POLL_REST * (realTime.now() - beganAt)));
    }
    await ended;
    this.#done += before ?? 0;
  }

  end(): void {
    this.advance(this.#total);
  }

  /** For work that is complete, although the call may have been stopped. */
  endAnyway(): void {
    try {
      this.#report(this.#total);
    } catch {
      // There is nothing left to stop.
    }
  }

  #report(count: number): void {
    this.#done = Math.min(this.#total, this.#done + count);
    const result: unknown = this.#onProgress?.({ done: this.#done, total: this.#total });
    if (isPromise(result)) result.then(undefined, (error: unknown) => (this.#failure ??= { error }));
  }
}

/** False if `ended` takes longer than `delayMs`. */
async function unlessLater(ended: Promise<boolean>, delayMs: number): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const cancel = realTime.whenever(delayMs, () => resolve(false));
  return Promise.race([ended, promise]).finally(cancel);
}
