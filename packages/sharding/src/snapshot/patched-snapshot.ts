/** A snapshot of a shard with the writes that it lacks. */
import type { BytesLike, Entry, KvSnapshot, RangeOptions, RangeReader } from '@htkv/engine';
import { keyBytes } from '@htkv/store';
import { allKeyBytes, decodeText, mappedReader } from '@htkv/store/internal';

import type { Patch } from '../range/patch.ts';
import { MergedReader } from './merged-reader.ts';

export class PatchedSnapshot implements KvSnapshot {
  readonly sequence: number;
  readonly version: number;
  readonly timestamp: number;
  readonly #view: KvSnapshot;
  readonly #patch: Patch;

  constructor(view: KvSnapshot, patch: Patch) {
    this.sequence = view.sequence;
    this.timestamp = view.timestamp;
    this.version = Math.max(view.version, patch.highestVersion);
    this.#view = view;
    this.#patch = patch;
  }

  get size(): number {
    return this.#view.size + this.#growth();
  }

  getEntry(key: BytesLike): Entry | undefined {
    // The view also checks that the snapshot is open.
    const entry = this.#view.getEntry(key);
    return this.#isPatched(key) ? this.#patch.entry(keyBytes(key), this.timestamp) : entry;
  }

  get(key: BytesLike): Uint8Array | undefined {
    return this.getEntry(key)?.value;
  }

  getString(key: BytesLike): string | undefined {
    const value = this.get(key);
    return value && decodeText(value);
  }

  getInto(key: BytesLike, target: Uint8Array, offset = 0): number | undefined {
    if (!this.#isPatched(key)) return this.#view.getInto(key, target, offset);
    const value = this.get(key);
    if (value !== undefined && offset + value.length <= target.length) target.set(value, offset);
    return value?.length;
  }

  has(key: BytesLike): boolean {
    return this.#isPatched(key) ? this.getEntry(key) !== undefined : this.#view.has(key);
  }

  getMany(keys: Iterable<BytesLike>): (Uint8Array | undefined)[] {
    return allKeyBytes(keys).map((key) => this.get(key));
  }

  getPrefix(prefix: BytesLike): [key: Uint8Array, value: Uint8Array][] {
    return this.entries({ prefix }).toArray();
  }

  entries(range?: RangeOptions): RangeReader<[key: Uint8Array, value: Uint8Array]> {
    const stored = this.#view.entries({ ...range, limit: undefined });
    return this.#merged(
      stored,
      range,
      ([key]) => key,
      (key, { value }) => [key, value],
    );
  }

  keys(range?: RangeOptions): RangeReader<Uint8Array> {
    const stored = this.#view.keys({ ...range, limit: undefined });
    return this.#merged(
      stored,
      range,
      (key) => key,
      (key) => key,
    );
  }

  values(range?: RangeOptions): RangeReader<Uint8Array> {
    return mappedReader(this.entries(range), ([, value]) => value);
  }

  versions(range?: RangeOptions): RangeReader<[key: Uint8Array, version: number]> {
    const stored = this.#view.versions({ ...range, limit: undefined });
    return this.#merged(
      stored,
      range,
      ([key]) => key,
      (key, { version }) => [key, version],
    );
  }

  count(range?: RangeOptions): number {
    const count = this.#view.count({ ...range, limit: undefined }) + this.#growth(range);
    return Math.min(count, range?.limit ?? count);
  }

  [Symbol.dispose](): void {
    this.#view[Symbol.dispose]();
  }

  #isPatched(key: BytesLike): boolean {
    return this.#patch.has(keyBytes(key));
  }

  /** By how many keys the patch changes the count of a range. */
  #growth(range?: RangeOptions): number {
    const keys = this.#patch.keys(range);
    return keys.reduce((sum, key) => sum + Number(this.has(key)) - Number(this.#view.has(key)), 0);
  }

  #merged<Item>(
    stored: Iterable<Item>,
    range: RangeOptions | undefined,
    keyOf: (item: Item) => Uint8Array,
    toItem: (key: Uint8Array, entry: Entry) => NoInfer<Item>,
  ): RangeReader<Item> {
    const patch = this.#patch;
    const kept = {
      *[Symbol.iterator](): Generator<Item, void, undefined> {
        for (const item of stored) if (!patch.has(keyOf(item))) yield item;
      },
    };
    const added = patch.entries(range, this.timestamp).map(([key, entry]) => toItem(key, entry));
    return new MergedReader([kept, added], keyOf, range);
  }
}
