/**
 * A digest of a whole state, to compare replicas: equal states have equal digests, and states that differ by accident
 * have different ones with overwhelming probability. It does not protect against deliberately built collisions.
 *
 * It is 64-bit FNV-1a over all records in key order, entries first, then tombstones. A record is its kind (1
 * entry, 2 tombstone, 3 entry with an offloaded value), version, timestamp, the length of the key and the
 * key; an entry continues with its expiry time, the length of the value and the value, or those of its tier
 * pointer. Kinds, lengths and numbers take eight bytes each, little-endian; a missing expiry time is eight
 * bytes 0xff.
 *
 * Each replica drops tombstones and expired entries at a time of its own. So the digest only covers entries by
 * default, and replicas are compared with the same `now`.
 */

import { Fnv64 } from '../bytes/fnv64.ts';
import type { Entry, Tombstone } from '../command/entry.ts';
import { BEFORE_EVERY_EXPIRY } from '../command/entry.ts';
import type { StateView } from './state-view.ts';

export interface DigestOptions {
  /** Excludes entries that have expired by this time. Default: `BEFORE_EVERY_EXPIRY`, which includes all. */
  readonly now?: number | undefined;
  /** Includes tombstones. Use it only for states that never drop them. Default: `false`. */
  readonly tombstones?: boolean | undefined;
}

const KIND_ENTRY = 1;
const KIND_TOMBSTONE = 2;
const KIND_OFFLOADED = 3;

/** The digest of `view` as 16 hexadecimal digits. O(bytes). */
export function digestState(view: StateView, options: DigestOptions = {}): string {
  const digest = new RecordDigest();
  for (const [key, entry] of view.entries(options.now ?? BEFORE_EVERY_EXPIRY)) digest.addEntry(key, entry);
  if (options.tombstones === true) {
    for (const [key, tombstone] of view.tombstones()) digest.addTombstone(key, tombstone);
  }
  return digest.toHex();
}

/** A digest to which records are added one by one: entries in key order, then tombstones in key order. */
export class RecordDigest {
  readonly #hash: Fnv64 = new Fnv64();

  addEntry(key: Uint8Array, entry: Entry): void {
    this.#addHeader(entry.outside === true ? KIND_OFFLOADED : KIND_ENTRY, key, entry);
    this.#hash.addInteger(entry.expiresAt);
    this.#hash.addInteger(entry.value.length);
    this.#hash.add(entry.value);
  }

  addTombstone(key: Uint8Array, tombstone: Tombstone): void {
    this.#addHeader(KIND_TOMBSTONE, key, tombstone);
  }

  /** The digest so far as 16 hexadecimal digits. */
  toHex(): string {
    return this.#hash.toHex();
  }

  #addHeader(kind: number, key: Uint8Array, record: Entry | Tombstone): void {
    this.#hash.addInteger(kind);
    this.#hash.addInteger(record.version);
    this.#hash.addInteger(record.timestamp);
    this.#hash.addInteger(key.length);
    this.#hash.add(key);
  }
}
