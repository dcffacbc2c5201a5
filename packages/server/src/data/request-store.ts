/** The keys of one request as a `KvStore`, so that the code of collections and queues runs within the request's permissions. */
import {
  BaseStore,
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
import { checkRange, commitCommand, PagedRange, unsupported } from '@htkv/store/internal';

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
    return new PagedRange(checkRange(range), PAGE.limit, async ({ limit, ...rest }) => {
      const { items, next } = await this.#data.page(rest, { ...PAGE, limit });
      return { items: items.map(([key, entry]) => [key, entry]), last: next };
    });
  }

  async commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    if (!this.supports.writes) throw unsupported('writes during a read-only HTTP request');
    return this.#data.commit(commitCommand(commands, options).commands, { durability: 'disk', ...options });
  }

  watch(): never {
    throw unsupported('watches');
  }

  async close(): Promise<void> {}
}
