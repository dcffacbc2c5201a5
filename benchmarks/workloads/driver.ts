/** Sends the operations of a workload to a store, and keeps a digest of everything that the store returns. */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { crc32 } from 'node:zlib';

import type { Data, Entry, Store } from '../stores/store.ts';
import { BYTE_VALUE_BYTES, VALUE_COUNT } from './data.ts';
import type { Kind, Operations, Workload } from './suites.ts';

/** The default `fsyncIntervalMs` of this store. Every store commits, and the event loop runs, that often. */
export const COMMIT_INTERVAL_MS = 25;
const OPERATIONS_PER_CLOCK_READ = 64;
const SCAN_LENGTH_MAX = 100;

export class Driver {
  /** Equal for stores that have returned the same. */
  digest = 0;
  readonly #store: Store;
  readonly #values: readonly Data[];
  /** Chooses the value of the next write. */
  #writes = 0;
  /** After a workload with a rate: the longest stall of the event loop, and the time from due to answered of all but one request in 1,000. */
  delays: { readonly stallMs: number; readonly requestMs: number } | undefined;
  /** How long the range took with which a workload ends. */
  rangeMs: number | undefined;

  constructor(store: Store, values: readonly Data[]) {
    this.#store = store;
    this.#values = values;
  }

  /**
   * One pass of a workload; resolves when all writes are on disk. Each pass writes the same values, so stores end with
   * the same data however many passes they make. Other workloads write other values. So does each `pass` of durable puts,
   * which nothing reads later: SQLite does not sync for a value that it has already.
   */
  async run({ name, group, rate, endsWithRange }: Workload, operations: Operations, pass = 0): Promise<void> {
    this.#writes = crc32(name, group === undefined ? 0 : pass) % VALUE_COUNT;
    if (group !== undefined) await this.#runDurably(operations, group);
    else if (rate !== undefined) await this.#runAtRate(operations, rate);
    else await this.#runInIntervals(operations);
    if (endsWithRange === true) {
      const start = performance.now();
      await this.#send('page', operations.keys[0]!, 0);
      this.rangeMs = performance.now() - start;
    }
    await this.#store.sync();
  }

  async #runAtRate({ kinds, keys }: Operations, rate: number): Promise<void> {
    const latencies = new Float64Array(keys.length);
    const stalls = monitorEventLoopDelay({ resolution: 1 });
    stalls.enable();
    const start = performance.now();
    const dueAt = (request: number): number => start + (1000 * request) / rate;
    let index = 0;
    const runDue = async (now: number): Promise<void> => {
      for (; index < keys.length && dueAt(index) <= now; index += 1) {
        const pending = this.#send(kinds[index]!, keys[index]!, index);
        if (pending !== undefined) await pending;
        latencies[index] = performance.now() - dueAt(index);
      }
    };
    while (index < keys.length) {
      await this.#store.commit(() => runDue(performance.now()));
      await sleep(1);
    }
    stalls.disable();
    this.delays = {
      stallMs: stalls.max / 1e6,
      requestMs: latencies.sort()[Math.floor(0.999 * keys.length)]!,
    };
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
        store.put(key, this.#nextValue());
        break;
      case 'scan':
        return store.scan(key, 1 + (index % SCAN_LENGTH_MAX), this.#visit);
      case 'scan50':
        return store.scan(key, 50, this.#visit);
      case 'page':
        // Not in the digest: in some stores it would have to wait for a commit to see the latest writes.
        return store.scan(key, 20, () => undefined);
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
