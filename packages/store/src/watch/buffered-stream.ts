/** What all streams of changes share: changes arrive in groups, and are returned one by one or in arrays, in the order of the calls. */
import { Slices, type SliceClock } from '../base/slices.ts';
import type { ChangeStream } from './change.ts';

const DONE: IteratorReturnResult<undefined> = Object.freeze({ done: true, value: undefined });
const NONE: readonly never[] = [];

export abstract class BufferedStream<Item extends { readonly sequence: At }, At> implements ChangeStream<
  Item,
  At
> {
  /** Changes that were read; those from `#next` on have not been returned yet. */
  #items: readonly Item[] = NONE;
  #next = 0;
  #position: At;
  /** The position once all of `#items` was returned. */
  #endPosition: At;
  /** Number of pending calls, and a promise for the end of the last one. */
  #pendingCalls = 0;
  #lastCall: Promise<unknown> = Promise.resolve();
  readonly #slices: Slices;

  constructor(position: At, clock?: SliceClock) {
    this.#slices = new Slices(clock);
    this.#position = position;
    this.#endPosition = position;
  }

  /** Whether buffered changes may still be returned. */
  protected abstract get isLive(): boolean;
  /** Resolves when there are buffered changes; with false if the stream has ended. */
  protected abstract fill(): Promise<boolean>;
  /** Ends the stream, and with it a pending {@link fill}. */
  protected abstract end(): void;

  get position(): At {
    return this.#position;
  }

  next(): Promise<IteratorResult<Item, undefined>> {
    let pause: Promise<void> | undefined;
    if (this.#pendingCalls === 0 && this.hasBuffered && this.isLive) {
      // A slow loop body would otherwise hold the thread for a whole group.
      if (!this.#slices.isOverAfterBody()) return Promise.resolve(this.#takeOne());
      pause = this.#slices.pause();
    }
    return this.#inOrder(async () => {
      if (pause !== undefined) await pause;
      return (await this.fill()) ? this.#takeOne() : DONE;
    });
  }

  batches(): AsyncIterableIterator<readonly Item[], undefined> {
    const iterator: AsyncIterableIterator<readonly Item[], undefined> = {
      next: () => this.#inOrder(async () => ((await this.fill()) ? this.#takeAll() : DONE)),
      return: () => this.return(),
      [Symbol.asyncIterator]: () => iterator,
    };
    return iterator;
  }

  async return(): Promise<IteratorReturnResult<undefined>> {
    this.end();
    return DONE;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.end();
  }

  protected get hasBuffered(): boolean {
    return this.#next < this.#items.length;
  }

  /** Replaces the buffer. `endPosition` is the position after `items`, and at once that of the stream if there are none. */
  protected buffer(items: readonly Item[], endPosition: At): void {
    this.#items = items;
    this.#next = 0;
    this.#endPosition = endPosition;
    if (items.length === 0) this.#position = endPosition;
  }

  #takeOne(): IteratorYieldResult<Item> {
    const value = this.#items[this.#next]!;
    this.#next += 1;
    this.#position = this.#next < this.#items.length ? value.sequence : this.#endPosition;
    return { done: false, value };
  }

  #takeAll(): IteratorYieldResult<readonly Item[]> {
    const value = this.#next === 0 ? this.#items : this.#items.slice(this.#next);
    this.#next = this.#items.length;
    this.#position = this.#endPosition;
    return { done: false, value };
  }

  /** Runs `step` after the steps of earlier calls. */
  #inOrder<Result>(step: () => Promise<Result>): Promise<Result> {
    const call = this.#pendingCalls === 0 ? step() : this.#lastCall.then(step);
    this.#pendingCalls += 1;
    const onEnd = (): void => {
      this.#pendingCalls -= 1;
    };
    this.#lastCall = call.then(onEnd, onEnd);
    return call;
  }
}
