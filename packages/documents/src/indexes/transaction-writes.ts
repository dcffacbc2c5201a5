/** Writes of documents, as bytes, that keep the indexes in a transaction of the store below the view. */
import { copyBytes, equalBytes } from '@htkv/state';
import {
  checkKnownOptions,
  keyBytes,
  valueBytes,
  type Awaitable,
  type BytesLike,
  type StoreTransaction,
  type TransactionPutOptions,
} from '@htkv/store';
import { partOf, tooManyConflicts, whenReady } from '@htkv/store/internal';

import { entryChanges, readReplaced } from './entry-changes.ts';
import type { Index, KnownCatalog } from './layout.ts';
import { OpenLoop } from './open-loops.ts';
import type { IndexRegistry } from './registry.ts';

export type Expiry = Omit<TransactionPutOptions, 'system'>;

/** Without `value` it is a delete. */
export interface DocumentWrite {
  readonly key: Uint8Array;
  readonly value: Uint8Array | undefined;
  readonly expiry: Expiry;
}

const REGISTRATIONS_MAX = 100;

/** The last write of each transaction whose reads take time. */
const pending = new WeakMap<StoreTransaction, Promise<unknown>>();

/** Catalogs that are newer than the one that a transaction has read. If it writes, it conflicts and runs again. */
const newerCatalogs = new WeakMap<StoreTransaction, Map<IndexRegistry, KnownCatalog>>();

/** With copies of what it is given. Throws a `TypeError` or `RangeError`. */
export function documentWrite(key: BytesLike, value?: BytesLike, options: Expiry = {}): DocumentWrite {
  return {
    key: copyBytes(keyBytes(key)),
    value: value === undefined ? undefined : copyBytes(valueBytes(value)),
    expiry: checkExpiry(options),
  };
}

export function checkExpiry(options: Expiry | undefined): Expiry {
  checkKnownOptions(options ?? {}, ['expiresAt', 'ttl'], 'options');
  return { expiresAt: options?.expiresAt, ttl: options?.ttl };
}

/** Runs the writes of a transaction one after the other, so that each sees those before, and makes it wait for them. */
export function inTurn<Result>(whole: StoreTransaction, write: () => Awaitable<Result>): Awaitable<Result> {
  const earlier = pending.get(whole);
  const written = earlier === undefined ? write() : earlier.then(write, write);
  if (!(written instanceof Promise)) return written;
  pending.set(whole, written);
  return partOf(whole, written);
}

/** Call it {@link inTurn}. One that fails has written nothing. */
export function writeInTransaction(
  registry: IndexRegistry,
  whole: StoreTransaction,
  { key, value, expiry }: DocumentWrite,
): Awaitable<void> {
  const { layout } = registry;
  const documentKey = layout.documentKey(key);
  // A `ttl` ends at a time that only the transaction knows, and that differs from any stored one.
  const after = value && { value, expiresAt: expiry.ttl === undefined ? expiry.expiresAt : -1 };
  return whenReady(readReplaced(layout, whole, [documentKey]), ([catalog, before]) => {
    const known = newerCatalog(registry, whole) ?? layout.read(catalog?.value);
    const changes = whenReady(registry.indexesToKeep(known) ?? registered(registry, whole), (indexes) =>
      entryChanges(layout, whole, indexes, [{ key, before, after }]),
    );
    return whenReady(changes, (entries) => {
      if (value === undefined) whole.delete(documentKey);
      else whole.put(documentKey, value, expiry);
      for (const entry of entries) {
        if (entry.type === 'delete') whole.delete(entry.key);
        else
          whole.put(
            entry.key,
            entry.value,
            equalBytes(entry.value, key) ? expiry : { expiresAt: entry.expiresAt },
          );
      }
      if (OpenLoop.areAnyOver(layout))
        OpenLoop.noteChanges([{ key: documentKey, value }, ...entries], layout, whole);
    });
  });
}

export function newerCatalog(registry: IndexRegistry, whole: StoreTransaction): KnownCatalog | undefined {
  return newerCatalogs.get(whole)?.get(registry);
}

export function useNewerCatalog(registry: IndexRegistry, whole: StoreTransaction, known: KnownCatalog): void {
  newerCatalogs.set(whole, new Map(newerCatalogs.get(whole)).set(registry, known));
}

async function registered(registry: IndexRegistry, whole: StoreTransaction): Promise<readonly Index[]> {
  for (let count = 0; count < REGISTRATIONS_MAX; count += 1) {
    const known = await registry.register('write');
    const indexes = registry.indexesToKeep(known);
    if (indexes === undefined) continue;
    useNewerCatalog(registry, whole, known);
    return indexes;
  }
  throw tooManyConflicts(REGISTRATIONS_MAX);
}
