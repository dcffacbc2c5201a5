/**
 * The calls of a store with offloaded values. Keys stay in the store below, with version, timestamp and expiry time:
 * conditions, ranges of keys, writes, deletes and watching are that store's own, and never wait for the network. Only a read
 * of an offloaded value does.
 */
import {
  BaseStore,
  errorCode,
  type ApplyOutcome,
  type Awaitable,
  type BytesLike,
  type Commit,
  type CommitOptions,
  type DeleteOptions,
  type DurabilityOption,
  type Entry,
  type ExpiryWatch,
  type ExpiryWatchOptions,
  type KvStore,
  type Position,
  type PutOptions,
  type RangeOptions,
  type SingleInput,
  type StoreRange,
  type StoreSupport,
  type StoreWatch,
  type WatchOptions,
} from '@htkv/engine';
import type { EngineState } from '@htkv/engine/internal';
import { keyBytes } from '@htkv/store';
import { withOwnBytes } from '@htkv/state/internal';
import {
  allKeyBytes,
  BACKEND,
  countInSlices,
  holdState,
  isPrefixedView,
  PLAIN_BACKEND,
  PrefixedStore,
  skipKeys,
  stateLost,
  ViewState,
  type Backend,
  type HeldState,
  type SkippedRange,
} from '@htkv/store/internal';

import { decodePlace, isPointer } from '../format/pointer.ts';
import { buildOrderedIndex } from '../jobs/scans.ts';
import type { TierContext } from '../jobs/tier-context.ts';
import { findStored, storedRange, holdersOf, type LocatedEntry } from '../local/holders.ts';
import { TieredRange, type StoredItem } from '../read/tiered-range.ts';

type Item = [key: Uint8Array, entry: Entry];

/** An entry without its value. */
export interface ColdHead {
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt: number | undefined;
  readonly valueBytes: number;
}

/** How often an entry is read again whose value was moved meanwhile. */
const ATTEMPTS_MAX = 10;

/** What a view needs of its tier. */
export interface TieredViewContext extends TierContext {
  /** Called with the error of a read of offloaded values. */
  readonly onReadFailure: (error: Error) => void;
  /** Whether `now` is the caller's. A timer does not follow such a clock, so each read asks it. */
  readonly hasOwnClock: boolean;
  /** Marks a read of an offloaded value, and brings `value` back if that is due. */
  readonly onColdRead: (stored: LocatedEntry, value: Uint8Array) => void;
}

/** The entries of a held state as they are stored. An engine's state can also list them; that of shards cannot. */
type StoredState = Pick<EngineState['reader'], 'getHeld'> &
  Partial<Pick<EngineState['reader'], 'heldEntries'>>;

export class TieredView extends BaseStore {
  /** @internal */
  readonly [BACKEND]: Backend = {
    ...PLAIN_BACKEND,
    holdState: () => this.#holdState(),
    skip: (range) => this.#skip(range),
  };
  readonly #context: TieredViewContext;
  readonly #store: KvStore;
  /** The store whose engines have the entries: `#store`, or the replica of a cluster, which reads offloaded values itself. */
  readonly #local: KvStore;
  /** Set if `#store` is a held state of `#local`. */
  readonly #held: StoredState | undefined;

  /** @internal */
  constructor(context: TieredViewContext, store: KvStore, local: KvStore = store, held?: StoredState) {
    super();
    this.#context = context;
    this.#store = store;
    this.#local = local;
    this.#held = held;
  }

