/** The store of a directory that several processes share. Its calls are the same in the owner and in a guest. */
import {
  allKeyBytes,
  BaseStore,
  boundsOf,
  checkFollow,
  checkRange,
  commitCommand,
  keyBytes,
  PartOfStore,
  type BytesLike,
  type Commit,
  type CommitOptions,
  type DurabilityOption,
  type Entry,
  type ExpiryWatch,
  type ExpiryWatchOptions,
  type KvStore,
  type Position,
  type RangeOptions,
  type SingleInput,
  type StoreRange,
  type StoreSupport,
  type StoreWatch,
  type WatchOptions,
} from '@htkv/store';
import {
  checkSubmitOptions,
  incrementStep,
  prefixOfSystem,
  rangeAfter,
  withOwnBytes,
} from '@htkv/store/internal';

import { Membership, type MembershipOptions } from './membership.ts';
import { clientClosed, type Read, type Write } from './requests.ts';
import { SharedWatch } from './shared-watch.ts';

const PAGE_ENTRIES = 1000;

/** Resolves when this process has the engine open, or has reached the one that has. */
export async function joinShared(options: MembershipOptions, isOrdered = true): Promise<KvStore> {
  const membership = new Membership(options);
  await membership.link();
  return new SharedStore(membership, false, {
    writes: true,
    ranges: isOrdered,
    watch: true,
    synchronous: false,
    systemKeys: true,
  });
}

class SharedStore extends BaseStore {
  readonly #supports: StoreSupport;
  readonly #membership: Membership;
  readonly #isSystem: boolean;

  constructor(membership: Membership, isSystem: boolean, supports: StoreSupport) {
    super();
    this.#supports = supports;
    this.#membership = membership;
    this.#isSystem = isSystem;
  }

  get supports(): StoreSupport {
    const { uncertainUpToVersion } = this.#membership;
    return uncertainUpToVersion === undefined
      ? this.#supports
      : { ...this.#supports, writes: false, uncertainUpToVersion };
  }

  async getEntry(key: BytesLike): Promise<Entry | undefined> {
    return this.#call({ type: 'getEntry', key: keyBytes(key) });
  }

  override async has(key: BytesLike): Promise<boolean> {
    return (await this.hasMany([keyBytes(key)]))[0]!;
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    return this.#call({ type: 'getMany', keys: allKeyBytes(keys) });
  }

  override async hasMany(keys: Iterable<BytesLike>): Promise<boolean[]> {
    return this.#call({ type: 'hasMany', keys: allKeyBytes(keys) });
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#range('fullEntries', range);
  }

  override keys(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#range('keys', range);
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#range('versions', range);
  }

  override async count(range?: RangeOptions): Promise<number> {
    const { keys, isEmpty, limit, signal } = checkRange(range);
    signal?.throwIfAborted();
    return this.#call({ type: 'count', range: isEmpty ? { limit: 0 } : { ...boundsOf(keys), limit } });
  }

  async commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    return this.#call({ type: 'commit', commands: commitCommand(commands, options).commands, options });
  }

  /** The owner adds, so processes that count together never conflict. */
  override async increment(key: BytesLike, by = 1, options: DurabilityOption = {}): Promise<number> {
    incrementStep(by);
    checkSubmitOptions(options);
    return this.#call({ type: 'increment', key: keyBytes(key), by, options });
  }

  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options?: WatchOptions<Position>): StoreWatch;
  watch(options: WatchOptions<Position> = {}): ExpiryWatch<Position> {
    const keys = checkFollow(options);
    if (this.#membership.isClosed) throw clientClosed();
    return new SharedWatch(
      this.#membership,
      this.#isSystem,
      keys === undefined ? {} : filterOf(keys),
      options,
    );
  }

  /** The same view as an engine returns, so that what is nested in it has the same keys in both. */
  override system(name: string): KvStore {
    return new PartOfStore(new SharedStore(this.#membership, true, this.#supports), prefixOfSystem(name));
  }

  /** Waits for the calls that were made. If this process is the owner, another one takes over. */
  async close(): Promise<void> {
    if (!this.#isSystem) await this.#membership.close();
  }

  #call<Result>(request: Read | Write): Promise<Result> {
    // The request waits for an owner, and is sent again to the next one.
    return this.#membership.call({ ...withOwnBytes(request), isSystem: this.#isSystem }) as Promise<Result>;
  }

  #range<Item extends Uint8Array | [Uint8Array, unknown]>(
    type: 'fullEntries' | 'keys' | 'versions',
    options?: RangeOptions,
  ): StoreRange<Item> {
    const checked = checkRange(options);
    const page = (range: RangeOptions): Promise<{ items: Item[]; isCut: boolean }> =>
      this.#call({ type, range });
    async function* all(): AsyncGenerator<Item, void, undefined> {
      const { reverse, signal } = checked;
      let { keys } = checked;
      for (let left = checked.isEmpty ? 0 : checked.limit; left > 0;) {
        signal?.throwIfAborted();
        const { items, isCut } = await page({
          ...boundsOf(keys),
          reverse,
          limit: Math.min(left, PAGE_ENTRIES),
        });
        if (!isCut && items.length < PAGE_ENTRIES) left = 0;
        // The caller may change the key that it gets.
        else keys = rangeAfter(checked, Uint8Array.from(keyOf(items.at(-1)!)));
        left -= items.length;
        for (const item of items) {
          signal?.throwIfAborted();
          yield item;
        }
      }
    }
    const toArray = async (): Promise<Item[]> => {
      const items: Item[] = [];
      for await (const item of all()) items.push(item);
      return items;
    };
    return { [Symbol.asyncIterator]: all, toArray };
  }
}

function keyOf(item: Uint8Array | [Uint8Array, unknown]): Uint8Array {
  return item instanceof Uint8Array ? item : item[0];
}

/** Keeps a watch of one key as such, which the engine wakes at less cost than one of a range. */
function filterOf(keys: NonNullable<ReturnType<typeof checkFollow>>): WatchOptions {
  return keys.lower !== undefined && keys.lower === keys.upper && keys.lowerInclusive && keys.upperInclusive
    ? { key: keys.lower }
    : boundsOf(keys);
}
