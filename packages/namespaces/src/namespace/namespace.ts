/**
 * A namespace: a separate key space with limits. Each call is atomic, and what it has written is on disk when
 * it resolves. All calls reject with `NAMESPACES_NOT_FOUND` once the namespace was deleted.
 */
import type {
  BytesLike,
  Entry,
  ExpiryWatch,
  ExpiryWatchOptions,
  KvStore,
  Position,
  RangeOptions,
  StoreWatch,
  WatchOptions,
} from '@htkv/engine';
import { keyBytes, valueBytes } from '@htkv/store';
import { errorCode } from '@htkv/state';
import { ArgumentRangeError, firstForm, keyText, withOwnBytes } from '@htkv/state/internal';
import { nextAttempt, pooledCopy, pooledValue, whenReady } from '@htkv/store/internal';

import { MEDIA_TYPES } from '../backing/key-layout.ts';
import {
  checkListOptions,
  checkNoOptions,
  checkSetOptions,
  checkUpdateOptions,
  type SetOptions,
} from '../base/call-options.ts';
import { catchDamage } from '../base/damage.ts';
import { notSharded } from '../base/failure.ts';
import {
  checkCount,
  checkNamespaceConfig,
  type NamespaceConfig,
  type NamespaceStats,
} from '../base/namespace-config.ts';
import { entriesOf, keysOf } from '../batch/batch-input.ts';
import {
  batchResult,
  checkMode,
  type BatchMode,
  type BatchOperation,
  type BatchResult,
} from '../batch/batch-result.ts';
import { planWrites, type Item, type Plan } from '../batch/planned-writes.ts';
import { DAMAGED, type Command, type Ledger } from './ledger.ts';
import { LimitedStore, type LimitedContext } from './limited-store.ts';

/** What a namespace needs of its storage. */
export interface NamespaceContext extends LimitedContext {
  /** The settings in the catalog, as far as they are known without waiting. */
  config(): NamespaceConfig;
}

export class Namespace {
  readonly name: string;
  readonly #context: NamespaceContext;
  readonly #store: KvStore;
  readonly #ledger: Ledger;
  /** The store that all callers share: it holds the locks that serialise changes of one key. */
  readonly #limited: LimitedStore;
  #types: KvStore | undefined;

  /** `context` is a `NamespaceContext`, declared as `object` because that type is internal. */
  constructor(name: string, context: object) {
    this.name = name;
    this.#context = context as NamespaceContext;
    this.#store = this.#context.space.store;
    this.#ledger = this.#context.ledger;
    this.#limited = new LimitedStore(name, this.#context);
  }

  /**
   * The namespace as a `KvStore`, with versions, conditions and ranges. The limits apply to its writes too.
   */
  get store(): KvStore {
    return this.#limited;
  }

  /**
   * Reads a receipt that a commit on {@link store} wrote to the system key space `name`. Receipts do not
   * count towards the limits.
   */
  async getReceipt(name: string, key: BytesLike): Promise<Entry | undefined> {
    checkNoOptions(arguments[2], 'getReceipt');
    this.#context.requireOpen();
    return this.#store.system(name).getEntry(key);
  }