  get supports(): StoreSupport {
    return { ...this.#store.supports, synchronous: false };
  }

  override get(key: BytesLike): Awaitable<Uint8Array | undefined> {
    this.#beforeRead();
    try {
      return this.#store.get(key);
    } catch {
      const entry = this.#storedEntry(key);
      return entry instanceof Promise ? entry.then((found) => found?.value) : entry?.value;
    }
  }

  getEntry(key: BytesLike): Awaitable<Entry | undefined> {
    this.#beforeRead();
    try {
      return this.#store.getEntry(key);
    } catch {
      return this.#storedEntry(key);
    }
  }

  /**
   * Returns the metadata of an offloaded entry without contacting the object store, or `undefined` if the key
   * is absent or its value is local.
   */
  coldHead(key: BytesLike): ColdHead | undefined {
    this.#requireOpen();
    const entry = findStored(this.#local, keyBytes(key))?.entry;
    if (entry === undefined || !isPointer(entry)) return undefined;
    const { version, timestamp, expiresAt } = entry;
    return { version, timestamp, expiresAt, valueBytes: decodePlace(entry.value).valueBytes };
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    this.#beforeRead();
    const all = withOwnBytes(allKeyBytes(keys));
    try {
      return await this.#store.getMany(all);
    } catch (error) {
      if (this.#isCluster) throw error;
      // Some values are offloaded. For any other error, the reads below throw it again.
    }
    const stored = all.map((key): [Uint8Array, Entry | undefined] => [key, this.#stored(key)]);
    return (await this.#valuesOf(stored)).map((entry) => entry?.value);
  }

  override has(key: BytesLike): Awaitable<boolean> {
    this.#requireOpen();
    return this.#store.has(key);
  }

  override async hasMany(keys: Iterable<BytesLike>): Promise<boolean[]> {
    this.#requireOpen();
    return this.#store.hasMany(keys);
  }

  fullEntries(range?: RangeOptions): StoreRange<Item> {
    return this.#range(range, (key, entry) => [key, entry]);
  }

  override entries(range?: RangeOptions): StoreRange<[key: Uint8Array, value: Uint8Array]> {
    return this.#range(range, (key, { value }) => [key, value]);
  }

  override values(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#range(range, (_, { value }) => value);
  }

  override keys(range?: RangeOptions): StoreRange<Uint8Array> {
    this.#requireOpen();
    return this.#store.keys(range);
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    this.#requireOpen();
    return this.#store.versions(range);
  }

  override async count(range?: RangeOptions): Promise<number> {
    this.#requireOpen();
    return countInSlices(this.#store, range);
  }

  #holdState(): HeldState | undefined {
    this.#requireOpen();
    const store = this.#store;
    if (this.#isCluster) return holdState(store);
    if (isPrefixedView(store))
      return holdState(new PrefixedStore(new TieredView(this.#context, store.whole.store), store.whole.keys));
    const state = holdState(store) as EngineState | (HeldState & StoredState) | undefined;
    if (state === undefined) return undefined;
    const stored = 'reader' in state ? state.reader : state;
    return new ViewState(new TieredView(this.#context, state, store, stored), state);
  }

  get #isCluster(): boolean {
    return this.#local !== this.#store && this.#held === undefined;
  }

  /** With a pointer for an offloaded value. */
  #stored(key: Uint8Array): Entry | undefined {
    return this.#held === undefined ? findStored(this.#local, key)?.entry : this.#held.getHeld(key);
  }

  async #skip(range: RangeOptions): Promise<SkippedRange> {
    this.#requireOpen();
    return skipKeys(this.#store, range);
  }

  async commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit> {
    this.#requireOpen();
    return this.#store.commit(commands, options);
  }

  override async put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<ApplyOutcome> {
    this.#requireOpen();
    return this.#store.put(key, value, options);
  }

  override async delete(key: BytesLike, options?: DeleteOptions): Promise<ApplyOutcome> {
    this.#requireOpen();
    return this.#store.delete(key, options);
  }

  override async clear(range?: RangeOptions, options?: DurabilityOption): Promise<number> {
    this.#requireOpen();
    return this.#store.clear(range, options);
  }

  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options?: WatchOptions<Position>): StoreWatch;
  watch(options?: WatchOptions<Position>): ExpiryWatch<Position> {
    this.#requireOpen();
    return this.#store.watch(options);
  }

  override system(name: string): KvStore {
    this.#requireOpen();
    return this.#store.system(name);
  }

  /** Does nothing: the tier stays open. */
  async close(): Promise<void> {}

  #range<Each>(
    range: RangeOptions | undefined,
    toItem: (key: Uint8Array, entry: Entry) => Each,
  ): StoreRange<Each> {
    this.#requireOpen();
    const isCluster = this.#isCluster;
    const stored = isCluster
      ? undefined
      : (this.#held?.heldEntries?.(range) ?? storedRange(this.#store, range));
    const keys = this.#store.keys(range);
    const ofCluster = isCluster ? this.#store.fullEntries(range) : undefined;
    const source = {
      stored: () => {
        if (ofCluster !== undefined) return oneByOne(ofCluster);
        return stored === undefined ? this.#storedItemsOf(keys) : [stored];
      },
      ready: async () => {
        for (const { space } of holdersOf(this.#local)) await buildOrderedIndex(space);
      },
      resolve: (entries: readonly StoredItem[]) => this.#valuesOf(entries),
    };
    return new TieredRange(source, toItem);
  }

  /** The entries of keys that several engines have. */
  async *#storedItemsOf(keys: StoreRange<Uint8Array>): AsyncGenerator<StoredItem[], void, undefined> {
    for await (const key of keys) {
      const stored = this.#stored(key);
      if (stored !== undefined) yield [[key, stored]];
    }
  }

  /** The slow path after the store has thrown: reads an offloaded value, or throws the same error again. */
  #storedEntry(key: BytesLike): Awaitable<Entry | undefined> {
    const bytes = withOwnBytes(keyBytes(key));
    const stored = this.#stored(bytes);
    return stored?.outside === true ? this.#coldEntry(bytes, stored) : stored;
  }

  async #coldEntry(key: Uint8Array, stored: Entry): Promise<Entry | undefined> {
    const present = findStored(this.#local, key);
    const [entry] = await this.#valuesOf([[key, stored]]);
    if (present?.entry.outside === true && entry?.version === present.entry.version)
      this.#context.onColdRead(present, entry.value);
    return entry;
  }

  /** The entries with their values. One whose object is gone was moved meanwhile, and is read again; if it was replaced, a held state is lost. */
  async #valuesOf(
    stored: readonly (readonly [Uint8Array, Entry | undefined])[],
  ): Promise<(Entry | undefined)[]> {
    const entries = stored.map(([, entry]) => entry);
    let cold: number[] = [];
    for (let index = 0; index < entries.length; index += 1)
      if (entries[index]?.outside === true) cold.push(index);
    for (let attempt = 1; cold.length > 0; attempt += 1) {
      try {
        const values = await this.#context.values.readAll(
          cold.map((index) => decodePlace(entries[index]!.value)),
        );
        cold.forEach((index, at) => {
          const { version, timestamp, expiresAt } = entries[index]!;
          const entry = { value: values[at]!, version, timestamp };
          entries[index] = expiresAt === undefined ? entry : { ...entry, expiresAt };
        });
        return entries;
      } catch (error) {
        if (errorCode(error) !== 'TIERING_OBJECT_MISSING' || attempt === ATTEMPTS_MAX)
          throw this.#failed(error);
        const before = cold.map((index) => entries[index]!.value);
        for (const index of cold) {
          const [key, first] = stored[index]!;
          const present = findStored(this.#local, key)?.entry;
          const isMoved = present?.version === first!.version && present.timestamp === first!.timestamp;
          if (this.#held !== undefined && !isMoved) throw stateLost(error);
          entries[index] = present;
        }
        const isSame = cold.every((index, at) => {
          const entry = entries[index];
          return entry?.outside === true && Buffer.compare(entry.value, before[at]!) === 0;
        });
        if (isSame) throw this.#failed(error);
        cold = cold.filter((index) => entries[index]?.outside === true);
      }
    }
    return entries;
  }

  #failed(error: unknown): unknown {
    this.#context.onReadFailure(error as Error);
    return error;
  }

  #beforeRead(): void {
    this.#requireOpen();
    if (this.#context.hasOwnClock) this.#context.reads.advance();
  }

  #requireOpen(): void {
    this.#context.requireOpen();
  }
}

async function* oneByOne(entries: StoreRange<Item>): AsyncGenerator<StoredItem[], void, undefined> {
  for await (const entry of entries) yield [entry];
}
