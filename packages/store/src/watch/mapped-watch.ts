/** A stream of changes with each change converted as it is read. One that is converted to `undefined` is skipped. */
import type { ChangeStream } from './change.ts';

export class MappedWatch<Source, Item, Place> implements ChangeStream<Item, Place> {
  readonly #watch: ChangeStream<Source, Place>;
  readonly #convert: (change: Source) => Item | undefined;

  constructor(watch: ChangeStream<Source, Place>, convert: (change: Source) => Item | undefined) {
    this.#watch = watch;
    this.#convert = convert;
  }

  get position(): Place {
    return this.#watch.position;
  }

  async next(): Promise<IteratorResult<Item, undefined>> {
    for (;;) {
      const next = await this.#watch.next();
      if (next.done === true) return next;
      const value = this.#orEnd(() => this.#convert(next.value));
      if (value !== undefined) return { done: false, value };
    }
  }

  return(): Promise<IteratorReturnResult<undefined>> {
    return this.#watch.return();
  }

  batches(): AsyncIterableIterator<readonly Item[], undefined> {
    const batches = this.#watch.batches();
    const iterator: AsyncIterableIterator<readonly Item[], undefined> = {
      next: async () => {
        for (;;) {
          const next = await batches.next();
          if (next.done === true) return next;
          const value = this.#orEnd(() => next.value.map(this.#convert)).filter((item) => item !== undefined);
          if (value.length > 0 || next.value.length === 0) return { done: false, value };
        }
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
