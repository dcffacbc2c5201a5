/** One handle of a store in a schema of a PostgreSQL database. Any number of processes on any number of machines may have one. */
import { CodedError, type ApplyOutcome, type Entry } from '@htkv/state';
import { atomicityOf, copyBytes } from '@htkv/state/internal';
import {
  BaseStore,
  keyBytes,
  valueBytes,
  type BytesLike,
  type Commit,
  type CommitOptions,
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
} from '@htkv/store';
import {
  allKeyBytes,
  BACKEND,
  checkFollow,
  checkRange,
  commitCommand,
  commitWithoutStale,
  durabilityOf,
  inMilliseconds,
  optionsOf,
  PLAIN_BACKEND,
  PrefixedStore,
  prefixOfSystem,
  rangeInOneState,
  readInOneState,
  setCommand,
  withOwnBytes,
  type Backend,
  type GatheredReads,
  type KeyHead,
} from '@htkv/store/internal';

import { spanOf, SYSTEM_KEYS, USER_KEYS, type Space } from '../base/wire.ts';
import { planCommit } from '../commit/commit-plan.ts';
import { PostgresWatch } from '../watch/postgres-watch.ts';
import type { Handle } from './handle.ts';
import { gatheredReads, PastState } from './past-state.ts';
import type { PostgresStats, PostgresStore } from './postgres-store.ts';
import { StoredEntries } from './stored-entries.ts';

const COUNTED_KEYS_MAX = 50_000;

/** The user keys of a handle, or its system keys. */
export class KeySpace extends BaseStore implements PostgresStore {
  /** It takes no receipts: their text is made under the lock, so all writers would wait for this process. */
  readonly supports: StoreSupport;
  readonly handle: Handle;
  /** @internal */
  readonly [BACKEND]: Backend;
  readonly #space: Space;
  readonly #entries: StoredEntries;
  readonly #reads: GatheredReads;
  #systemKeys: KeySpace | undefined;

  constructor(handle: Handle, space: Space = USER_KEYS) {
    super();
    const writes = !handle.isReadOnly;
    this.supports = {
      writes,
      ranges: true,
      watch: true,
      synchronous: false,
      systemKeys: true,
      replicated: true,
    };
    this.handle = handle;
    this.#space = space;
    const entries = (this.#entries = new StoredEntries(handle.read, space));
    this[BACKEND] = {
      ...PLAIN_BACKEND,
      identity: handle.identity + space,
      joinsLinks: true,
      hasStableReads: true,
      holdState: () => new PastState(handle.read, space),
      timeoutMs: () => handle.session.routines.database.timeoutMs,
      skip: async (range) => entries.skip(checkRange(range)),
      linksAnd: (range, prefix, key) => entries.links(range, prefix, key),
      pendingWrites: () => handle.writes,
    };
    this.#reads = gatheredReads(entries);
  }

  protected override now(): number {
    return this.handle.session.now();
  }

  /** Concurrent reads are combined into one statement. */
  async getEntry(key: BytesLike): Promise<Entry | undefined> {
    return this.#reads.get(copyBytes(keyBytes(key)));
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    const all = withOwnBytes(allKeyBytes(keys));
    const entries = await this.#entries.getAtOnce(all);
    return entries?.map((entry) => entry?.value) ?? readInOneState(this, (state) => state.getMany(all));
  }

  override async hasMany(keys: Iterable<BytesLike>): Promise<boolean[]> {
    return (await this.getMany(keys)).map((value) => value !== undefined);
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    const checked = checkRange(range);
    return rangeInOneState(this, this.#entries.entries(checked), (state) =>
      state.fullEntries(optionsOf(checked)),
    );
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    const checked = checkRange(range);
    return rangeInOneState(this, this.#entries.versions(checked), (state) =>
      state.versions(optionsOf(checked)),
    );
  }

  override async count(range?: RangeOptions): Promise<number> {
    return this.#entries.count(checkRange(range));
  }

  /** After a lost connection it is sent again and applied once. Only at the timeout does it reject with `CLIENT_COMMIT_UNKNOWN`. */
  commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    return this.#commit(commands, options);
  }

  /** `ttl` counts from the time of the commit, so locks do not depend on any client's clock. */
  override async put(key: BytesLike, value: BytesLike, options: PutOptions = {}): Promise<ApplyOutcome> {
    if (options?.ttl === undefined) return super.put(key, value, options);
    const command = setCommand(this.handle.session, keyBytes(key), valueBytes(value), options);
    return (await this.#commit([command], durabilityOf(options), options.ttl)).outcomes[0]!;
  }

  /** Later reads and writes of this thread wait until the watch has started. */
  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options?: WatchOptions<Position>): StoreWatch;
  watch(options: Partial<ExpiryWatchOptions<Position>> = {}): ExpiryWatch<Position> {
    const keys = checkFollow(options) ?? checkRange().keys;
    const { session, watches } = this.handle;
    this.handle.requireOpen();
    const existing = (): AsyncIterable<KeyHead> => this.#entries.heads({ ...checkRange(), keys });
    return new PostgresWatch(
      { store: session, span: spanOf(this.#space, keys), existing, siblings: watches },
      options,
    );
  }

  override system(name: string): KvStore {
    this.#systemKeys ??= new KeySpace(this.handle, SYSTEM_KEYS);
    return new PrefixedStore(this.#systemKeys, prefixOfSystem(name));
  }

  stats(): Promise<PostgresStats> {
    return statsOf(this.handle, COUNTED_KEYS_MAX);
  }

  /** Waits for the writes that have begun, and ends the watches. */
  close(): Promise<void> {
    return this.handle.close(true);
  }

  async #commit(commands: readonly SingleInput[], options: CommitOptions, ttl?: number): Promise<Commit> {
    const batch = inMilliseconds(commitCommand(commands, options), this.handle.session);
    if (atomicityOf(batch) === undefined) return commitWithoutStale(this, batch.commands, options);
    const plan = planCommit(this.#space, batch, options, ttl);
    const { handle } = this;
    handle.requireOpen();
    // With 'disk', an empty commit waits until all that it has seen is durable.
    if (plan.commands.length === 0 && (options.durability !== 'disk' || handle.isReadOnly))
      return handle.session.check(plan);
    if (handle.isReadOnly)
      throw new CodedError(
        'STORAGE_READ_ONLY',
        'this store is read-only; to write, open it without readOnly',
      );
    return handle.writes.add(handle.session.sender.commit(plan));
  }
}

export async function statsOf(handle: Handle, countedKeysMax: number): Promise<PostgresStats> {
  handle.requireOpen();
  const [row] = await handle.session.routines.call('stats', [countedKeysMax]);
  const [size, tableBytes, latestVersion, lastSequence, storeId, isWritable] = row!;
  return {
    size: Number(size),
    tableBytes: Number(tableBytes),
    latestVersion: Number(latestVersion),
    lastSequence: Number(lastSequence),
    storeId: storeId!,
    isWritable: isWritable === 't',
  };
}
