/**
 * The keys of a store that one request can reach. Every route that reads or changes data goes through this class, so that
 * permissions are judged in one place, and hidden keys are hidden from all of them.
 */
import { Buffer } from 'node:buffer';

import type {
  Change,
  Commit,
  CommitOptions,
  DurabilityOption,
  Entry,
  KvStore,
  Position,
  RangeContent,
  RangeOptions,
  SingleInput,
  StoreWatch,
  WatchOptions,
} from '@htkv/engine';
import { errorCode } from '@htkv/engine';
import type { ColdHead } from '@htkv/tiering';
import { firstForm } from '@htkv/engine/store';

import { HttpFailure } from '../http-failure.ts';
import type { ServedStore } from '../served-store.ts';
import type { HiddenKeys } from './hidden-keys.ts';
import type { Writer } from './lone-writes.ts';
import { canHaveType, MEDIA_TYPES } from './own-records.ts';
import { readKeys } from './read-keys.ts';

export type Access = 'read' | 'write';
/** Whether the request may read or change a key, or every key of a range. */
export interface Permission {
  key(access: Access, key: Uint8Array): boolean;
  range(access: Access, range: RangeOptions): boolean;
}

/** A command whose key is bytes. */
export type KeyCommand = SingleInput & { readonly key: Uint8Array };

export interface PageOptions {
  readonly limit: number;
  /** A page ends when its keys and values have this many bytes, but has one entry at least. */
  readonly bytesMax: number;
}

export interface Page<Item> {
  readonly items: readonly Item[];
  /** The key behind which the next page begins; undefined at the end of the range. */
  readonly next: Uint8Array | undefined;
}

export interface UserDataParts {
  readonly store: ServedStore;
  /** Writes to the store. */
  readonly writer: Writer;
  /** Has the media types of the values, if the store can have any. */
  readonly types: KvStore | undefined;
  /** Resolves when everything that a read can have shown is on disk. */
  readonly settle: () => Promise<void>;
  readonly hidden: HiddenKeys;
  readonly permission: Permission;
}

const RESERVED =
  ': they are reserved for users and API keys, which only htkvctl with a directory, or a backup, moves';

export class UserData {
  readonly #store: ServedStore;
  readonly #writer: Writer;
  readonly #types: KvStore | undefined;
  readonly #settle: () => Promise<void>;
  readonly #hidden: HiddenKeys;
  readonly #permission: Permission;

  constructor({ store, writer, types, settle, hidden, permission }: UserDataParts) {
    this.#store = store;
    this.#writer = writer;
    this.#types = types;
    this.#settle = settle;
    this.#hidden = hidden;
    this.#permission = permission;
  }

  async getEntry(key: Uint8Array): Promise<Entry | undefined> {
    this.#requireKey('read', key);
    const entry = await this.#store.getEntry(key);
    await this.#settle();
    return entry;
  }

  /** The entry without its value, if that lies in object storage. */
  async coldHead(key: Uint8Array): Promise<ColdHead | undefined> {
    this.#requireKey('read', key);
    const head = this.#store.coldHead?.(key);
    if (head !== undefined) await this.#settle();
    return head;
  }

  /** Reads no value, wherever it lies. */
  async has(key: Uint8Array): Promise<boolean> {
    this.#requireKey('read', key);
    const isThere = await this.#store.has(key);
    await this.#settle();
    return isThere;
  }

  /** Throws `SERVER_BODY_TOO_LARGE` if the values are too long for one answer. */
  async getEntries(keys: readonly Uint8Array[]): Promise<(Entry | undefined)[]> {
    for (const key of keys) this.#requireKey('read', key);
    const entries = await readKeys(this.#store, keys);
    await this.#settle();
    return entries;
  }

  /** Entries with their values. */
  page(range: RangeOptions, options: PageOptions): Promise<Page<readonly [Uint8Array, Entry]>> {
    const sizeOf = ([, { value }]: readonly [Uint8Array, Entry]): number => value.length;
    return this.#page(range, options, (part) => this.#store.fullEntries(part), sizeOf);
  }

  /** Keys and versions. */
  keyPage(range: RangeOptions, options: PageOptions): Promise<Page<readonly [Uint8Array, number]>> {
    return this.#page(
      range,
      options,
      (part) => this.#store.versions(part),
      () => 0,
    );
  }

  /** All entries of a range, each once it is on disk. `hold` is told how many bytes wait in memory, and may throw. */
  async *entries(
    range: RangeOptions,
    hold: (bytes: number) => void,
  ): AsyncGenerator<readonly [Uint8Array, Entry], void, undefined> {
    for (let rest = range; ;) {
      const { items, next } = await this.page(rest, { limit: 1000, bytesMax: 1024 * 1024 });
      hold(items.reduce((sum, [key, { value }]) => sum + key.length + value.length, 0));
      yield* items;
      if (next === undefined) return;
      rest = { ...range, gt: next };
    }
  }

