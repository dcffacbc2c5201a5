/**
 * A store whose values live in an object store if they were not used for a while. Keys stay in the store below, with version,
 * timestamp and expiry time: conditions, ranges of keys, writes, deletes and watching are that store's own, and never wait for
 * the network. Only a read of a value that lies outside does.
 */
import { isDeepStrictEqual } from 'node:util';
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
import { allKeyBytes, keyBytes } from '@htkv/engine/store';

import { tierClosed } from '../base/failure.ts';
import { SpareMemory } from '../base/spare-memory.ts';
import { decodePlace } from '../format/pointer.ts';
import { keysInOrder } from '../jobs/scans.ts';
import type { TierParts } from '../jobs/tier-context.ts';
import { TierJobs } from '../jobs/tier-jobs.ts';
import { enginesOf, findHeld, heldRange, type Held } from '../local/holders.ts';
import { ReadAges } from '../local/read-ages.ts';
import { Records } from '../local/records.ts';
import { Requests } from '../objects/requests.ts';
import { openS3 } from '../objects/s3-objects.ts';
import { ColdValues } from '../read/cold-values.ts';
import { TieredRange, type HeldEntry } from '../read/tiered-range.ts';
import { checkOptionNames, checkSettings, withGiven, type TieringOptions } from '../settings/options.ts';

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

export class TieredStore extends BaseStore {
  readonly #parts: TierParts;
  readonly #store: KvStore;
  /** What moves values: by itself now and then, and when it is told to. */
  readonly tier: TierJobs;
  #isClosed = false;
  #closing: Promise<void> | undefined;

