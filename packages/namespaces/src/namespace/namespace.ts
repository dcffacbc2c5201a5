/**
 * A namespace: a separate key space with limits. Each call is atomic, and what it has written is on disk when
 * it resolves. All calls reject with `NAMESPACES_NOT_FOUND` once the namespace was deleted.
 */
import type { BytesLike, Entry, KvStore, RangeOptions } from '@htkv/engine';
import { keyBytes, valueBytes } from '@htkv/engine/store';
import type { ShardedStore } from '@htkv/sharding';
import { ArgumentRangeError, errorCode } from '@htkv/state';

import {
  checkListOptions,
  checkNoOptions,
  checkSetOptions,
  checkUpdateOptions,
  type SetOptions,
} from '../base/call-options.ts';
import { notSharded } from '../base/failure.ts';
import { checkCount, checkNamespaceConfig, type NamespaceConfig } from '../base/namespace-config.ts';
import { entriesOf, keysOf } from '../batch/batch-input.ts';
import {
  batchResult,
  checkMode,
  type BatchMode,
  type BatchOperation,
  type BatchResult,
} from '../batch/batch-result.ts';
import { countNewKeys, planWrites, type Item, type Plan } from '../batch/planned-writes.ts';
import { LimitedStore } from './limited-store.ts';
import { readEntries } from './read-entries.ts';
import type { NamespaceStats, Totals } from './totals.ts';
import type { ValueSizes } from './value-sizes.ts';

/** What a namespace needs of its storage. */
export interface NamespaceContext {
  readonly store: ShardedStore;
  readonly config: NamespaceConfig;
  readonly sizes: ValueSizes;
  readonly totals: Totals;
  /** Whether the store has further shards. */
  readonly isSharded: boolean;
  /** Writes the settings to the catalog. Rejects unless the namespace exists and the storage is open. */
  saveConfig(config: NamespaceConfig): Promise<void>;
  /** Throws unless the namespace exists and the storage is open. */
  requireOpen(): void;
}

export class Namespace {
  readonly name: string;
  readonly #context: NamespaceContext;
  readonly #store: ShardedStore;
  readonly #totals: Totals;
  /** The store that all callers share: it holds the locks that serialise changes of one key. */
  readonly #limited: LimitedStore;
  #config: NamespaceConfig;
  /** Settles when the last change of the settings has ended. */
  #changing: Promise<unknown> = Promise.resolve();

