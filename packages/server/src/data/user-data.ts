/**
 * The keys of a store that one request can reach. Every route that reads or changes data goes through this class, so that
 * permissions are checked in one class, and hidden keys are hidden from all of them.
 */
import { Buffer } from 'node:buffer';

import type {
  Awaitable,
  Commit,
  CommitOptions,
  DurabilityOption,
  Entry,
  ExpiryWatch,
  ExpiryWatchOptions,
  KvStore,
  Position,
  RangeContent,
  RangeOptions,
  StoreWatch,
  WatchOptions,
} from '@htkv/engine';
import { errorCode } from '@htkv/engine';
import { isDamage, isEngine } from '@htkv/engine/internal';
import {
  backendOf,
  checkRange,
  countInSlices,
  definedBounds,
  nextAttempt,
  optionsOf,
  PagedRange,
  readInOneState,
  skipKeys,
  whenReady,
  type HeldState,
} from '@htkv/store/internal';
import type { ColdHead } from '@htkv/tiering';
import {
  COUNTER_KEY,
  counterOf,
  entriesPastLoss,
  raiseCounter,
  type LostValues,
} from '@htkv/transfer/internal';

import { HttpFailure } from '../base/http-failure.ts';
import type { ServedStore } from '../base/served-store.ts';
import { HELD_READS, holdDurably, type Reads } from './durable-reads.ts';
import { checkStamps, hasStamp, withSafeTimestamps, type Reach } from './given-stamps.ts';
import type { HiddenKeys } from './hidden-keys.ts';
import { settleImported } from './imported-folder.ts';
import { REPLACED, type KeyCommand, type MediaTypes } from './media-types.ts';
import { readKeys, readLinkedKeys, type FoundLinks } from './read-keys.ts';
import { versionsPastDamage } from './versions-past-damage.ts';
import type { CounterChange, RequestWriter } from './writer.ts';

export type Access = 'read' | 'write';

/** The keys of the store, or those of a namespace. */
export interface ServedKeys {
  readonly store: ServedStore;
  /** Undefined if its values can have none. */
  readonly types: MediaTypes | undefined;
  readonly reads: Reads;
  readonly hidden: HiddenKeys;
  /** The highest version in the whole store, whose counter the namespaces share. */
  readonly latestVersion: () => number;
  /** What assigns the versions of these keys: the whole store, or a folder of namespaces. */
  readonly counting: object;
}

/** What one request may do, and take. */
export interface Permission {
  /** Whether it may read or change a key, or every key of a range. */
  key(access: Access, key: Uint8Array): boolean;
  range(access: Access, range: RangeOptions): boolean;
  reach(): Reach;
  /** Counts the bytes that it has read, instead of those before. Throws `SERVER_BUSY`. */
  hold(bytes: number): void;
}

export interface TypedEntry extends Entry {
  readonly contentType?: string | undefined;
}

export interface PageOptions {
  readonly limit: number;
  /** How many keys to pass first. */
  readonly offset?: number | undefined;
  /** A page ends when its keys and values have this many bytes, but has one entry at least. */
  readonly bytesMax: number;
}

export interface Page<Item> {
  readonly items: readonly Item[];
  /** The key after which the next page begins; undefined at the end of the range. */
  readonly next: Uint8Array | undefined;
}

/** What an export reads at a time. */
const PAGE: PageOptions = { limit: 1000, bytesMax: 1024 * 1024 };
const RESERVED =
  ': they are reserved for users and API keys; copy those with a backup, or with htkvctl --data-dir';

export class UserData {
  readonly #store: ServedStore;
  readonly #types: MediaTypes | undefined;
  readonly #reads: Reads;
  readonly #hidden: HiddenKeys;
  readonly #latestVersion: () => number;
  readonly #counting: object;
  readonly #writer: RequestWriter;
  readonly #permission: Permission;

