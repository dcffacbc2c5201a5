/**
 * An asynchronous iterator over changes. It reads its source only when the caller asks for more, a group of
 * changes at a time, and lets the event loop run between two reads.
 *
 * At the end of what is durable it waits for a notification. The timer that keeps the thread alive in the
 * meantime also makes it check again.
 */
import type { ChangeSource, ChangeStream } from '@htkv/store';

import { nodeEnvironment, type Environment } from '../base/environment.ts';

/** Period of the timer that keeps the thread alive. */
const ALIVE_MS = 30_000;

const OVER: IteratorReturnResult<undefined> = Object.freeze({ done: true, value: undefined });
const NONE: readonly never[] = [];

export interface StreamOptions {
  /** The maximum number of changes. */
  readonly limit?: number | undefined;
  /** Whether to wait for more changes at the end; true by default. */
  readonly follows?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Whether waiting keeps the thread alive; true by default. */
  readonly persistent?: boolean | undefined;
}

export class SourceStream<Item extends { readonly sequence: Place }, Place = number> implements ChangeStream<
  Item,
  Place
> {
  readonly #source: ChangeSource<Item, Place>;
  readonly #options: StreamOptions;
  readonly #environment: Pick<Environment, 'soon' | 'later' | 'whenever'>;
  /** Changes that were read; those from `#next` on have not been returned yet. */
  #items: readonly Item[] = NONE;
  #next = 0;
  /** How many more changes may be read under the limit. */
  #left: number;
  #position: Place;
  /** The position once all of `#items` was returned. */
  #positionBehind: Place;
  /** Whether the event loop has not run since the last read. */
  #hasJustRead = false;
  #isOver = false;
  /** Number of pending calls, and a promise for the end of the last one. */
  #waitingCalls = 0;
  #lastCall: Promise<unknown> = Promise.resolve();
  /** Ends the wait for more; undefined unless it waits. */
  #wake: (() => void) | undefined;

  constructor(
    source: ChangeSource<Item, Place>,
    options: StreamOptions = {},
    environment: Pick<Environment, 'soon' | 'later' | 'whenever'> = nodeEnvironment(),
  ) {
    this.#source = source;
    this.#options = options;
    this.#environment = environment;
    this.#left = options.limit ?? Number.POSITIVE_INFINITY;
    this.#position = source.position;
    this.#positionBehind = source.position;
  }

  get position(): Place {
    // While it waits, others may move the source past changes that do not concern it.
    return this.#wake === undefined ? this.#position : this.#source.position;
  }

  next(): Promise<IteratorResult<Item, undefined>> {
    if (this.#waitingCalls === 0 && this.#next < this.#items.length && this.#canReturnBuffered) {
      return Promise.resolve(this.#takeOne());
    }
    return this.#inOrder(async () => ((await this.#fill()) ? this.#takeOne() : OVER));
  }

  async return(): Promise<IteratorReturnResult<undefined>> {
    this.#end();
    return OVER;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#end();
  }

  batches(): AsyncIterableIterator<readonly Item[], undefined> {
    const iterator: AsyncIterableIterator<readonly Item[], undefined> = {
      next: () => this.#inOrder(async () => ((await this.#fill()) ? this.#takeAll() : OVER)),
      return: () => this.return(),
      [Symbol.asyncIterator]: () => iterator,
    };
    return iterator;
  }

  /** Whether buffered changes may still be returned. */
  get #canReturnBuffered(): boolean {
    return !this.#isOver && this.#options.signal?.aborted !== true && this.#source.isOpen;
  }

  #takeOne(): IteratorYieldResult<Item> {
    const value = this.#items[this.#next]!;
    this.#next += 1;
    this.#position = this.#next < this.#items.length ? value.sequence : this.#positionBehind;
    return { done: false, value };
  }

  #takeAll(): IteratorYieldResult<readonly Item[]> {
    const value = this.#next === 0 ? this.#items : this.#items.slice(this.#next);
    this.#next = this.#items.length;
    this.#position = this.#positionBehind;
    return { done: false, value };
  }

  /** Runs `step` after the steps of earlier calls. */
  #inOrder<Result>(step: () => Promise<Result>): Promise<Result> {
    const call = this.#waitingCalls === 0 ? step() : this.#lastCall.then(step);
    this.#waitingCalls += 1;
    const settle = (): void => {
      this.#waitingCalls -= 1;
    };
    this.#lastCall = call.then(settle, settle);
    return call;
  }

  /** Fills the buffer if it is empty; false if the stream has ended. */
  async #fill(): Promise<boolean> {
    try {
      while (!this.#isOver) {
        this.#options.signal?.throwIfAborted();
        if (!this.#source.isOpen) break;
        if (this.#next < this.#items.length) return true;
        if (this.#left === 0) break;
        if (this.#hasJustRead) await this.#yieldToEventLoop();
        else if (!(await this.#read())) break;
      }
    } catch (error) {
      this.#end();
      throw error;
    }
    this.#end();
    return false;
  }

  /**
   * Reads the next changes, and waits if there are none yet. False at the end if the stream does not
   * follow its source.
   */
  async #read(): Promise<boolean> {
    const source = this.#source;
    const seen = source.news;
    const items = source.read();
    this.#hasJustRead = true;
    const isCut = items.length > this.#left;
    this.#items = isCut ? items.slice(0, this.#left) : items;
    this.#next = 0;
    this.#left -= this.#items.length;
    this.#positionBehind = isCut ? this.#items.at(-1)!.sequence : source.position;
    if (items.length > 0) return true;
    this.#position = this.#positionBehind;
    if (!source.isAtEnd) return true;
    if (this.#options.follows === false) return false;
    await this.#waitForMore(seen);
    return true;
  }

  #yieldToEventLoop(): Promise<void> {
    this.#hasJustRead = false;
    return new Promise((resolve) => this.#environment.soon(resolve));
  }

  /**
   * Resolves when there may be more than when the source's counter was `seen`, or when the stream may have
   * ended.
   */
  #waitForMore(seen: number): Promise<void> {
    const { signal, persistent = true } = this.#options;
    const environment = this.#environment;
    // `#hasJustRead` stays set, so streams that are woken together read in separate tasks. Each caller then gets its changes
    // before the next copy of a large value is made.
    return new Promise((resolve) => {
      const wait = persistent ? environment.later : environment.whenever;
      const wake = (): void => {
        this.#wake = undefined;
        stopTimer();
        stopListening();
        signal?.removeEventListener('abort', wake);
        this.#position = this.#source.position;
        resolve();
      };
      const stopTimer = wait(ALIVE_MS, wake);
      const stopListening = this.#source.listen(wake);
      signal?.addEventListener('abort', wake);
      this.#wake = wake;
      // A commit between the last read and `listen` has sent no notification.
      if (this.#source.news !== seen || signal?.aborted === true) wake();
    });
  }

  #end(): void {
    this.#isOver = true;
    this.#items = NONE;
    this.#next = 0;
    this.#wake?.();
  }
}
