/** Sends the operations of a workload to a store, and keeps a digest of everything that the store returns. */
import { setImmediate as nextTurn } from 'node:timers/promises';

import type { Data, Entry, Store } from '../stores/store.ts';
import { BYTE_VALUE_BYTES, VALUE_COUNT } from './data.ts';
import type { Kind, Operations, Workload } from './suites.ts';

/** The default `fsyncIntervalMs` of this store. Every store commits, and the event loop runs, that often. */
const COMMIT_INTERVAL_MS = 25;
const OPERATIONS_PER_CLOCK_READ = 64;
const SCAN_LENGTH_MAX = 100;

export class Driver {
  /** Equal for stores that have returned the same. */
  digest = 0;
  readonly #store: Store;
  readonly #values: readonly Data[];
  /** Counts across workloads, so that an overwrite changes the value. */
  #writes: number;

  constructor(store: Store, values: readonly Data[], writes: number) {
    this.#store = store;
    this.#values = values;
    this.#writes = writes;
  }

  /** Resolves when all writes are on disk. */
  async run({ group }: Workload, operations: Operations): Promise<void> {
    await (group === undefined ? this.#runInIntervals(operations) : this.#runDurably(operations, group));
    await this.#store.sync();
  }

  async #runInIntervals({ kinds, keys }: Operations): Promise<void> {
    let index = 0;
    const runUntil = (deadline: number): Promise<void> | undefined => {
      while (index < keys.length) {
        const pending = this.#send(kinds[index]!, keys[index]!, index);
        index += 1;
        const isOver = index % OPERATIONS_PER_CLOCK_READ === 0 && performance.now() >= deadline;
        if (isOver) return pending;
        if (pending !== undefined) return pending.then(() => runUntil(deadline));
      }
      return undefined;
    };
    while (index < keys.length) {
      await this.#store.commit(() => runUntil(performance.now() + COMMIT_INTERVAL_MS));
      await nextTurn();
    }
  }

  async #runDurably({ keys }: Operations, { size, isBatch }: NonNullable<Workload['group']>): Promise<void> {
    const store = this.#store;
    for (let start = 0; start < keys.length; start += size) {
      const entries = keys.slice(start, start + size).map((key): Entry => [key, this.#nextValue()]);
      await (isBatch || store.writeEach === undefined ? store.writeBatch(entries) : store.writeEach(entries));
      this.#note(store.get(entries.at(-1)![0]));
    }
  }

  #send(kind: Kind, key: Data, index: number): Promise<void> | undefined {
    const store = this.#store;
    switch (kind) {
      case 'get':
        this.#note(store.get(key));
        break;
      case 'borrow':
        this.#note(store.borrow === undefined ? store.get(key) : store.borrow(key));
        break;
      case 'put':
        store.put(key, this.#nextValue());
        break;
      case 'update':
        this.#note(store.get(key));
        store.put(key, this.#values[this.digest & (VALUE_COUNT - 1)]!);
        break;
      case 'scan':
        return store.scan(key, 1 + (index % SCAN_LENGTH_MAX), this.#visit);
      case 'scan50':
        return store.scan(key, 50, this.#visit);
      case 'job':
        store.put(key, this.#nextValue());
        return store.takeFirst('job:', 'job;', this.#visit);
    }
    return undefined;
  }

  #nextValue(): Data {
    this.#writes += 1;
    return this.#values[this.#writes & (VALUE_COUNT - 1)]!;
  }

  readonly #visit = (key: Data, value: Data): void => {
    this.#note(key);
    this.#note(value);
  };

  /** Reading all of a value would cost more than some gets. This takes its length, its id, and one character that varies. */
  #note(data: Data | undefined): void {
    if (data === undefined) throw new Error('a key that was written is missing');
    const varying = this.digest >>> 8;
    const sample =
      typeof data === 'string'
        ? data.length ^
          (data.charCodeAt(12) << 8) ^
          (data.charCodeAt(13) << 16) ^
          (data.charCodeAt(varying % data.length) << 12)
        : data[0]! ^ (data[1]! << 8) ^ (data[varying % BYTE_VALUE_BYTES]! << 16);
    const mixed = Math.imul(this.digest ^ sample, 0x9e3779b1);
    this.digest = mixed ^ (mixed >>> 15);
  }
}
