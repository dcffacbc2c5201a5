/** An increment with what `KvStore.increment` does not take: a condition, an expiry time, and a commit that knows the sum. */
import { Buffer } from 'node:buffer';

import type { Commit, CommitOptions, Entry, KvStore, SingleInput, StoreSupport } from '@htkv/engine';
import { BaseStore } from '@htkv/store';

import { conditionFailed, notSupported } from '../base/http-failure.ts';
import { holds } from '../wire/entity-tag.ts';
import type { CounterChange } from './writer.ts';

type CommitSum = (commands: readonly SingleInput[], options: CommitOptions, sum: number) => Promise<Commit>;

/** Reads from `store` and writes with `commit`, again if another write came between the two. */
export function addToCounter(store: KvStore, commit: CommitSum, change: CounterChange): Promise<number> {
  const { key, by, durability } = change;
  return new CounterStore(store, commit, change).increment(key, by, { durability });
}

/** Reuses the compare-and-swap loop of `BaseStore`, and its rules for what a counter is. */
class CounterStore extends BaseStore {
  readonly supports: StoreSupport;
  readonly #store: KvStore;
  readonly #commit: CommitSum;
  readonly #change: CounterChange;

  constructor(store: KvStore, commit: CommitSum, change: CounterChange) {
    super();
    this.supports = store.supports;
    this.#store = store;
    this.#commit = commit;
    this.#change = change;
  }

  async getEntry(): Promise<Entry | undefined> {
    const { key, condition = {} } = this.#change;
    const entry = await this.#store.getEntry(key);
    if (!holds(condition, entry?.version)) throw conditionFailed();
    return entry;
  }

  commit([command]: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    const set = command as SingleInput & { readonly type: 'set' };
    const expiresAt = this.#change.expiresAt ?? set.expiresAt;
    return this.#commit([{ ...set, expiresAt }], options, Number(Buffer.from(set.value).toString()));
  }

  fullEntries(): never {
    throw notSupported('range reads in a counter update');
  }

  watch(): never {
    throw notSupported('watches in a counter update');
  }

  async close(): Promise<void> {}
}
