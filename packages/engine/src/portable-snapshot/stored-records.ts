/**
 * All records of a store in key order, tombstones included. Keys are collected a few hundred at a time, so
 * neither memory nor the time under the writer lock depends on their number. A store without an ordered index
 * returns all its keys at once; values are read one by one there too.
 */
import { compareBytes, errorCode, type SnapshotRecord } from '@htkv/state';
import { isExpired } from '@htkv/state/internal';
import {
  isDamage,
  type KeyCount,
  type LogStore,
  type StoredEntry,
  type StoredHead,
} from '@htkv/storage/internal';

import { localEntryOf } from '../base/entry-of.ts';
import { withSkipHint } from './skipped-keys.ts';

/** One key space of a store at one moment. */
export interface StoredKeys extends Pick<LogStore, 'allKeys' | 'collectKeys'> {
  readonly read: (key: Uint8Array) => StoredEntry | undefined;
  readonly head: (key: Uint8Array) => StoredHead | undefined;
  /** Whether the newest record is a tombstone, damaged or not; undefined if its header is lost. */
  readonly isDeleted: (key: Uint8Array) => boolean | undefined;
  /** What the hash index had at `takenAt`. */
  readonly expected: KeyCount;
  readonly takenAt: number;
  /** Counts the entries that have been read. */
  readonly progress?: { done: number } | undefined;
}

/** Keys that are collected under one hold of the writer lock. */
const KEYS_PER_STEP = 256;

/**
 * Returns how many keys of the hash index it has not come to. `skip` gets the keys that cannot be read. Throws what
 * reading throws, and `STORAGE_BUSY`.
 */
export function* storedRecords(
  store: StoredKeys,
  skip: ((key: Uint8Array) => void) | undefined,
): Generator<SnapshotRecord, number, undefined> {
  const { progress } = store;
  let { stored, live } = store.expected;
  for (const key of keysInOrder(store)) {
    let entry: StoredEntry | undefined;
    try {
      entry = readOrExpire(store, key);
    } catch (error) {
      if (!isDamage(error)) throw error;
      if (skip === undefined) throw withSkipHint(error);
      skip(key);
      // A damaged tombstone must not make up for a missing entry.
      if (store.isDeleted(key) ?? isDeletedInOrder(store, key)) continue;
      stored -= 1;
      live -= 1;
    }
    // The key is skipped, or not in the state that `read` shows.
    if (entry === undefined) continue;
    const { deleted, version, timestamp } = entry;
    if (!deleted) stored -= 1;
    if (!deleted && progress !== undefined) progress.done += 1;
    if (!deleted && !isExpired(entry, store.takenAt)) live -= 1;
    yield [key, deleted ? { deleted, version, timestamp } : localEntryOf(entry, entry.value)];
  }
  // Either can be too high: expired entries are swept meanwhile, and those in a damaged page count as live.
  return Math.max(0, Math.min(stored, live));
}

/** An entry that has expired needs no value: if that is damaged, a tombstone keeps its version, as after the sweep. */
function readOrExpire(store: StoredKeys, key: Uint8Array): StoredEntry | undefined {
  try {
    return store.read(key);
  } catch (error) {
    const header = isDamage(error) ? store.head(key) : undefined;
    if (header === undefined || !isExpired(header, store.takenAt)) throw error;
    return { ...header, deleted: true, timestamp: header.expiresAt!, value: new Uint8Array(), valueBytes: 0 };
  }
}

function isDeletedInOrder(store: StoredKeys, key: Uint8Array): boolean {
  const range = { lower: key, lowerInclusive: true, upper: key, upperInclusive: true };
  return ifOrdered(() => store.collectKeys(range, false, 1, Number.POSITIVE_INFINITY))?.length === 0;
}

/** Undefined if the store has no ordered index, or no memory for it. */
export function ifOrdered<Result>(use: () => Result): Result | undefined {
  try {
    return use();
  } catch (error) {
    if (['STORAGE_NOT_ORDERED', 'STORAGE_ORDER_FULL'].includes(errorCode(error) ?? '')) return undefined;
    throw error;
  }
}

type KeyLists = Pick<LogStore, 'allKeys' | 'collectKeys'>;

/** Deleted keys too. */
export function* keysInOrder(store: KeyLists): Generator<Uint8Array, void, undefined> {
  let last: Uint8Array | undefined;
  for (;;) {
    const keys = keysAfter(store, last);
    yield* keys;
    if (keys.length !== KEYS_PER_STEP) return;
    last = keys.at(-1)!;
  }
}

/** The next group of keys, or all that are left. */
function keysAfter(store: KeyLists, last: Uint8Array | undefined): readonly Uint8Array[] {
  const range = { lower: last, lowerInclusive: false, upper: undefined, upperInclusive: false };
  const group = ifOrdered(() => store.collectKeys(range, false, KEYS_PER_STEP));
  if (group !== undefined) return group;
  const keys = store.allKeys().sort(compareBytes);
  return last === undefined ? keys : keys.filter((key) => compareBytes(key, last) > 0);
}