  constructor(
    { store, types, reads, hidden, latestVersion, counting }: ServedKeys,
    writer: RequestWriter,
    permission: Permission,
  ) {
    this.#store = store;
    this.#types = types;
    this.#reads = reads;
    this.#hidden = hidden;
    this.#latestVersion = latestVersion;
    this.#counting = counting;
    this.#writer = writer;
    this.#permission = permission;
  }

  /** The same for all requests to the store, or to one namespace while it exists. */
  get identity(): object {
    return this.#store;
  }

  /** The present state, once it is on disk; undefined if the store holds none. The caller must release it. */
  async holdState(): Promise<HeldState | undefined> {
    return (await holdDurably(this.#reads, [this.#store]))[0];
  }

  /** The same keys in a state from {@link holdState}, with the media types of the same time, or none. */
  at(state: KvStore, types?: MediaTypes): UserData {
    const keys = { hidden: this.#hidden, latestVersion: this.#latestVersion, counting: this.#counting };
    return new UserData({ ...keys, store: state, types, reads: HELD_READS }, this.#writer, this.#permission);
  }

  /** The result of several reads of one state. `read` is called again if that is lost. */
  inOneState<Result>(read: (data: UserData) => Promise<Result>): Promise<Result> {
    return this.#inOneState(false, (state) => read(state === this.#store ? this : this.at(state)));
  }

  /** A watch from here on misses no change that a later read does not show. Undefined where there is no such position. */
  get sequence(): number | undefined {
    return this.#store.latestSequence?.();
  }

  /** The highest version so far, in any shard. */
  versionCounter(): Promise<number> {
    return counterOf(this.#counting);
  }

  /** See {@link settleImported}. */
  settleImported(prefix: string): Promise<boolean> {
    this.requireRange('write', { prefix });
    return settleImported(this.#store, prefix);
  }

  /** Makes all later versions higher than `version`, within the bounds of a version that the caller gives to a key. */
  async raiseVersionCounter(version: number): Promise<void> {
    const command = { type: 'delete', key: COUNTER_KEY, version } as const;
    checkStamps([command], this.#permission.reach(), await this.versionCounter());
    await raiseCounter(this.#counting, version);
  }

  /** Throws `SERVER_FORBIDDEN`. */
  requireKey(access: Access, key: Uint8Array): void {
    if (this.#hidden.has(key)) throw forbidden(access, RESERVED);
    if (!this.#permission.key(access, key)) throw forbidden(access);
  }

  /** Throws `SERVER_FORBIDDEN`. */
  requireRange(access: Access, range: RangeOptions): void {
    if (!this.#permission.range(access, range)) throw forbidden(access);
  }

  getEntry(key: Uint8Array): Promise<Entry | undefined> {
    this.requireKey('read', key);
    return this.#reads.read(() => {
      const read = this.#store.getEntry(key);
      return read instanceof Promise ? read.then((entry) => this.#held(entry)) : this.#held(read);
    });
  }

  /** Says how many of the bytes that were read are still kept. Throws `SERVER_BUSY`. */
  hold(bytes: number): void {
    this.#permission.hold(bytes);
  }

  /** The entry without its value, if that is in object storage. */
  async coldHead(key: Uint8Array): Promise<ColdHead | undefined> {
    this.requireKey('read', key);
    return this.#store.coldHead && this.#reads.read(() => this.#store.coldHead!(key));
  }

  /** The version of a key. Reads no value from object storage. */
  async version(key: Uint8Array): Promise<number | undefined> {
    return ((await this.coldHead(key)) ?? (await this.getEntry(key)))?.version;
  }

  /** Throws `SERVER_BODY_TOO_LARGE` if the values are too long for one response. */
  getEntries(keys: readonly Uint8Array[]): Promise<(Entry | undefined)[]> {
    for (const key of keys) this.requireKey('read', key);
    return this.#reads.read(() => readKeys(this.#store, keys, (bytes) => this.#permission.hold(bytes)));
  }

  /** Neither `range` nor `prefix` may cover hidden keys. Throws `SERVER_BODY_TOO_LARGE` as {@link getEntries} does. */
  links(
    range: RangeOptions,
    prefix: Uint8Array,
    order: Pick<RangeOptions, 'limit' | 'reverse'>,
    key?: Uint8Array,
  ): Promise<FoundLinks> {
    if (key !== undefined) this.requireKey('read', key);
    for (const keys of [range, { prefix }]) {
      this.requireRange('read', keys);
      if (this.#hidden.partsOf(keys).length > 1) throw forbidden('read', RESERVED);
    }
    const hold = (bytes: number): void => this.#permission.hold(bytes);
    return this.#reads.read(() => readLinkedKeys(this.#store, { ...range, ...order }, prefix, key, hold));
  }

  /** Entries with their values. The page ends before a damaged record, and fails if that is its first. */
  page(range: RangeOptions, options: PageOptions): Promise<Page<readonly [Uint8Array, Entry]>> {
    const sizeOf = ([, { value }]: readonly [Uint8Array, Entry]): number => value.length;
    return this.#page(range, options, (state, part) => state.fullEntries(part), sizeOf, isDamage);
  }

  /** Keys and versions. A key whose record is damaged has the version 0. */
  async keyPage(range: RangeOptions, options: PageOptions): Promise<Page<readonly [Uint8Array, number]>> {
    try {
      return await this.#page(
        range,
        options,
        (state, part) => state.versions(part),
        () => 0,
      );
    } catch (error) {
      if (!isDamage(error)) throw error;
      return this.#page(range, options, versionsPastDamage, () => 0);
    }
  }

  /**
   * All entries of a range in one state, with their media types. Keys whose values are lost go to `lost`. `beforePage` may end
   * them by throwing. Throws `ENGINE_SNAPSHOT_LOST`.
   */
  async *entries(
    range: RangeOptions,
    beforePage: () => Promise<void>,
    lost: LostValues,
  ): AsyncGenerator<readonly [Uint8Array, TypedEntry], void, undefined> {
    const records = this.#types?.records;
    const states = await holdDurably(this.#reads, records ? [records, this.#store, records] : [this.#store]);
    try {
      const [earlier, state, later] = records ? states : [undefined, states[0]];
      const data =
        state === undefined ? this : this.at(state, later ? this.#types!.at(later, earlier!) : this.#types);
      yield* data.#entries(range, beforePage, lost);
    } finally {
      for (const state of states) state?.release();
    }
  }

  async *#entries(
    range: RangeOptions,
    beforePage: () => Promise<void>,
    lost: LostValues,
  ): AsyncGenerator<readonly [Uint8Array, TypedEntry], void, undefined> {
    const source = {
      fullEntries: (whole: RangeOptions) =>
        new PagedRange(checkRange(whole), PAGE.limit, async ({ limit, ...rest }) => {
          await beforePage();
          const { items, next } = await this.page(rest, { ...PAGE, limit });
          return { items, last: next };
        }),
      getEntry: (key: Uint8Array) => this.getEntry(key),
      keys: (rest: RangeOptions) => this.#keys(rest, beforePage),
    };
    for await (const [key, listed] of entriesPastLoss(source, range, lost)) {
      let entry: Entry | undefined = listed;
      let contentType: string | undefined;
      try {
        [entry, contentType] = await this.withType(key, listed);
      } catch (error) {
        if (!isDamage(error)) throw error;
        // Only the media type is lost, so the value is still exported.
        lost.add(key, error);
      }
      if (entry !== undefined) yield [key, contentType === undefined ? entry : { ...entry, contentType }];
    }
  }

  count(range: RangeOptions): Promise<number> {
    this.requireRange('read', range);
    const parts = this.#hidden.partsOf(range);
    const isStable = parts.length === 1 && (isEngine(this.#store) || backendOf(this.#store).hasStableReads);
    return this.#inOneState(isStable, async (state) => {
      const counts = parts.map((part) => countInSlices(state, part));
      return (await Promise.all(counts)).reduce((sum, count) => sum + count, 0);
    });
  }

  clear(range: RangeOptions, { durability }: DurabilityOption): Promise<number> {
    this.requireRange('write', range);
    const parts = this.#hidden.partsOf(range).map(definedBounds);
    // Types first: afterwards they might be those of new values.
    const prepare = async (): Promise<void> => this.#types?.clear(parts);
    return this.#writer.clear({ parts, prepare, durability });
  }

  increment(change: CounterChange): Promise<number> {
    this.requireKey('write', change.key);
    return this.#writer.increment(change);
  }

  /** `types` are the media types of the commands' values, where they have any. */
  async commit(
    commands: readonly KeyCommand[],
    options: CommitOptions = {},
    types?: readonly (string | undefined)[],
  ): Promise<Commit> {
    for (const { key } of commands) this.requireKey('write', key);
    const hasStamps = commands.some(hasStamp);
    if (hasStamps) checkStamps(commands, this.#permission.reach(), this.#latestVersion());
    const { conditions = [], ranges = [] } = options;
    for (const { key } of conditions) this.requireKey('read', bytesOf(key));
    const safe = hasStamps ? await withSafeTimestamps(commands, this.#store) : commands;
    // Before the values: a later deletion would have a higher version than their types.
    if (types !== undefined)
      await this.#types?.removeDamaged(commands, (index) => types[index] !== undefined);
    const commit = await this.#writer.commit(safe, {
      ...options,
      conditions,
      ranges: ranges.flatMap((range) => this.#visibleContent(range)),
    });
    await this.#types?.removeDamaged(commands, replacedBy(commit));
    if (types !== undefined) await this.#types?.add(commands, types, commit);
    if (commit.outcomes.includes('removed')) await this.#types?.remove(commands, commit).catch(ignoreCoded);
    return commit;
  }

  /** Commits one command that gives no version or timestamp, and with it the media type of the value. */
  async commitOne(command: KeyCommand, type: string | undefined, options: DurabilityOption): Promise<Commit> {
    this.requireKey('write', command.key);
    const record = this.#types?.recordFor(command, type);
    if (record === undefined) {
      const commit = await this.#writer.commit([command], options);
      await this.#types?.removeDamaged([command], replacedBy(commit));
      return commit;
    }
    return this.#writer.commit([command, record], { durability: options.durability, atomic: 'allOrNothing' });
  }

  get canWatch(): boolean {
    return this.#store.supports.watch;
  }

  get hasTypes(): boolean {
    return this.#types !== undefined;
  }

  /** What was read of a key, and its media type. If the type was replaced since, it is the present entry, if any. */
  withType<Found extends Pick<Entry, 'version'>>(
    key: Uint8Array,
    found: Found | undefined,
  ): Awaitable<[found: Found | Entry | undefined, type: string | undefined]> {
    return whenReady(
      found && this.#types?.of(key, found.version),
      (type): Awaitable<[Found | Entry | undefined, string | undefined]> =>
        type === REPLACED ? this.#readWithType(key, found!.version) : [found, type],
    );
  }

  /** Reads both before it waits for the disk, so that a busy writer rarely comes in between. */
  async #readWithType(key: Uint8Array, version: number): Promise<[Entry | undefined, string | undefined]> {
    for (let attempt = 1, last = version; ; attempt = nextAttempt(attempt)) {
      const [entry, type] = await this.#reads.read(() =>
        whenReady(this.#store.getEntry(key), (read) =>
          whenReady(
            read && this.#types!.of(key, read.version),
            (found) => [this.#held(read), found] as const,
          ),
        ),
      );
      if (type !== REPLACED) return [entry, type];
      // A value that was written with an explicit version can precede the record of an earlier one.
      if (entry!.version === last) return [entry, undefined];
      last = entry!.version;
    }
  }

  /** Throws `SERVER_FORBIDDEN` unless the request may see what such a watch shows. */
  requireWatch({
    key,
    since: _since,
    signal: _signal,
    persistent: _persistent,
    expiry: _expiry,
    ...range
  }: Partial<ExpiryWatchOptions<Position>>): void {
    if (key === undefined) this.requireRange('read', range);
    else this.requireKey('read', bytesOf(key));
  }

  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options: WatchOptions<Position>): StoreWatch;
  watch(options: WatchOptions<Position>): ExpiryWatch<Position> {
    this.requireWatch(options);
    return this.#store.watch(options);
  }

  /** The changes of a watch that may be shown. */
  visible<Item extends { readonly key: Uint8Array }>(changes: readonly Item[]): readonly Item[] {
    return changes.filter(({ key }) => !this.#hidden.has(key));
  }

  /** Up to the range's limit. */
  async *#keys(
    range: RangeOptions,
    before: () => Promise<void>,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    await before();
    const { items } = await this.keyPage(range, { limit: range.limit ?? PAGE.limit, bytesMax: Infinity });
    for (const [key] of items) yield key;
  }

  #held(entry: Entry | undefined): Entry | undefined {
    if (entry !== undefined) this.#permission.hold(entry.value.length);
    return entry;
  }

  /** `isStable` if `read` makes a single call that shows one state by itself, which saves a snapshot. */
  #inOneState<Result>(isStable: boolean, read: (state: KvStore) => Promise<Result>): Promise<Result> {
    const store = this.#store;
    return this.#reads.read(() => (isStable ? read(store) : readInOneState(store, read)));
  }

  #page<Item extends readonly [Uint8Array, unknown]>(
    range: RangeOptions,
    { limit, offset = 0, bytesMax }: PageOptions,
    read: (state: KvStore, part: RangeOptions) => AsyncIterable<Item>,
    sizeOf: (item: Item) => number,
    endsPage?: (error: unknown) => boolean,
  ): Promise<Page<Item>> {
    this.requireRange('read', range);
    const parts = this.#hidden.partsOf(range);
    if (range.reverse === true) parts.reverse();
    const isStable = parts.length === 1 && offset === 0 && backendOf(this.#store).hasStableReads;
    return this.#inOneState(isStable, async (state) => {
      const items: Item[] = [];
      let bytes = 0;
      let isFull = false;
      let toSkip = offset;
      try {
        for (let part of parts) {
          if (toSkip > 0) {
            const { count, last } = await skipKeys(state, { ...part, limit: toSkip });
            toSkip -= count;
            if (last === undefined) continue;
            part = optionsOf(checkRange(part), Infinity, last);
          }
          // One item more than the page holds shows whether there is another page.
          for await (const item of read(state, { ...part, limit: limit - items.length + 1 })) {
            const itemBytes = item[0].length + sizeOf(item);
            isFull = items.length === limit || (items.length > 0 && bytes + itemBytes > bytesMax);
            if (isFull) break;
            items.push(item);
            bytes += itemBytes;
          }
          if (isFull) break;
        }
      } catch (error) {
        if (items.length === 0 || endsPage?.(error) !== true) throw error;
        isFull = true;
      }
      this.#permission.hold(bytes);
      return { items, next: isFull ? items.at(-1)?.[0] : undefined };
    });
  }

  /** `versions` are those that a reader was shown, so hidden keys are no part of the condition. */
  #visibleContent(range: RangeContent): RangeContent[] {
    this.requireRange('read', range);
    const { versions, ...bounds } = range;
    const partOf = this.#hidden.partFinder(bounds);
    return this.#hidden.partsOf(bounds).map((part, index) => ({
      ...part,
      versions: versions.filter(([key]) => partOf(bytesOf(key)) === index),
    }));
  }
}

function replacedBy({ existed, versions }: Commit): (index: number) => boolean {
  return (index) => existed[index] === true && versions[index] !== undefined;
}

/** The request has succeeded, whatever the store says to the cleanup after it. */
function ignoreCoded(error: unknown): void {
  if (errorCode(error) === undefined) throw error;
}

function forbidden(access: Access, reason = '; use an API key whose scopes cover them'): HttpFailure {
  return new HttpFailure(403, 'SERVER_FORBIDDEN', `not permitted to ${access} the requested keys${reason}`);
}

function bytesOf(key: Uint8Array | string): Uint8Array {
  return typeof key === 'string' ? Buffer.from(key) : key;
}
