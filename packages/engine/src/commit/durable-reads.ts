/**
 * What a read through a handle has to wait for. The engine shows a write at once, so that the next writer of its key joins the same
 * commit group. While the caller of that write waits for the disk, no other caller may learn of it.
 */
import type { Entry } from '@htkv/state';
import type { LogStore } from '@htkv/storage/internal';
import type { CheckedRange, LocalReader, LocalStore, Take, UnsyncedWrites } from '@htkv/store/internal';

import type { Committer } from './committer.ts';

/** As a reader, it returns `'unknown'` for the keys that have to wait. Only for an engine that no other thread writes. */
export class DurableReads implements UnsyncedWrites, LocalReader {
  readonly #committer: Committer;
  readonly #store: LogStore;
  readonly #local: LocalStore;

  constructor(committer: Committer, store: LogStore, local: LocalStore) {
    this.#committer = committer;
    this.#store = store;
    this.#local = local;
  }

  get isPending(): boolean {
    return this.#committer.diskWaiters !== undefined;
  }

  get rollbacks(): number {
    return this.#store.progress.rollbacks;
  }

  wait(): Promise<Error | undefined> | undefined {
    return this.#committer.diskWaiters?.outcome;
  }

  concerns(key: Uint8Array): boolean {
    return this.#store.view.sequenceOf(key) > this.#store.progress.durableSequence;
  }

  concernsRange(keys: CheckedRange['keys']): boolean {
    return this.#store.feed.hasUndurable(keys);
  }

  has(key: Uint8Array): boolean | 'unknown' {
    return this.concerns(key) ? 'unknown' : this.#local.has(key);
  }

  readEntry(key: Uint8Array): Entry | undefined | 'unknown' {
    return this.concerns(key) ? 'unknown' : this.#local.readEntry(key);
  }

  takeValue<Item>(key: Uint8Array, take: Take<Item>): Item | Uint8Array | undefined | 'unknown' {
    return this.concerns(key) ? 'unknown' : this.#local.takeValue(key, take);
  }
}