  async count(range: RangeOptions): Promise<number> {
    this.#requireRange('read', range);
    let count = 0;
    for (const part of this.#hidden.partsOf(range)) count += await this.#store.count(part);
    await this.#settle();
    return count;
  }

  async clear(range: RangeOptions, options: DurabilityOption): Promise<number> {
    this.#requireRange('write', range);
    let removed = 0;
    for (const part of this.#hidden.partsOf(range)) {
      // Types first: afterwards they might be those of new values.
      await this.#types?.clear(part, { durability: 'memory' });
      removed += await this.#store.clear(part, options);
    }
    return removed;
  }

  async increment(key: Uint8Array, by: number, options: DurabilityOption): Promise<number> {
    this.#requireKey('write', key);
    return this.#writer.increment(key, by, options);
  }

  async commit(commands: readonly KeyCommand[], options: CommitOptions = {}): Promise<Commit> {
    for (const { key } of commands) this.#requireKey('write', key);
    const { conditions = [], ranges = [] } = options;
    for (const { key } of conditions) this.#requireKey('read', bytesOf(key));
    const commit = await this.#writer.commit(commands, {
      ...options,
      conditions,
      ranges: ranges.flatMap((range) => this.#visibleContent(range)),
    });
    if (commit.outcomes.includes('removed')) await this.#removeTypes(commands, commit).catch(ignoreCoded);
    return commit;
  }

  /**
   * Commits one command, and with it the media type of the value. The record of the type comes directly behind, so it has the
   * next version: that tells whether it is about the value that is there.
   */
  async commitTyped(
    command: KeyCommand,
    type: string | undefined,
    options: DurabilityOption,
  ): Promise<Commit> {
    this.#requireKey('write', command.key);
    const { key } = command;
    const hasType = this.#types !== undefined && canHaveType(key);
    if (!hasType || (type === undefined && command.type === 'set'))
      return this.#writer.commit([command], options);
    const system = MEDIA_TYPES;
    const expiresAt = command.type === 'set' ? command.expiresAt : undefined;
    const record: SingleInput =
      type === undefined
        ? { type: 'delete', key, system }
        : { type: 'set', key, value: type, expiresAt, system };
    return this.#writer.commit([command, record], { ...options, atomic: 'allOrNothing' });
  }

  /** The media type of a value that was read. */
  async typeOf(key: Uint8Array, { version }: Pick<Entry, 'version'>): Promise<string | undefined> {
    const record = canHaveType(key) ? await this.#types?.getEntry(key) : undefined;
    if (record?.version !== version + 1) return undefined;
    return new TextDecoder().decode(firstForm(record.value, 'the media type of a value'));
  }

  watch(options: WatchOptions<Position>): StoreWatch {
    const { key, since: _since, signal: _signal, persistent: _persistent, ...range } = options;
    if (key === undefined) this.#requireRange('read', range);
    else this.#requireKey('read', bytesOf(key));
    return this.#store.watch(options);
  }

  /** The changes of a watch that may be shown. */
  visible(changes: readonly Change<Position>[]): readonly Change<Position>[] {
    return changes.filter(({ key }) => !this.#hidden.has(key));
  }

  async #page<Item extends readonly [Uint8Array, unknown]>(
    range: RangeOptions,
    { limit, bytesMax }: PageOptions,
    read: (part: RangeOptions) => AsyncIterable<Item>,
    sizeOf: (item: Item) => number,
  ): Promise<Page<Item>> {
    this.#requireRange('read', range);
    const parts = this.#hidden.partsOf(range);
    if (range.reverse === true) parts.reverse();
    const items: Item[] = [];
    let bytes = 0;
    let isFull = false;
    for (const part of parts) {
      // One more than the page has tells whether there is another page.
      for await (const item of read({ ...part, limit: limit - items.length + 1 })) {
        bytes += item[0].length + sizeOf(item);
        isFull = items.length === limit || (items.length > 0 && bytes > bytesMax);
        if (isFull) break;
        items.push(item);
      }
      if (isFull) break;
    }
    await this.#settle();
    return { items, next: isFull ? items.at(-1)?.[0] : undefined };
  }

  /**
   * Removes the media types of keys that a commit has deleted; it is only known afterwards which those are. A type that stays, after
   * a crash or on a full device, names a version that is gone, and so only takes space.
   */
  async #removeTypes(commands: readonly KeyCommand[], { outcomes, versions }: Commit): Promise<void> {
    const types = this.#types;
    if (types === undefined) return;
    const deletes: SingleInput[] = [];
    for (const [index, { key }] of commands.entries()) {
      const record =
        outcomes[index] === 'removed' && canHaveType(key) ? await types.getEntry(key) : undefined;
      // A later record is that of a new value.
      if (record === undefined || record.version > (versions[index] ?? 0)) continue;
      deletes.push({ type: 'delete', key, ifVersion: record.version });
    }
    if (deletes.length > 0) await types.commit(deletes, { durability: 'memory' });
  }

  /** `versions` are those that a reader was shown, so hidden keys are no part of the condition. */
  #visibleContent(range: RangeContent): RangeContent[] {
    this.#requireRange('read', range);
    const { versions, ...bounds } = range;
    const partOf = this.#hidden.partFinder(bounds);
    return this.#hidden.partsOf(bounds).map((part, index) => ({
      ...part,
      versions: versions.filter(([key]) => partOf(bytesOf(key)) === index),
    }));
  }

  #requireKey(access: Access, key: Uint8Array): void {
    if (this.#hidden.has(key)) throw forbidden(access, RESERVED);
    if (!this.#permission.key(access, key)) throw forbidden(access);
  }

  #requireRange(access: Access, range: RangeOptions): void {
    if (!this.#permission.range(access, range)) throw forbidden(access);
  }
}

/** The request has succeeded, whatever the store says to the cleanup after it. */
function ignoreCoded(error: unknown): void {
  if (errorCode(error) === undefined) throw error;
}

function forbidden(access: Access, reason = ''): HttpFailure {
  return new HttpFailure(403, 'SERVER_FORBIDDEN', `not permitted to ${access} these keys${reason}`);
}

function bytesOf(key: Uint8Array | string): Uint8Array {
  return typeof key === 'string' ? Buffer.from(key) : key;
}