  private constructor(made: Omit<TierParts, 'requireOpen'>) {
    super();
    this.#parts = { ...made, requireOpen: () => this.#requireOpen() };
    this.#store = made.store;
    for (const engine of enginesOf(made.store)) made.reads.of(engine);
    this.tier = new TierJobs(this.#parts);
  }

  /**
   * A tier for an open engine, a part of one, or shards of these, which stay the caller's. Makes no request: an object store
   * that cannot be reached only fails what needs it. Rejects with a `TypeError` or `RangeError`, and with `TIERING_CLIENT_MISSING`.
   */
  static async open(store: KvStore, options: TieringOptions): Promise<TieredStore> {
    // Throws if it is another kind of store.
    enginesOf(store);
    const given = checkSettings(options);
    checkOptionNames(options);
    const records = new Records(store);
    const before = await records.settings();
    const stored = withGiven(before, options);
    const settings = { ...given, ...stored };
    const onFailure = options.onFailure ?? warn;
    // A store that takes no writes now can still be read.
    if (store.supports.writes && !isDeepStrictEqual(stored, before))
      await records.setSettings(stored).catch(onFailure);
    const objects = new Requests(
      'objects' in options ? options.objects : await openS3(options, settings),
      settings,
    );
    const spare = new SpareMemory();
    const now = options.now ?? Date.now;
    const made = {
      store,
      reads: new ReadAges(settings.migrationAgeMs, now),
      objects,
      records,
      values: new ColdValues(objects, settings.cacheBytes, spare),
      spare,
      settings,
      now,
      onStep: options.onStep ?? ((): void => undefined),
      onFailure,
    };
    return new TieredStore(made);
  }

  get supports(): StoreSupport {
    return { ...this.#store.supports, synchronous: false };
  }

  override get(key: BytesLike): Awaitable<Uint8Array | undefined> {
    this.#requireOpen();
    try {
      return this.#store.get(key);
    } catch {
      const entry = this.#heldEntry(key);
      return entry instanceof Promise ? entry.then((found) => found?.value) : entry?.value;
    }
  }

  getEntry(key: BytesLike): Awaitable<Entry | undefined> {
    this.#requireOpen();
    try {
      return this.#store.getEntry(key);
    } catch {
      return this.#heldEntry(key);
    }
  }

  /** What is known without a request about an entry whose value lies outside; undefined for any other key. */
  coldHead(key: BytesLike): ColdHead | undefined {
    this.#requireOpen();
    const entry = findHeld(this.#store, keyBytes(key))?.entry;
    if (entry?.outside !== true) return undefined;
    const { version, timestamp, expiresAt } = entry;
    return { version, timestamp, expiresAt, valueBytes: decodePlace(entry.value).valueBytes };
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    this.#requireOpen();
    const all = allKeyBytes(keys);
    try {
      return await this.#store.getMany(all);
    } catch {
      // Some lie outside, or this throws again.
    }
    const held = all.map((key): [Uint8Array, Entry | undefined] => [key, findHeld(this.#store, key)?.entry]);
    return (await this.#valuesOf(held)).map((entry) => entry?.value);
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
    return this.#store.count(range);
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

  watch(options?: WatchOptions<Position>): StoreWatch {
    this.#requireOpen();
    return this.#store.watch(options);
  }

  override system(name: string): KvStore {
    this.#requireOpen();
    return this.#store.system(name);
  }

  /** Ends the tier after the step that it is at. The store below stays open. Every call resolves when that is done. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#isClosed = true;
    this.#parts.objects.abort();
    this.#parts.reads.close();
    await this.tier.close();
    this.#parts.objects.close();
  }

  #range<Each>(
    range: RangeOptions | undefined,
    toItem: (key: Uint8Array, entry: Entry) => Each,
  ): StoreRange<Each> {
    this.#requireOpen();
    const held = heldRange(this.#store, range);
    const keys = this.#store.keys(range);
    const parts = {
      held: () => (held === undefined ? this.#heldOf(keys) : [held]),
      ready: async () => {
        for (const engine of enginesOf(this.#store)) await keysInOrder(engine);
      },
      resolve: (entries: readonly HeldEntry[]) => this.#valuesOf(entries),
    };
    return new TieredRange(parts, toItem);
  }

  /** The entries of keys that lie in several engines. */
  async *#heldOf(keys: StoreRange<Uint8Array>): AsyncGenerator<HeldEntry[], void, undefined> {
    for await (const key of keys) {
      const held = findHeld(this.#store, key);
      if (held !== undefined) yield [[key, held.entry]];
    }
  }

  /** What the store would not give, since the value lies outside; else this throws again. */
  #heldEntry(key: BytesLike): Awaitable<Entry | undefined> {
    const bytes = keyBytes(key);
    const held = findHeld(this.#store, bytes);
    return held?.entry.outside === true ? this.#coldEntry(bytes, held) : held?.entry;
  }

  /** Reads a value that lies outside, and returns it to the engine if that is due. */
  async #coldEntry(key: Uint8Array, held: Held): Promise<Entry | undefined> {
    const wasRead = this.#parts.reads.of(held.engine).note(held.key);
    const [entry] = await this.#valuesOf([[key, held.entry]]);
    const { returnAtRead } = this.#parts.settings;
    const isDue = returnAtRead === 1 || (returnAtRead === 2 && wasRead);
    if (isDue && entry?.version === held.entry.version) this.#return(held, entry);
    return entry;
  }

  #return({ engine, key }: Held, { value, version }: Entry): void {
    if (this.#isClosed || !this.supports.writes) return;
    try {
      const outcome = engine.submitSync({ type: 'set', key, value, ifVersion: version, move: 'inside' });
      if (outcome === 'applied') this.tier.returned += 1;
    } catch {
      // The engine takes no writes now; the value stays where it is.
    }
  }

  /** The entries with their values. One whose object is gone was moved meanwhile, and is read again. */
  async #valuesOf(
    held: readonly (readonly [Uint8Array, Entry | undefined])[],
  ): Promise<(Entry | undefined)[]> {
    const entries = held.map(([, entry]) => entry);
    let cold: number[] = [];
    for (let index = 0; index < entries.length; index += 1)
      if (entries[index]?.outside === true) cold.push(index);
    for (let attempt = 1; cold.length > 0; attempt += 1) {
      try {
        const values = await this.#parts.values.readAll(
          cold.map((index) => decodePlace(entries[index]!.value)),
        );
        cold.forEach((index, at) => {
          const { version, timestamp, expiresAt } = entries[index]!;
          const entry = { value: values[at]!, version, timestamp };
          entries[index] = expiresAt === undefined ? entry : { ...entry, expiresAt };
        });
        return entries;
      } catch (error) {
        if (errorCode(error) !== 'TIERING_OBJECT_MISSING' || attempt === ATTEMPTS_MAX) throw error;
        const before = cold.map((index) => entries[index]!.value);
        for (const index of cold) entries[index] = findHeld(this.#store, held[index]![0])?.entry;
        const isSame = cold.every((index, at) => {
          const entry = entries[index];
          return entry?.outside === true && Buffer.compare(entry.value, before[at]!) === 0;
        });
        if (isSame) throw error;
        cold = cold.filter((index) => entries[index]?.outside === true);
      }
    }
    return entries;
  }

  #requireOpen(): void {
    if (this.#isClosed) throw tierClosed();
  }
}

function warn(error: Error): void {
  process.emitWarning(`the cold tier has failed: ${error.message}`, { code: errorCode(error) });
}
