/**
 * Determines which records are the newest of their keys when the hash table alone cannot, because it has evicted
 * keys. This lets the ordered index follow the log of a store with `indexMemoryBudget`.
 *
 * No key is put back into the table. A record costs one read in its segment's footer, and keys are compared only if a
 * later record has the same hash. The caller holds the writer lock.
 */
import { equalBytes } from '@htkv/base/internal';

import { isDamage } from '../../base/failure.ts';
import type { HashIndex } from '../hash/hash-index.ts';
import type { LogReader } from '../reader/log-reader.ts';
import type { ColdKeys } from './cold-keys.ts';

interface KeyedRecord {
  readonly key: Uint8Array;
  readonly hash: number;
  readonly isDelete: boolean;
}

export class EvictedRecords {
  readonly cold: ColdKeys;
  readonly #table: HashIndex;
  readonly #reader: LogReader;

  /** `reader` is the one of `cold`. */
  constructor(cold: ColdKeys, table: HashIndex, reader: LogReader) {
    this.cold = cold;
    this.#table = table;
    this.#reader = reader;
  }

  /** {@link HashIndex.holdAll} that includes evicted keys. Throws `STORAGE_CORRUPT` and `STORAGE_IO`. */
  holdAll(hashes: Int32Array, addresses: Int32Array, places: Int32Array, count: number): void {
    for (let index = 0; index < count; index += 1)
      if (this.isNewest(hashes[index]!, addresses[index]! >>> 0) !== true) places[index] = -1;
  }

  /** Undefined if neither the table nor a footer has `address` for that hash. */
  isNewest(hash: number, address: number): boolean | undefined {
    if (this.#table.holds(hash, address)) return true;
    const later = this.cold.candidatesAfter(hash, address);
    if (later === undefined) return undefined;
    const matches = (other: number): boolean => replaces(this.#read(other), this.#read(address), hash);
    return this.#table.find(hash, { matches }) === 0 && !later.some(matches);
  }

  /** Undefined for a damaged record. */
  #read(address: number): KeyedRecord | undefined {
    const reader = this.#reader;
    try {
      reader.open(address);
      return { key: reader.copyKey(), hash: reader.keyHash | 0, isDelete: reader.isDelete };
    } catch (error) {
      if (isDamage(error)) return undefined;
      throw error;
    }
  }
}

/** A damaged later record leaves the key in the ordered index, so that a range fails there instead of omitting it. */
function replaces(later: KeyedRecord | undefined, earlier: KeyedRecord | undefined, hash: number): boolean {
  if (later === undefined) return earlier?.isDelete === true;
  return later.hash === hash && (earlier === undefined || equalBytes(later.key, earlier.key));
}
