/**
 * All records of a store in key order, tombstones included. Keys are collected a few hundred at a time, so
 * neither memory nor the time under the writer lock depends on their number. A store without an ordered index
 * returns all its keys at once; values are read one by one there too.
 */
import { compareBytes, errorCode, type SnapshotRecord } from '@htkv/state';
import type { LogStore, StoredEntry } from '@htkv/storage';

import { heldEntryOf } from '../base/entry-of.ts';

/** Keys that are collected under one hold of the writer lock. */
const KEYS_PER_STEP = 256;

/**
 * `read` returns the record of a key, and so decides which state is shown. Throws what reading throws, and
 * `STORAGE_BUSY`.
 */
export function* storedRecords(
  store: Pick<LogStore, 'allKeys' | 'collectKeys'>,
  read: (key: Uint8Array) => StoredEntry | undefined,
): Generator<SnapshotRecord, void, undefined> {
  for (const key of keysInOrder(store)) {
    const entry = read(key);
    // The key is not in the state that `read` shows.
    if (entry === undefined) continue;
    const { deleted, version, timestamp } = entry;
    yield [key, deleted ? { deleted, version, timestamp } : heldEntryOf(entry, entry.value)];
  }
}

function* keysInOrder(
  store: Pick<LogStore, 'allKeys' | 'collectKeys'>,
): Generator<Uint8Array, void, undefined> {
  let last: Uint8Array | undefined;
  for (;;) {
    const keys = keysAfter(store, last);
    yield* keys;
    if (keys.length !== KEYS_PER_STEP) return;
    last = keys.at(-1)!;
  }
}

/** The next group of keys, or all that are left. */
function keysAfter(
  store: Pick<LogStore, 'allKeys' | 'collectKeys'>,
  last: Uint8Array | undefined,
): readonly Uint8Array[] {
  const range = { lower: last, lowerInclusive: false, upper: undefined, upperInclusive: false };
  try {
    return store.collectKeys(range, false, KEYS_PER_STEP);
  } catch (error) {
    if (!['STORAGE_NOT_ORDERED', 'STORAGE_ORDER_FULL'].includes(errorCode(error) ?? '')) throw error;
  }
  const keys = store.allKeys().sort(compareBytes);
  return last === undefined ? keys : keys.filter((key) => compareBytes(key, last) > 0);
}
