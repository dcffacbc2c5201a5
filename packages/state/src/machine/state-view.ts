/**
 * A read-only view of a state, which snapshots return and from which replicas are initialized.
 *
 * Reads take the time as an argument, because a state has no clock. By default it is the time at which the view was
 * taken, or `BEFORE_EVERY_EXPIRY` for a view that has no such time, such as a live state in memory. Returned bytes
 * are copies that the caller owns.
 */

import type { Entry, Tombstone } from '../command/entry.ts';

/** A record with its key; the receiver owns both. */
export type SnapshotRecord = readonly [key: Uint8Array, record: Entry | Tombstone];

export interface StateView {
  /** Number of keys that have an entry. Expired ones count until they are replaced or swept. */
  readonly size: number;
  /** The highest version of any record that was ever written; 0 before the first. */
  latestVersion(): number;
  /**
   * The value of `key`, or `undefined` if the key is absent at `now`. `key` is borrowed for the call. Throws
   * `STORAGE_VALUE_OUTSIDE` if the value is offloaded; {@link getEntry} then returns its tier pointer.
   */
  get(key: Uint8Array, now?: number): Uint8Array | undefined;
  /** Whether `key` is present at `now`. `key` is borrowed for the call. */
  has(key: Uint8Array, now?: number): boolean;
  /** The entry of `key`, or `undefined` if the key is absent at `now`. `key` is borrowed for the call. */
  getEntry(key: Uint8Array, now?: number): Entry | undefined;
  /**
   * All entries that are present at `now`, in key order. Later writes do not show. To initialize a replica,
   * read them at `BEFORE_EVERY_EXPIRY`, because an expired entry's version still counts.
   */
  entries(now?: number): Iterable<[key: Uint8Array, entry: Entry]>;
  /**
   * All tombstones that are still kept, in key order. A replica that is initialized without them would accept
   * writes that the original ignores. Later writes do not show.
   */
  tombstones(): Iterable<[key: Uint8Array, tombstone: Tombstone]>;
  /**
   * The records of all system keys, in key order; the other methods never show them. A view without this
   * method has none.
   */
  systemRecords?(): Iterable<SnapshotRecord>;
  /** Whether there may be entries with offloaded values. A view without this method has none. */
  hasValuesOutside?(): boolean;
}
