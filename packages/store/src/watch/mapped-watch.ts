/** A stream of changes with each change converted as it is read. */
import type { ChangeStream } from './change.ts';

export class MappedWatch<Source, Item, Place> implements ChangeStream<Item, Place> {
  readonly #watch: ChangeStream<Source, Place>;
  readonly #convert: (change: Source) => Item;
  #checked: Promise<void> | undefined;
  /** The position before a batch that could not be converted, so that resuming skips none of its changes. */
  #heldAt: Place | undefined;

  /** Reads wait for `checked`. If that rejects, the watch ends, and one read rejects. */
  constructor(
    watch: ChangeStream<Source, Place>,
    convert: (change: Source) => Item,
    checked?: Promise<void>,
  ) {
    this.#checked = checked;
    checked?.catch(() => this.return()).catch(() => undefined);
    this.#watch = watch;
    this.#convert = convert;
  }

  get position(): Place {
    return this.#heldAt ?? this.#watch.position;
  }

  async next(): Promise<IteratorResult<Item, undefined>> {
    if (this.#checked !== undefined) await this.#afterCheck();
    const next = await this.#watch.next();
    if (next.done === true) return next;
    return { done: false, value: this.#orEnd(() => this.#convert(next.value)) };
  }

  return(): Promise<IteratorReturnResult<undefined>> {
    return this.#watch.return();
  }

  batches(): AsyncIterableIterator<readonly Item[], undefined> {
    const batches = this.#watch.batches();
    const iterator: AsyncIterableIterator<readonly Item[], undefined> = {
      next: async () => {
        if (this.#checked !== undefined) await this.#afterCheck();
        const before = this.#watch.position;
        const next = await batches.next();
        if (next.done === true) return next;
        this.#heldAt = before;
        const value = this.#orEnd(() => next.value.map(this.#convert));
        this.#heldAt = undefined;
        return { done: false, value };
      },
      return: () => this.return(),
      [Symbol.asyncIterator]: () => iterator,
    };
    return iterator;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#watch[Symbol.asyncDispose]();
  }

  async #afterCheck(): Promise<void> {
    try {
      await this.#checked;
    } finally {
      this.#checked = undefined;
    }
  }

  /** `for await` does not end an iterator that has thrown. */
  #orEnd<Result>(convert: () => Result): Result {
    try {
      return convert();
    } catch (error) {
      this.return().catch(() => undefined);
      throw error;
    }
  }
}