  /** A copy of the settings; {@link updateConfig} changes them. */
  get config(): NamespaceConfig {
    return { ...this.#context.config(), shardCount: this.#shardCount };
  }

  /** An RKVS-compatible way to read {@link config}. */
  async getConfig(): Promise<NamespaceConfig> {
    checkNoOptions(arguments[0], 'getConfig');
    this.#context.requireOpen();
    return this.config;
  }

  /** The number of keys, and the bytes of all values. Entries that have expired do not count. */
  async stats(): Promise<NamespaceStats> {
    checkNoOptions(arguments[0], 'stats');
    this.#context.requireOpen();
    return this.#ledger.stats();
  }

  /** The number of keys in each shard. O(keys). While keys move, one may be counted twice or not at all. */
  async shardKeyCounts(): Promise<number[]> {
    checkNoOptions(arguments[0], 'shardKeyCounts');
    this.#context.requireOpen();
    const shards = this.#context.space.sharded?.shards ?? [this.#store];
    return Promise.all(shards.map(async (shard) => shard.count()));
  }

  /**
   * Sets a key and resolves with its previous value. With `ifAbsent`, an existing value is not replaced.
   * Rejects with `NAMESPACES_VALUE_TOO_LARGE` or `NAMESPACES_FULL`.
   */
  async set(key: BytesLike, value: BytesLike, options?: SetOptions): Promise<Uint8Array | undefined> {
    const checked = checkSetOptions(options, () => this.#context.space.now());
    const item = itemOf(key, keptValue(value), false);
    return readable(only(await this.#write([options === undefined ? item : { ...item, ...checked }])));
  }

  /** The media type with which the value was set; undefined if it has none, or the key is absent. */
  async contentTypeOf(key: BytesLike): Promise<string | undefined> {
    checkNoOptions(arguments[1], 'contentTypeOf');
    this.#context.requireOpen();
    const { sizeOf } = this.#context.space;
    const bytes = withOwnBytes(keyBytes(key));
    const [store, types] = [this.#store, this.#store.system(MEDIA_TYPES)];
    let last: number | undefined;
    for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
      const [entry, record] = await whenReady(
        sizeOf === undefined ? store.getEntry(bytes) : sizeOf(bytes),
        (head) => whenReady(head && types.getEntry(bytes), (found) => [head, found] as const),
      );
      if (entry === undefined || record === undefined || record.version <= entry.version) return undefined;
      if (record.version === entry.version + 1)
        return new TextDecoder().decode(firstForm(record.value, 'the media type of a value'));
      // The record is that of a later value, unless this one was written with an explicit version.
      if (entry.version === last) return undefined;
      last = entry.version;
    }
  }

  /** Watches the namespace for changes, like `KvStore.watch`. */
  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options?: WatchOptions<Position>): StoreWatch;
  watch(options?: WatchOptions<Position>): ExpiryWatch<Position> {
    return this.#limited.watch(options);
  }

  async get(key: BytesLike): Promise<Uint8Array | undefined> {
    checkNoOptions(arguments[1], 'get');
    this.#context.requireOpen();
    return this.#store.get(key);
  }

  /**
   * Replaces a value, keeps its expiry time, and returns the previous one. Rejects with `NAMESPACES_KEY_ABSENT` or
   * `NAMESPACES_VALUE_TOO_LARGE`.
   */
  async update(key: BytesLike, value: BytesLike): Promise<Uint8Array> {
    checkUpdateOptions(arguments[2]);
    return only(await this.#write([reading(itemOf(key, keptValue(value), true))]))!;
  }

  async exists(key: BytesLike): Promise<boolean> {
    checkNoOptions(arguments[1], 'exists');
    this.#context.requireOpen();
    return this.#store.has(key);
  }

  /** Deletes a key and resolves with its value. Only one of several concurrent callers receives it. */
  async consume(key: BytesLike): Promise<Uint8Array | undefined> {
    checkNoOptions(arguments[1], 'consume');
    return only(await this.#write([reading(itemOf(key, undefined, false))]));
  }

  /** Deletes a key, and returns whether it was present. */
  async delete(key: BytesLike): Promise<boolean> {
    checkNoOptions(arguments[1], 'delete');
    return only(await this.#write([itemOf(key, undefined, false)])) !== undefined;
  }

  /** Sets several keys. The result has their previous values. */
  async setMultiple(
    entries: Iterable<readonly [key: BytesLike, value: BytesLike]>,
    mode: BatchMode,
  ): Promise<BatchResult> {
    checkNoOptions(arguments[2], 'setMultiple');
    const items = entriesOf(entries).map(([key, value]) => itemOf(key, withOwnBytes(value), false));
    return this.#writeAll(items, mode, 'set');
  }

  /** Reads several keys from a consistent state. */
  async getMultiple(keys: Iterable<BytesLike>, mode: BatchMode): Promise<BatchResult> {
    checkNoOptions(arguments[2], 'getMultiple');
    this.#context.requireOpen();
    checkMode(mode);
    const [beganAt, given] = [performance.now(), keysOf(keys)];
    const values = await this.#store.getMany(given);
    const data = given.map((key, index) => [key, values[index]] as const);
    const errors = data.flatMap(([key, value], index) =>
      value === undefined ? [{ key, operation: 'get' as const, message: 'Key not found', index }] : [],
    );
    const found = data.filter(([, value]) => value !== undefined);
    return batchResult(mode, found, errors, given.length, beganAt);
  }

  /**
   * Deletes several keys and returns their previous values. A duplicate key counts as missing the second
   * time.
   */
  async deleteMultiple(keys: Iterable<BytesLike>, mode: BatchMode): Promise<BatchResult> {
    checkNoOptions(arguments[2], 'deleteMultiple');
    return this.#writeAll(removalsOf(keys), mode, 'delete');
  }

  /** Deletes several keys and returns their values. A duplicate key counts as missing the second time. */
  async consumeMultiple(keys: Iterable<BytesLike>, mode: BatchMode): Promise<BatchResult> {
    checkNoOptions(arguments[2], 'consumeMultiple');
    return this.#writeAll(removalsOf(keys).map(reading), mode, 'consume');
  }

  /** All keys, or those of a range, in the order of their bytes. */
  async listKeys(range?: RangeOptions): Promise<Uint8Array[]> {
    this.#context.requireOpen();
    return this.#store.keys(checkListOptions(range)).toArray();
  }

  /**
   * Increases the number of shards without blocking reads or writes. Rejects with a `RangeError` unless
   * `shardCount` exceeds the current count, or with `NAMESPACES_NOT_SHARDED`.
   */
  async resizeShards(shardCount: number): Promise<void> {
    checkNoOptions(arguments[1], 'resizeShards');
    checkCount(shardCount, 'shardCount');
    const current = this.#shardCount;
    if (shardCount <= current) {
      throw new ArgumentRangeError(
        `New shard count must be greater than current shard count, ${current}, got ${shardCount}`,
      );
    }
    await this.updateConfig({ shardCount });
  }

  async setMaxKeys(maxKeys: number): Promise<void> {
    checkNoOptions(arguments[1], 'setMaxKeys');
    checkCount(maxKeys, 'maxKeys');
    await this.updateConfig({ maxKeys });
  }

  async setMaxValueSize(maxValueSize: number): Promise<void> {
    checkNoOptions(arguments[1], 'setMaxValueSize');
    checkCount(maxValueSize, 'maxValueSize');
    await this.updateConfig({ maxValueSize });
  }

  /**
   * Atomically changes the given settings. Rejects with a `RangeError` if a limit is below current usage. If
   * the call fails after resharding has started, for example with `NAMESPACES_CLOSED`, the change remains in
   * effect and is completed at the next open.
   */
  async updateConfig(changes: Partial<NamespaceConfig>): Promise<void> {
    checkNoOptions(arguments[1], 'updateConfig');
    this.#context.requireOpen();
    const before = { maxTotalSize: 0, ...this.config };
    const { shardCount } = checkNamespaceConfig(changes, before);
    const isSharded = this.#context.space.sharded !== undefined;
    if (!isSharded && shardCount !== 1) throw notSharded();
    const given = { ...changes };
    // Limits come first: they can be refused and undone, and a resize cannot.
    await this.#change(given);
    if (given.shardCount === undefined || !isSharded) return;
    try {
      // Resizing takes long, so it does not delay other changes.
      await this.#ledger.resize(shardCount);
    } catch (error) {
      const undone = Object.entries(before).filter(([name]) => Reflect.get(given, name) !== undefined);
      const hasBegun = this.#shardCount === shardCount;
      // The caller needs the error of the resize, not that of a storage that is closed by now.
      await this.#change(hasBegun ? {} : Object.fromEntries(undone)).catch(() => undefined);
      throw error;
    }
    await this.#change({});
  }

  get #shardCount(): number {
    return this.#context.space.sharded?.shardCount ?? 1;
  }

  /** Saves the limits, with the number of shards that the store has now. */
  async #change(changes: Partial<NamespaceConfig>): Promise<void> {
    this.#context.requireOpen();
    await this.#ledger.configure((before) => {
      return { ...checkNamespaceConfig(changes, before), shardCount: this.#shardCount };
    });
  }

  async #writeAll(items: readonly Item[], mode: BatchMode, operation: BatchOperation): Promise<BatchResult> {
    checkMode(mode);
    const beganAt = performance.now();
    const { rows, failed } = await this.#write(items, mode);
    const errors = failed.map(({ index, error }) => {
      const message = errorCode(error) === 'NAMESPACES_KEY_ABSENT' ? 'Key not found' : error.message;
      return { key: items[index]!.key, operation, message, index };
    });
    return batchResult(
      mode,
      rows.map(([key, before]) => [key, readable(before)] as const),
      errors,
      items.length,
      beganAt,
    );
  }

  #write(items: readonly Item[], mode: BatchMode = 'allOrNothing'): Promise<Plan> {
    this.#context.requireOpen();
    return this.#context.space.coldHead === undefined
      ? this.#submit(items, mode)
      : this.#fetchAndSubmit(items, mode);
  }

  /** The result has the previous values. Offloaded ones are fetched first, so that no other write waits for the bucket. */
  async #fetchAndSubmit(items: readonly Item[], mode: BatchMode): Promise<Plan> {
    const { coldHead } = this.#context.space;
    const fetched = new Map<string, Entry | undefined>();
    for (const { bytes } of items)
      if (
        catchDamage(
          () => coldHead!(bytes),
          () => undefined,
        ) !== undefined
      )
        fetched.set(keyText(bytes), await this.#store.getEntry(bytes));
    return this.#submit(items, mode, fetched);
  }

  #submit(
    items: readonly Item[],
    mode: BatchMode,
    fetched?: ReadonlyMap<string, Entry | undefined>,
  ): Promise<Plan> {
    const { sizeOf } = this.#context.space;
    return this.#ledger.write<Entry, Plan>({
      keys: items.map(({ bytes }) => bytes),
      bytes: items.reduce((sum, { bytes, value }) => sum + bytes.length + (value?.length ?? 0), 0),
      isAlone: false,
      isDeleting: items.every(({ value }) => value === undefined),
      read: (key, store) => {
        const entry = fetched?.get(keyText(key));
        return entry !== undefined && entry.version === sizeOf!(key)?.version ? entry : store.getEntry(key);
      },
      isBlindTo: () => items.every(({ needsEntry, ifAbsent }) => needsEntry !== true && ifAbsent !== true),
      decide: ({ current, config, stats }) => {
        const plan = planWrites(items, current, config, stats);
        const isRefused = mode === 'allOrNothing' && plan.failed.length > 0;
        const commands: Command[] = [];
        for (const item of isRefused ? [] : plan.writes)
          commands.push(...commandsOf(item, this.#mayHaveType(item)));
        return { commands, finish: () => plan };
      },
    });
  }

