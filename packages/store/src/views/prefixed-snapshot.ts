/** A snapshot of an engine, as the snapshot of a prefixed view of it. */
import type { Entry } from '@htkv/state';

import { keyBytes, type BytesLike } from '../input/key-bytes.ts';
import { allKeyBytes } from '../input/many-input.ts';
import type { RangeOptions } from '../input/range.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import type { RangeReader } from '../read/ranges.ts';
import { strippedKeys, strippedReader, type KeyPrefix } from './key-prefix.ts';

export class PrefixedSnapshot implements KvSnapshot {
  readonly sequence: number;
  readonly version: number;
  readonly timestamp: number;
  readonly #view: KvSnapshot;
  readonly #keys: KeyPrefix;

  constructor(view: KvSnapshot, keys: KeyPrefix) {
    this.sequence = view.sequence;
    this.version = view.version;
    this.timestamp = view.timestamp;
    this.#view = view;
    this.#keys = keys;
  }

  /** O(keys). */
  get size(): number {
    return this.count();
  }

  get(key: BytesLike): Uint8Array | undefined {
    return this.#view.get(this.#keys.add(key));
  }

  getString(key: BytesLike): string | undefined {
    return this.#view.getString(this.#keys.add(key));
  }

  getInto(key: BytesLike, target: Uint8Array, offset?: number): number | undefined {
    return this.#view.getInto(this.#keys.add(key), target, offset);
  }

  getMany(keys: Iterable<BytesLike>): (Uint8Array | undefined)[] {
    return this.#view.getMany(allKeyBytes(keys).map((key) => this.#keys.add(key)));
  }

  has(key: BytesLike): boolean {
    return this.#view.has(this.#keys.add(key));
  }

  getEntry(key: BytesLike): Entry | undefined {
    return this.#view.getEntry(this.#keys.add(key));
  }

  getPrefix(prefix: BytesLike): [key: Uint8Array, value: Uint8Array][] {
    return this.entries({ prefix: keyBytes(prefix, 'prefix') }).toArray();
  }

  entries(range?: RangeOptions): RangeReader<[key: Uint8Array, value: Uint8Array]> {
    return strippedReader(this.#view.entries(this.#keys.range(range)), this.#keys);
  }

  keys(range?: RangeOptions): RangeReader<Uint8Array> {
    return strippedKeys(this.#view.keys(this.#keys.range(range)), this.#keys);
  }

  values(range?: RangeOptions): RangeReader<Uint8Array> {
    return this.#view.values(this.#keys.range(range));
  }

  versions(range?: RangeOptions): RangeReader<[key: Uint8Array, version: number]> {
    return strippedReader(this.#view.versions(this.#keys.range(range)), this.#keys);
  }

  count(range?: RangeOptions): number {
    return this.#view.count(this.#keys.range(range));
  }

  [Symbol.dispose](): void {
    this.#view[Symbol.dispose]();
  }
}
