/** A store whose reads return their results at once: an engine, or a part of one. */
import type { Entry } from '@htkv/state';

import type { BytesLike } from '../input/key-bytes.ts';
import type { RangeReader } from '../range/range-reader.ts';
import type { RangeOptions } from '../range/range.ts';
import type { KvReader } from '../read/kv-reader.ts';
import type { KvStore } from './kv-store.ts';

export interface SyncStore extends KvReader, Omit<KvStore, keyof KvReader> {
  system(name: string): SyncStore;
  hasMany(keys: Iterable<BytesLike>): boolean[];
  versions(range?: RangeOptions): RangeReader<[key: Uint8Array, version: number]>;
  fullEntries(range?: RangeOptions): RangeReader<[key: Uint8Array, entry: Entry]>;
}
