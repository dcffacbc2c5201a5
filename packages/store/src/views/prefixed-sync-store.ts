/**
 * A prefixed view of a store whose reads are synchronous. For a read of one key, its prefix and key are
 * joined in a reused buffer, so that the view allocates nothing.
 */
import type { Entry } from '@htkv/state';

import { keyBytes, type BytesLike } from '../input/key-bytes.ts';
import { allKeyBytes } from '../input/many-input.ts';
import type { RangeOptions } from '../input/range.ts';
import type { RangeReader } from '../read/ranges.ts';
import type { SyncStore } from '../store/kv-store.ts';
import { strippedKeys, strippedReader, type KeyPrefix } from './key-prefix.ts';
import { isPrefixedView, PrefixedStore } from './prefixed-store.ts';

/** Longest key that is joined in the buffer, with its prefix. */
const BUFFER_BYTES = 256;
/** The most joined keys that are cached for the next `getMany`. */
const KEPT_MAX = 1024;

export class PrefixedSyncStore extends PrefixedStore implements SyncStore {
  readonly #store: SyncStore;
  readonly #keys: KeyPrefix;
  /** The buffer in which keys are joined; it begins with the prefix. */
  readonly #buffer = new Uint8Array(BUFFER_BYTES);
  /** Views of the buffer's beginning, by their length: making one takes as long as a lookup. */
  readonly #views: (Uint8Array | undefined)[] = [];
  readonly #prefixBytes: number;
  /** Keys of the last {@link getMany}, to be used again for keys as long as these. */
  readonly #many: Uint8Array[] = [];

  constructor(store: SyncStore, keys: KeyPrefix) {
    super(store, keys);
    this.#store = store;
    this.#keys = keys;
    this.#prefixBytes = keys.bytes.length;
    this.#buffer.set(keys.bytes.subarray(0, BUFFER_BYTES));
  }

  override part(prefix: BytesLike): SyncStore {
    return new PrefixedSyncStore(this.#store, this.#keys.with(prefix));
  }

  override system(name: string): SyncStore {
    const all = this.#store.system(this.#keys.systemName(name));
    return isPrefixedView(all)
      ? (all.part(this.#keys.bytes) as SyncStore)
      : new PrefixedSyncStore(all, this.#keys);
  }

  /** Number of keys. O(keys). */
  get size(): number {
    return this.count();
  }

  override get(key: BytesLike): Uint8Array | undefined {
    return this.#store.get(this.#joined(key));
  }

  getString(key: BytesLike): string | undefined {
    return this.#store.getString(this.#joined(key));
  }

  getInto(key: BytesLike, target: Uint8Array, offset?: number): number | undefined {
    return this.#store.getInto(this.#joined(key), target, offset);
  }

  override has(key: BytesLike): boolean {
    return this.#store.has(this.#joined(key));
  }

  override getEntry(key: BytesLike): Entry | undefined {
    return this.#store.getEntry(this.#joined(key));
  }

  override getMany(keys: Iterable<BytesLike>): (Uint8Array | undefined)[] {
    return this.#store.getMany(this.#joinedAll(keys));
  }

  override hasMany(keys: Iterable<BytesLike>): boolean[] {
    return allKeyBytes(keys).map((key) => this.has(key));
  }

  getPrefix(prefix: BytesLike): [key: Uint8Array, value: Uint8Array][] {
    return this.entries({ prefix: keyBytes(prefix, 'prefix') }).toArray();
  }

  override entries(range?: RangeOptions): RangeReader<[key: Uint8Array, value: Uint8Array]> {
    return strippedReader(this.#store.entries(this.#keys.range(range)), this.#keys);
  }

  override keys(range?: RangeOptions): RangeReader<Uint8Array> {
    return strippedKeys(this.#store.keys(this.#keys.range(range)), this.#keys);
  }

  override values(range?: RangeOptions): RangeReader<Uint8Array> {
    return this.#store.values(this.#keys.range(range));
  }

  override versions(range?: RangeOptions): RangeReader<[key: Uint8Array, version: number]> {
    return strippedReader(this.#store.versions(this.#keys.range(range)), this.#keys);
  }

  override fullEntries(range?: RangeOptions): RangeReader<[key: Uint8Array, entry: Entry]> {
    return strippedReader(this.#store.fullEntries(this.#keys.range(range)), this.#keys);
  }

  override count(range?: RangeOptions): number {
    return this.#store.count(this.#keys.range(range));
  }

  /** The keys in the store, valid until the next call. */
  #joinedAll(keys: Iterable<BytesLike>): Uint8Array[] {
    const start = this.#prefixBytes;
    return allKeyBytes(keys).map((key, index) => {
      const kept = this.#many[index];
      if (kept?.length !== start + key.length) {
        const added = this.#keys.add(key);
        if (index < KEPT_MAX && added.length <= BUFFER_BYTES) this.#many[index] = added;
        return added;
      }
      for (let at = 0; at < key.length; at += 1) kept[start + at] = key[at]!;
      return kept;
    });
  }

  /** The key in the store, valid until the next call. */
  #joined(key: BytesLike): Uint8Array {
    const buffer = this.#buffer;
    const start = this.#prefixBytes;
    if (typeof key === 'string') {
      if (start + key.length > BUFFER_BYTES) return this.#keys.add(key);
      for (let index = 0; index < key.length; index += 1) {
        const code = key.charCodeAt(index);
        if (code > 0x7f) return this.#keys.add(key);
        buffer[start + index] = code;
      }
    } else {
      if (!(key instanceof Uint8Array) || start + key.length > BUFFER_BYTES) return this.#keys.add(key);
      for (let index = 0; index < key.length; index += 1) buffer[start + index] = key[index]!;
    }
    return (this.#views[start + key.length] ??= buffer.subarray(0, start + key.length));
  }
}