  /** `surroundings` is a `NamespaceContext`. The signature does not say so, because that type is internal. */
  constructor(name: string, surroundings: object) {
    const { store, config, sizes, totals } = (this.#context = surroundings as NamespaceContext);
    this.name = name;
    this.#store = store;
    this.#config = config;
    this.#totals = totals;
    this.#limited = new LimitedStore({
      store,
      sizes,
      totals,
      limits: () => this.#config,
      requireOpen: () => this.#context.requireOpen(),
    });
  }

  /**
   * The same keys for whatever works on any store, with versions, conditions and ranges. Its writes keep the limits. An expiry
   * time is refused with `NAMESPACES_NO_EXPIRY`.
   */
  get store(): KvStore {
    return this.#limited;
  }

  /** The receipt that a commit of {@link store} has left under the system `name`. Receipts do not count against the limits. */
  async getReceipt(name: string, key: BytesLike): Promise<Entry | undefined> {
    checkNoOptions(arguments[2], 'getReceipt');
    this.#context.requireOpen();
    return this.#store.system(name).getEntry(key);
  }

  /** A copy of the settings; {@link updateConfig} changes them. */
  get config(): NamespaceConfig {
    return { ...this.#config };
  }

  /** The number of keys, and the bytes of all values. Counted at the first call after a crash, else O(1). */
  async stats(): Promise<NamespaceStats> {
    checkNoOptions(arguments[0], 'stats');
    this.#context.requireOpen();
    return { ...(await this.#totals.read()) };
  }

  /** The number of keys in each shard. O(keys). While keys move, one may be counted twice or not at all. */
  async shardKeyCounts(): Promise<number[]> {
    checkNoOptions(arguments[0], 'shardKeyCounts');
    this.#context.requireOpen();
    return Promise.all(this.#store.shards.map(async (shard) => shard.count()));
  }

  /**
   * Sets a key and returns its previous value, which `ifAbsent` keeps. Rejects with
   * `NAMESPACES_VALUE_TOO_LARGE` or `NAMESPACES_FULL`.
   */
  async set(key: BytesLike, value: BytesLike, options?: SetOptions): Promise<Uint8Array | undefined> {
    const ifAbsent = checkSetOptions(options);
    return this.#writeOne({ ...itemOf(key, valueBytes(value), false), ifAbsent });
  }

  async get(key: BytesLike): Promise<Uint8Array | undefined> {
    checkNoOptions(arguments[1], 'get');
    this.#context.requireOpen();
    return this.#store.get(key);
  }

  /**
   * Replaces a value, and returns the previous one. Rejects with `NAMESPACES_KEY_ABSENT` or
   * `NAMESPACES_VALUE_TOO_LARGE`.
   */
  async update(key: BytesLike, value: BytesLike): Promise<Uint8Array> {
    checkUpdateOptions(arguments[2]);
    return (await this.#writeOne(itemOf(key, valueBytes(value), true)))!;
  }

  async exists(key: BytesLike): Promise<boolean> {
    checkNoOptions(arguments[1], 'exists');
    this.#context.requireOpen();
    return this.#store.has(key);
  }

  /** Deletes a key and returns its value. Of several calls at the same time, one gets it. */
  async consume(key: BytesLike): Promise<Uint8Array | undefined> {
    checkNoOptions(arguments[1], 'consume');
    return this.#writeOne(itemOf(key, undefined, false));
  }

  /** Deletes a key, and returns whether it was present. */
  async delete(key: BytesLike): Promise<boolean> {
    checkNoOptions(arguments[1], 'delete');
    return (await this.#writeOne(itemOf(key, undefined, false))) !== undefined;
  }

  /** Sets several keys. The result has their previous values. */
  async setMultiple(
    entries: Iterable<readonly [key: BytesLike, value: BytesLike]>,
    mode: BatchMode,
  ): Promise<BatchResult> {
    checkNoOptions(arguments[2], 'setMultiple');
    const items = entriesOf(entries).map(([key, value]) => itemOf(key, value, false));
    return this.#writeAll(items, mode, 'set');
  }

  /** Reads several keys, all at the same moment. */
  async getMultiple(keys: Iterable<BytesLike>, mode: BatchMode): Promise<BatchResult> {
    checkNoOptions(arguments[2], 'getMultiple');
    this.#context.requireOpen();
    checkMode(mode);
    const given = keysOf(keys);
    const values = await this.#store.getMany(given);
    const data = given.map((key, index) => [key, values[index]] as const);
    const errors = data.flatMap(([key, value], index) =>
      value === undefined ? [{ key, operation: 'get' as const, message: 'Key not found', index }] : [],
    );
    const found = data.filter(([, value]) => value !== undefined);
    return batchResult(mode, found, errors, given.length);
  }

  /**
   * Deletes several keys. The result has their previous values. A key that is named twice is missing the
   * second time.
   */
  async deleteMultiple(keys: Iterable<BytesLike>, mode: BatchMode): Promise<BatchResult> {
    checkNoOptions(arguments[2], 'deleteMultiple');
    return this.#writeAll(removalsOf(keys), mode, 'delete');
  }

  /** Deletes several keys and returns their values. A key that is named twice is missing the second time. */
  async consumeMultiple(keys: Iterable<BytesLike>, mode: BatchMode): Promise<BatchResult> {
    checkNoOptions(arguments[2], 'consumeMultiple');
    return this.#writeAll(removalsOf(keys), mode, 'consume');
  }

  /** All keys, or those of a range, in the order of their bytes. */
  async listKeys(range?: RangeOptions): Promise<Uint8Array[]> {
    this.#context.requireOpen();
    return this.#store.keys(checkListOptions(range)).toArray();
  }

  /**
   * Spreads the keys over more engines; reads and writes continue. Rejects with a `RangeError` unless there
   * are more than now, and with `NAMESPACES_NOT_SHARDED`.
   */
  async resizeShards(shardCount: number): Promise<void> {
    checkNoOptions(arguments[1], 'resizeShards');
    checkCount(shardCount, 'shardCount');
    const { shardCount: current } = this.#config;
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
   * Changes the settings that are given, all or none. Rejects with a `RangeError` for fewer keys than there
   * are. If keys have begun to move to their new shards when it fails, as with `NAMESPACES_CLOSED`, the
   * change stands, and the next opening completes it.
   */
  async updateConfig(changes: Partial<NamespaceConfig>): Promise<void> {
    checkNoOptions(arguments[1], 'updateConfig');
    this.#context.requireOpen();
    const before = this.#config;
    const { shardCount } = checkNamespaceConfig(changes, before);
    if (!this.#context.isSharded && shardCount !== 1) throw notSharded();
    const given = { ...changes };
    // Limits come first: they can be refused and undone, and a resize cannot.
    await this.#changeInTurn(given);
    if (given.shardCount === undefined || !this.#context.isSharded) return;
    try {
      // Resizing takes long, so it does not delay other changes.
      await this.#store.resize(shardCount);
    } catch (error) {
      const undone = Object.entries(before).filter(([name]) => Reflect.get(given, name) !== undefined);
      const hasBegun = this.#store.shardCount === shardCount;
      // The caller needs the error of the resize, not that of a storage that is closed by now.
      await this.#changeInTurn(hasBegun ? {} : Object.fromEntries(undone)).catch(() => undefined);
      throw error;
    }
    await this.#changeInTurn({});
  }

  #changeInTurn(changes: Partial<NamespaceConfig>): Promise<void> {
    const changing = this.#changing.then(() => this.#change(changes));
    this.#changing = changing.catch(() => undefined);
    return changing;
  }

  /** Saves the limits, with the number of shards that the store has now. */
  async #change(changes: Partial<NamespaceConfig>): Promise<void> {
    const before = this.#config;
    const next = { ...checkNamespaceConfig(changes, before), shardCount: this.#store.shardCount };
    const { maxKeys } = next;
    // Writers have the new limit from here on, so that none exceeds it while the keys are counted.
    this.#config = next;
    try {
      const keyCount = maxKeys === 0 ? 0 : await this.#totals.keyCountUnder(maxKeys);
      if (keyCount > maxKeys) {
        throw new ArgumentRangeError(
          `expected maxKeys to be at least the number of keys, ${keyCount}, got ${maxKeys}`,
        );
      }
      await this.#context.saveConfig(next);
    } catch (error) {
      this.#config = { ...before, shardCount: next.shardCount };
      throw error;
    }
  }

  async #writeOne(item: Item): Promise<Uint8Array | undefined> {
    const { rows, failed } = await this.#write([item], 'allOrNothing');
    if (failed[0] !== undefined) throw failed[0].error;
    return rows[0]![1];
  }

  async #writeAll(items: readonly Item[], mode: BatchMode, operation: BatchOperation): Promise<BatchResult> {
    checkMode(mode);
    const { rows, failed } = await this.#write(items, mode);
    const errors = failed.map(({ index, error }) => {
      const message = errorCode(error) === 'NAMESPACES_KEY_ABSENT' ? 'Key not found' : error.message;
      return { key: items[index]!.key, operation, message, index };
    });
    return batchResult(mode, rows, errors, items.length);
  }

  /** Reads, decides and writes, again if another writer has changed a key in between. */
  async #write(items: readonly Item[], mode: BatchMode): Promise<Plan> {
    this.#context.requireOpen();
    const keys = items.map(({ bytes }) => bytes);
    await this.#totals.begin();
    let taken = 0;
    try {
      for (;;) {
        const read = readEntries(this.#store, keys);
        const current = read instanceof Promise ? await read : read;
        const limits = this.#config;
        const granted = this.#totals.take(countNewKeys(items, current, limits), limits.maxKeys);
        if (typeof granted !== 'number') {
          await granted;
          continue;
        }
        taken = granted;
        const plan = planWrites(items, current, limits, granted);
        if (plan.commands.length === 0 || (mode === 'allOrNothing' && plan.failed.length > 0)) return plan;
        const added = () => [plan.addedKeys, plan.addedBytes] as const;
        if ((await this.#totals.commit(plan.commands, { atomic: 'allOrNothing' }, added)).applied)
          return plan;
        this.#totals.giveBack(taken);
        taken = 0;
      }
    } finally {
      this.#totals.end(taken);
    }
  }
}

/** Without a value, the key is deleted. */
function itemOf(key: BytesLike, value: Uint8Array | undefined, needsKey: boolean): Item {
  return { key, bytes: keyBytes(key), value, needsKey };
}

function removalsOf(keys: Iterable<BytesLike>): Item[] {
  return keysOf(keys).map((key) => itemOf(key, undefined, true));
}
