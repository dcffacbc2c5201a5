/** Decides which entries of indexes a change of documents writes and deletes. The caller makes all that it reads a condition. */
import { CodedError, equalBytes, keyText } from '@htkv/state';
import type { Awaitable, TransactionEntry } from '@htkv/store';
import { catchDamage, whenReady } from '@htkv/store/internal';

import type { Collection, EntryReader, Index } from './collection.ts';

type Stored = Pick<TransactionEntry, 'value' | 'expiresAt'>;

/** The net change of one document; `undefined` for an absent one, and for a damaged one before. */
export interface DocumentChange {
  readonly key: Uint8Array;
  readonly before: Stored | undefined;
  readonly after: Stored | undefined;
}

export type EntryChange =
  | {
      readonly type: 'set';
      readonly key: Uint8Array;
      readonly value: Uint8Array;
      readonly expiresAt: number | undefined;
    }
  | { readonly type: 'delete'; readonly key: Uint8Array };

/** An entry of a unique index that a document gives up, or takes. */
interface UniqueEntry {
  readonly index: Index;
  readonly change: EntryChange;
  readonly documentKey: Uint8Array;
}

/** Several entries at once; no promise if the reader returns none. */
export function readAll(
  reader: EntryReader,
  keys: readonly Uint8Array[],
): Awaitable<(TransactionEntry | undefined)[]> {
  const entries = keys.map((key) => reader.getEntry(key));
  return entries.some((entry) => entry instanceof Promise)
    ? Promise.all(entries.map(async (entry) => entry))
    : (entries as never);
}

/**
 * The catalog, and the documents that a write replaces. A damaged one counts as absent: its entries are unknown and stay,
 * but match no document.
 */
export function readReplaced(
  { catalogKey }: Collection,
  reader: EntryReader,
  keys: readonly Uint8Array[],
): Awaitable<(TransactionEntry | undefined)[]> {
  const getEntry: EntryReader['getEntry'] = (key) =>
    key === catalogKey
      ? reader.getEntry(key)
      : catchDamage(
          () => reader.getEntry(key),
          () => undefined,
        );
  return readAll({ getEntry }, [catalogKey, ...keys]);
}

/** Deletes come first. Throws, or rejects with, `DOCUMENTS_NOT_UNIQUE` and what the functions of the indexes throw. */
export function entryChanges(
  collection: Collection,
  reader: EntryReader,
  indexes: readonly Index[],
  documents: readonly DocumentChange[],
): Awaitable<EntryChange[]> {
  const changes: EntryChange[] = [];
  const unique: UniqueEntry[] = [];
  for (const { key, before, after } of indexes.length === 0 ? [] : documents) {
    const oldKeysIn = storedEntryKeys(collection, before, key);
    const document = after && collection.decode(after.value, key);
    for (const index of indexes) {
      const add = (change: EntryChange): unknown =>
        index.unique ? unique.push({ index, change, documentKey: key }) : changes.push(change);
      const oldKeys = oldKeysIn(index);
      const newKeys = after === undefined ? [] : collection.entryKeys(index, document, key);
      for (const old of oldKeys) if (!includes(newKeys, old)) add({ type: 'delete', key: old });
      // While an index is built, the entries of the old document may be missing.
      const kept = index.isComplete && before?.expiresAt === after?.expiresAt ? oldKeys : [];
      for (const each of newKeys)
        if (!includes(kept, each)) add({ type: 'set', key: each, value: key, expiresAt: after!.expiresAt });
    }
  }
  if (unique.length === 0) return changes;
  return whenReady(uniqueChanges(collection, reader, unique, documents), (checked) => [
    ...changes,
    ...checked,
  ]);
}

/** An entry may belong to another document: while the index is built, and after writes that did not keep it. */
function uniqueChanges(
  collection: Collection,
  reader: EntryReader,
  entries: readonly UniqueEntry[],
  changed: readonly DocumentChange[],
): Awaitable<EntryChange[]> {
  const keys = entries.map(({ change }) => change.key);
  return whenReady(readAll(reader, keys), (stored) => {
    const owners = new Map(keys.map((key, at) => [keyText(key), stored[at]?.value]));
    const changes: EntryChange[] = [];
    for (const { change, documentKey } of entries) {
      const owner = owners.get(keyText(change.key));
      if (change.type !== 'delete' || owner === undefined || !equalBytes(owner, documentKey)) continue;
      owners.delete(keyText(change.key));
      changes.push(change);
    }
    const contested: UniqueEntry[] = [];
    const taken = new Set<string>();
    for (const { index, change, documentKey } of entries) {
      if (change.type !== 'set') continue;
      const name = keyText(change.key);
      const owner = owners.get(name);
      if (owner !== undefined && !equalBytes(owner, documentKey)) {
        if (taken.has(name)) throw notUnique(index, owner);
        // The owner may be damaged, and replaced by this commit.
        if (!changed.some(({ key, before }) => before === undefined && equalBytes(key, owner)))
          contested.push({ index, change, documentKey: owner });
      }
      taken.add(name);
      owners.set(name, documentKey);
      changes.push(change);
    }
    const documentKeys = contested.map(({ documentKey }) => collection.documentKey(documentKey));
    return whenReady(readAll(reader, documentKeys), (documents) => {
      contested.forEach(({ index, change, documentKey }, at) => {
        if (includes(storedEntryKeys(collection, documents[at], documentKey)(index), change.key))
          throw notUnique(index, documentKey);
      });
      return changes;
    });
  });
}

/** A stored document that cannot be decoded or indexed has no entries, so that it can be replaced and deleted. */
function storedEntryKeys(
  collection: Collection,
  stored: Stored | undefined,
  key: Uint8Array,
): (index: Index) => Uint8Array[] {
  let document: unknown;
  return (index) => {
    try {
      return stored === undefined
        ? []
        : collection.entryKeys(index, (document ??= collection.decode(stored.value, key)), key);
    } catch {
      return [];
    }
  };
}

export function includes(keys: readonly Uint8Array[], key: Uint8Array): boolean {
  return keys.some((each) => equalBytes(each, key));
}

/** `key` is not enumerable, so that a logged error does not show it. */
function notUnique({ name }: Index, key: Uint8Array): Error {
  const error = new CodedError(
    'DOCUMENTS_NOT_UNIQUE',
    `another document has the same terms in the index ${JSON.stringify(name)}`,
  );
  return Object.defineProperties(error, { index: { value: name, enumerable: true }, key: { value: key } });
}
