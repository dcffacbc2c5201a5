/** Reads of several keys, all begun at once, so that a client sends one request. No promise if the store returns none. */
import type { Awaitable, TransactionEntry } from '@htkv/store';
import { catchDamage } from '@htkv/store/internal';

type ReadEntry = TransactionEntry | undefined;

/** A store, or a transaction of it. */
export interface VersionedReader {
  getEntry(key: Uint8Array): Awaitable<ReadEntry>;
}

export function readAll(reader: VersionedReader, keys: readonly Uint8Array[]): Awaitable<ReadEntry[]> {
  return all(keys.map((key) => reader.getEntry(key)));
}

/** For a damaged key, it has what `onDamage` returns. */
export function readPastDamage<Other>(
  reader: VersionedReader,
  keys: readonly Uint8Array[],
  onDamage: (damage: Error, key: Uint8Array) => Other,
): Awaitable<(ReadEntry | Other)[]> {
  const readOne = (key: Uint8Array): Awaitable<ReadEntry | Other> =>
    catchDamage(
      () => reader.getEntry(key),
      (damage) => onDamage(damage, key),
    );
  return all(keys.map(readOne));
}

function all<Item>(items: Awaitable<Item>[]): Awaitable<Item[]> {
  return items.some((item) => item instanceof Promise)
    ? Promise.all(items.map(async (item) => item))
    : (items as Item[]);
}
