/** The keys of one request as a `KvStore`, so that the code of collections and queues runs within the request's permissions. */
import { Readable } from 'node:stream';

import {
  BaseStore,
  commitCommand,
  keyBytes,
  type BytesLike,
  type Commit,
  type CommitOptions,
  type Entry,
  type RangeOptions,
  type SingleInput,
  type StoreRange,
  type StoreSupport,
} from '@htkv/store';
import { unsupported } from '@htkv/store/internal';

import type { Access, UserData } from './user-data.ts';

const PAGE = { limit: 1000, bytesMax: 1024 * 1024 };

export class RequestStore extends BaseStore {
  readonly supports: StoreSupport;
  readonly #data: UserData;

  constructor(data: UserData, access: Access) {
    super();
    this.#data = data;
    // A queue opens only on a store with watches, although only its workers use them.
    this.supports = {
      writes: access === 'write',
      ranges: true,
      watch: true,
      synchronous: false,
      systemKeys: false,
    };
  }

  async getEntry(key: BytesLike): Promise<Entry | undefined> {
    return this.#data.getEntry(keyBytes(key));
  }

  override async count(range: RangeOptions = {}): Promise<number> {
    return this.#data.count(range);
  }

  fullEntries(range: RangeOptions = {}): StoreRange<[key: Uint8Array, entry: Entry]> {
    return {
      [Symbol.asyncIterator]: () => this.#entries(range),
      toArray: () => Readable.from(this.#entries(range)).toArray(),
    };
  }

  async commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    if (!this.supports.writes) throw unsupported('writes during a read-only HTTP request');
    return this.#data.commit(commitCommand(commands, options).commands, { durability: 'disk', ...options });
  }

  watch(): never {
    throw unsupported('watches');
  }

  async close(): Promise<void> {}

  async *#entries({
    limit = Infinity,
    ...range
  }: RangeOptions): AsyncGenerator<[Uint8Array, Entry], void, undefined> {
    for (let [rest, left] = [range, limit]; left > 0;) {
      const { items, next } = await this.#data.page(rest, { ...PAGE, limit: Math.min(left, PAGE.limit) });
      for (const [key, entry] of items) yield [key, entry];
      left = next === undefined ? 0 : left - items.length;
      rest = { ...range, [range.reverse === true ? 'lt' : 'gt']: next };
    }
  }
}
