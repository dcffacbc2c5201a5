/** Reads from a store or a transaction. None returns a promise if its answer is at hand. */
import type { Awaitable, KvStore, TransactionEntry } from '@htkv/store';
import {
  all,
  backendOf,
  finishBeforeClose,
  isUnreadableKey,
  type TransactionHooks,
} from '@htkv/store/internal';

type ReadEntry = TransactionEntry | undefined;

/** A store, a transaction or a local store. */
export type VersionedReader =
  | { readEntry(key: Uint8Array): Awaitable<ReadEntry> }
  | { readonly readEntry?: TransactionHooks['readEntry']; getEntry(key: Uint8Array): Awaitable<ReadEntry> };

/** The reader may keep `key` and the value, so the caller must change neither. */
export function readEntry(
  reader: VersionedReader,
  key: Uint8Array,
  isSteady?: boolean,
): Awaitable<ReadEntry> {
  return reader.readEntry === undefined ? (reader as KvStore).getEntry(key) : reader.readEntry(key, isSteady);
}

/** The reads begin together, so that a client sends one request. */
export function readAll(reader: VersionedReader, keys: readonly Uint8Array[]): Awaitable<ReadEntry[]> {
  return all(keys.map((key) => readEntry(reader, key)));
}

/** Lets a read of several steps end before a local store is closed. A server may never respond. */
export function readBeforeClose<Result>(store: KvStore, read: Awaitable<Result>): Awaitable<Result> {
  return read instanceof Promise && backendOf(store).isLocal ? finishBeforeClose(store, read) : read;
}

/** For a damaged key, it has what `onDamage` returns. */
export function readPastDamage<Other>(
  reader: VersionedReader,
  keys: readonly Uint8Array[],
  onDamage: (damage: Error) => Other,
): Awaitable<(ReadEntry | Other)[]> {
  return all(keys.map((key) => readOnePastDamage(reader, key, onDamage)));
}

export function readOnePastDamage<Other>(
  reader: VersionedReader,
  key: Uint8Array,
  onDamage: (damage: Error) => Other,
): Awaitable<ReadEntry | Other> {
  try {
    const entry = readEntry(reader, key);
    return entry instanceof Promise ? entry.catch((error) => onDamage(damageIn(error))) : entry;
  } catch (error) {
    return onDamage(damageIn(error));
  }
}

/** Rethrows any other error. */
function damageIn(error: unknown): Error {
  if (isUnreadableKey(error)) return error;
  throw error;
}
