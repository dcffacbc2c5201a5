/** A watch of a store, as the watch of a part of it. */
import type { Position } from '../base/commit.ts';
import type { KeyPrefix } from '../store/key-prefix.ts';
import type { StoreWatch } from '../store/kv-store.ts';
import type { Change } from '../watch/change.ts';

type Item = Change<Position>;

export class PartWatch implements StoreWatch {
  readonly #watch: StoreWatch;
  readonly #keys: KeyPrefix;

  constructor(watch: StoreWatch, keys: KeyPrefix) {
    this.#watch = watch;
    this.#keys = keys;
  }

  get position(): Position {
    return this.#watch.position;
  }

  async next(): Promise<IteratorResult<Item, undefined>> {
    const next = await this.#watch.next();
    return next.done === true ? next : { done: false, value: this.#stripped(next.value) };
  }

  return(): Promise<IteratorReturnResult<undefined>> {
    return this.#watch.return();
  }

  batches(): AsyncIterableIterator<readonly Item[], undefined> {
    const batches = this.#watch.batches();
    const iterator: AsyncIterableIterator<readonly Item[], undefined> = {
      next: async () => {
        const next = await batches.next();
        if (next.done === true) return next;
        return { done: false, value: next.value.map((change) => this.#stripped(change)) };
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

  #stripped(change: Item): Item {
    return { ...change, key: this.#keys.strip(change.key) };
  }
}
