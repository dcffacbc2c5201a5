/** A {@link DirectoryAccess} as the `KvStore` that the console's server uses. */
import { Readable } from 'node:stream';

import { CodedError, SingleNodeEngine, type EngineStats } from '@htkv/engine';
import { backupPortOf } from '@htkv/engine/internal';
import {
  BaseStore,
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
  BACKEND,
  checkRange,
  holdState,
  optionsOf,
  PLAIN_BACKEND,
  stateLost,
  ViewState,
  type Backend,
  type HeldState,
} from '@htkv/store/internal';

import type { DirectoryAccess, Source } from './directory-access.ts';

export class VisitedStore extends BaseStore {
  readonly supports: StoreSupport = {
    writes: true,
    ranges: true,
    watch: true,
    synchronous: false,
    systemKeys: true,
  };
  /** @internal */
  readonly [BACKEND]: Backend = {
    ...PLAIN_BACKEND,
    holdState: () => {
      const held = new HeldVisit(this.#access, this.#keysOf);
      return new ViewState(new VisitedStore(this.#access, this.#keysOf, held), held);
    },
    // Lets the console ask the application about its backup.
    backupPort: () => this.#access.latest && backupPortOf(this.#access.latest),
  };
  readonly #access: DirectoryAccess;
  readonly #keysOf: (store: KvStore) => KvStore;
  readonly #held: HeldVisit | undefined;

  /** `keysOf` selects a space of system keys. */
  constructor(
    access: DirectoryAccess,
    keysOf: (store: KvStore) => KvStore = (store) => store,
    held?: HeldVisit,
  ) {
    super();
    this.#access = access;
    this.#keysOf = keysOf;
    this.#held = held;
  }

  getEntry(key: BytesLike): Promise<Entry | undefined> {
    return this.#read((keys) => keys.getEntry(key));
  }

  override count(range?: RangeOptions): Promise<number> {
    return this.#read((keys) => keys.count(range));
  }

  fullEntries(range: RangeOptions = {}): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#range(range, (store, rest) => store.fullEntries(rest));
  }

  override versions(range: RangeOptions = {}): StoreRange<[key: Uint8Array, version: number]> {
    return this.#range(range, (store, rest) => store.versions(rest));
  }

  commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit> {
    return this.#access.write((store) => this.#keysOf(store).commit(commands, options));
  }

  override clear(range?: RangeOptions, options?: DurabilityOption): Promise<number> {
    return this.#access.write((store) => this.#keysOf(store).clear(range, options));
  }

  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options?: WatchOptions<Position>): StoreWatch;
  watch(options?: WatchOptions<Position>): ExpiryWatch<Position> {
    const { latest } = this.#access;
    if (latest !== undefined && !(latest instanceof SingleNodeEngine))
      return this.#keysOf(latest).watch(options);
    // The page tries again, and the application may be back by then.
    this.#access.source().catch(() => undefined);
    throw new CodedError(
      'ENGINE_UNSUPPORTED',
      'live updates are only available while an application has the store open with open()',
    );
  }

  override system(name: string): KvStore {
    return new VisitedStore(this.#access, (store) => this.#keysOf(store).system(name));
  }

  stats(): Promise<EngineStats> {
    return this.#access.read((source) => source.stats());
  }

  close(): Promise<void> {
    return this.#access.close();
  }

  async #read<Result>(use: (keys: KvStore) => Result | Promise<Result>): Promise<Result> {
    if (this.#held === undefined) return this.#access.read((source) => use(this.#keysOf(source)));
    const { source, keys } = await this.#held.visit();
    try {
      return await use(keys);
    } catch (error) {
      this.#access.recover(source, error, 1);
      throw stateLost(error);
    }
  }

  /** If the source is replaced, continues after the last key in the new one. A held state is lost then. */
  #range<Item extends [Uint8Array, unknown]>(
    range: RangeOptions,
    read: (store: KvStore, rest: RangeOptions) => StoreRange<Item>,
  ): StoreRange<Item> {
    const [access, keysOf, held] = [this.#access, this.#keysOf, this.#held];
    async function* all(): AsyncGenerator<Item, void, undefined> {
      const checked = checkRange(range);
      let left = checked.limit;
      let last: Uint8Array | undefined;
      for (let attempt = 1; ; attempt += 1) {
        const visit = await held?.visit();
        const source = visit?.source ?? (await access.source());
        try {
          for await (const item of read(visit?.keys ?? keysOf(source), optionsOf(checked, left, last))) {
            last = Uint8Array.from(item[0]);
            left -= 1;
            yield item;
          }
          return;
        } catch (error) {
          access.recover(source, error, attempt);
          if (held !== undefined) throw stateLost(error);
        }
      }
    }
    return { [Symbol.asyncIterator]: all, toArray: () => Readable.from(all()).toArray() };
  }
}

interface Visit {
  readonly source: Source;
  readonly keys: KvStore;
}

/** A state of the source that the first read finds. */
class HeldVisit {
  readonly #access: DirectoryAccess;
  readonly #keysOf: (store: KvStore) => KvStore;
  #visit: Promise<Visit> | undefined;
  #state: HeldState | undefined;
  #leave: (() => void) | undefined;
  #isReleased = false;

  constructor(access: DirectoryAccess, keysOf: (store: KvStore) => KvStore) {
    this.#access = access;
    this.#keysOf = keysOf;
  }

  visit(): Promise<Visit> {
    return (this.#visit ??= this.#access.read((source) => {
      if (this.#isReleased) throw stateLost();
      const keys = this.#keysOf(source);
      this.#state = holdState(keys);
      this.#leave = this.#access.keep(source);
      return { source, keys: this.#state ?? keys };
    }));
  }

  release(): void {
    if (this.#isReleased) return;
    this.#isReleased = true;
    this.#state?.release();
    this.#leave?.();
  }
}