  /** Whether a key that is deleted may have a media type; true where finding out would take a request. */
  #mayHaveType({ bytes, value }: Item): boolean {
    if (value !== undefined || bytes.length > TYPED_KEY_BYTES_MAX) return false;
    return (
      !this.#context.space.isImmediate ||
      catchDamage(
        () => (this.#types ??= this.#store.system(MEDIA_TYPES)).has(bytes),
        () => true,
      ) !== false
    );
  }
}

/** A longer key leaves no space for the name of the system keys, and so has no media type. */
const TYPED_KEY_BYTES_MAX = 65_000;

/** The record of a media type directly follows its value, and so has the next version. */
function commandsOf({ bytes: key, value, expiresAt, contentType }: Item, deletesType: boolean): Command[] {
  if (value === undefined) {
    const command = { type: 'delete', key } as const;
    return deletesType ? [command, { ...command, system: MEDIA_TYPES }] : [command];
  }
  const command = { type: 'set', key, value, expiresAt } as const;
  if (contentType === undefined) return [command];
  return [command, { ...command, value: valueBytes(contentType), system: MEDIA_TYPES }];
}

/** Without a value, the key is deleted. */
function itemOf(key: BytesLike, value: Uint8Array | undefined, needsKey: boolean): Item {
  return {
    key,
    bytes: typeof key === 'string' ? keyBytes(key) : withOwnBytes(keyBytes(key)),
    value,
    needsKey,
  };
}

/** The checked bytes of a value, which the caller can no longer change. Not for a batch, whose result may have them. */
function keptValue(value: BytesLike): Uint8Array {
  return typeof value === 'string' ? pooledValue(value) : pooledCopy(valueBytes(value));
}

/** The previous value of the only item. */
function only({ rows, failed }: Plan): Uint8Array | undefined {
  if (failed[0] !== undefined) throw failed[0].error;
  return rows[0]![1];
}

function reading(item: Item): Item {
  return { ...item, needsEntry: true };
}

/** A damaged key was present, but has no previous value to return. */
function readable(before: Uint8Array | undefined): Uint8Array | undefined {
  return before === DAMAGED.value ? undefined : before;
}

function removalsOf(keys: Iterable<BytesLike>): Item[] {
  return keysOf(keys).map((key) => itemOf(key, undefined, true));
}
