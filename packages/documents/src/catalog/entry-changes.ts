/** Decides which entries of indexes a change of documents writes and deletes. The caller commits only if all that it reads is unchanged. */
import { errorCode, KEY_BYTES_MAX } from '@htkv/state';
import { equalBytes, keyText } from '@htkv/state/internal';
import type { Awaitable, KeyPart, TransactionEntry } from '@htkv/store';
import { ByKey, catchDamage, plainSet, unheld, whenReady } from '@htkv/store/internal';

import { blame } from '../base/culprits.ts';
import {
  readAll,
  readEntry,
  readOnePastDamage,
  readPastDamage,
  type VersionedReader,
} from '../base/reads.ts';
import { copyOf } from '../encodings/structured.ts';
import type { Terms } from './definitions.ts';
import { entryKeyOf, entryKeysOf, type Index, type IndexLayout } from './layout.ts';

type StoredDocument = Pick<TransactionEntry, 'value' | 'expiresAt'>;

/** The net change of one document; `undefined` for an absent one, and for a damaged one before. */
export interface DocumentChange {
  readonly key: Uint8Array;
  readonly before: StoredDocument | undefined;
  readonly after: StoredDocument | undefined;
  /** What `after` decodes to, for the functions of the indexes alone; `undefined` if it has to be decoded. */
  readonly newCopy: unknown;
  /** The same for `before`, from an update that needed no migration. A complete index is trusted to have the entries of this one. */
  readonly oldCopy: unknown;
}

export type EntryChange = ReturnType<typeof plainSet> | { readonly type: 'delete'; readonly key: Uint8Array };

/** An entry of a unique index that a document gives up, or takes. It is no literal for the reason given at `plainSet`. */
class UniqueEntry {
  readonly key: Uint8Array;
  readonly index: Index;
  readonly change: EntryChange;
  readonly documentKey: Uint8Array;

  constructor(index: Index, change: EntryChange, documentKey: Uint8Array) {
    this.key = change.key;
    this.index = index;
    this.change = change;
    this.documentKey = documentKey;
  }
}

/** All that is needed of an old document. */
class OldTerms {
  readonly ofIndexes: readonly (readonly Terms[])[];

  constructor(indexes: readonly Index[], document: unknown) {
    this.ofIndexes = indexes.map((index) => storedTerms(index, document));
  }
}

/** In place of a decoded document. */
const NO_DOCUMENT = Symbol('no document');
const UNREADABLE = Symbol('unreadable');
const NO_TERMS: readonly Terms[] = [];
/** Up to this many keys, comparing each is faster than making a set. */
const FEW_KEYS = 8;
/** A key of this length fits every store, also one that adds a prefix, as a namespace does. */
export const SAFE_KEY_BYTES = 65_000;

/** In place of a document without index entries that is deleted without being read. */
export const UNREAD = { value: new Uint8Array() } as TransactionEntry;

/** The document that a write replaces. A damaged one counts as absent: its entries are unknown and stay, but match no document. */
export function readReplaced(
  reader: VersionedReader,
  key: Uint8Array,
): Awaitable<TransactionEntry | undefined> {
  return readOnePastDamage(reader, key, asAbsent);
}

function asAbsent(): undefined {
  return undefined;
}

/** Deletes come first. Throws, or rejects with, `DOCUMENTS_NOT_UNIQUE` and what the functions of the indexes throw. */
export function entryChanges(
  layout: IndexLayout,
  reader: VersionedReader,
  indexes: readonly Index[],
  documents: readonly DocumentChange[],
): Awaitable<EntryChange[]> {
  if (indexes.length === 0 && !layout.isStrict) return [];
  const olds = oldDocuments(layout, indexes, documents);
  if (!layout.isStrict || indexes.length === 0 || !olds.includes(UNREADABLE))
    return differences(layout, reader, indexes, documents, olds, undefined);
  return searchedDifferences(layout, reader, indexes, documents, olds);
}

/** Separate, because the variables of its closures would otherwise be allocated for every write. */
function searchedDifferences(
  layout: IndexLayout,
  reader: VersionedReader,
  indexes: readonly Index[],
  documents: readonly DocumentChange[],
  olds: readonly unknown[],
): Promise<EntryChange[]> {
  const unreadable = documents.filter((_, at) => olds[at] === UNREADABLE);
  return search(layout, indexes, unreadable).then((found) =>
    differences(layout, reader, indexes, documents, olds, found),
  );
}

/** {@link entryChanges} with a reader that returns no promises. Undefined if it would have to wait all the same. */
export function entryChangesAtOnce(
  layout: IndexLayout,
  reader: VersionedReader,
  indexes: readonly Index[],
  documents: readonly DocumentChange[],
): EntryChange[] | undefined {
  if (layout.gaps.size > 0 && indexes.some(({ isComplete }) => !isComplete)) return undefined;
  const olds = oldDocuments(layout, indexes, documents);
  if (olds.includes(UNREADABLE)) return undefined;
  return differences(layout, reader, indexes, documents, olds, undefined) as EntryChange[];
}

/** `found` has the entries of the old documents that cannot be decoded. */
function differences(
  layout: IndexLayout,
  reader: VersionedReader,
  indexes: readonly Index[],
  documents: readonly DocumentChange[],
  olds: readonly unknown[],
  found: ReadonlyMap<string, Uint8Array[][]> | undefined,
): Awaitable<EntryChange[]> {
  const changes: EntryChange[] = [];
  const unique: UniqueEntry[] = [];
  let at = 0;
  /** The one whose terms are being computed. */
  let current: Index | undefined;
  try {
    for (; at < documents.length; at += 1) {
      const { key, before, after, oldCopy } = documents[at]!;
      const document = indexes.length === 0 ? NO_DOCUMENT : newDocument(layout, documents[at]!);
      const old = olds[at];
      const expiresAt = after?.expiresAt;
      const keepsExpiry = before?.expiresAt === expiresAt;
      for (let indexAt = 0; indexAt < indexes.length; indexAt += 1) {
        const index = (current = indexes[indexAt]!);
        const oldTerms = old instanceof OldTerms ? old.ofIndexes[indexAt]! : storedTerms(index, old);
        const terms = document === NO_DOCUMENT ? NO_TERMS : index.partsOf(document);
        if (index.isPaused || (index.unique && index.difference !== undefined))
          requireNoClaim(layout, index, key, oldTerms, terms);
        const isTrusted = oldCopy !== undefined && index.isComplete;
        if (isTrusted && keepsExpiry && areSameTerms(oldTerms, terms)) continue;
        if (oldTerms.length === 0 && found === undefined) {
          for (const parts of terms) {
            const change = plainSet(entryKeyOf(index, parts, key), key, expiresAt);
            layout.checkLength(index, change.key, key);
            if (index.unique) unique.push(new UniqueEntry(index, change, key));
            else changes.push(change);
          }
          continue;
        }
        const oldKeys = found?.get(keyText(key))?.[indexAt] ?? storedKeys(index, oldTerms, key);
        const newKeys = entryKeysOf(index, terms, key);
        const own = index.unique ? [] : changes;
        // A document from before the index may have terms that no key can hold.
        const bytesMax = index.isComplete ? KEY_BYTES_MAX : SAFE_KEY_BYTES;
        const isNew = memberOf(newKeys);
        for (const each of oldKeys)
          if (each.length <= bytesMax && !isNew(each)) own.push({ type: 'delete', key: each });
        const isOld = memberOf(keepsExpiry ? oldKeys : []);
        for (const each of newKeys) {
          layout.checkLength(index, each, key);
          if (!isOld(each) || !(isTrusted || isKnownToExist(layout, each, key, expiresAt)))
            own.push(plainSet(each, key, expiresAt));
        }
        if (index.unique) for (const change of own) unique.push(new UniqueEntry(index, change, key));
      }
      current = undefined;
    }
  } catch (error) {
    const blamed = blame(error, documents[at]!.key, documents.length > 1);
    throw current === undefined ? blamed : layout.errors.ofIndex(current.name).named(blamed);
  }
  return unique.length === 0 ? changes : withUnique(layout, reader, changes, unique, documents);
}

/** For a unique index that cannot tell whether a term is free. The document in which it differs may be corrected. */
function requireNoClaim(
  layout: IndexLayout,
  index: Index,
  key: Uint8Array,
  oldTerms: readonly Terms[],
  terms: readonly Terms[],
): void {
  const { difference } = index;
  if (entryKeysOf(index, terms, key).every(memberOf(storedKeys(index, oldTerms, key)))) return;
  if (difference === undefined) throw layout.buildPaused(index.name);
  if (equalBytes(key, difference.key)) return;
  // The difference may be gone.
  layout.onChange?.();
  throw layout.changed(index, difference);
}

/** Terms that are equal in another way, such as bytes, are left to the comparison of their keys. */
function areSameTerms(one: readonly Terms[], other: readonly Terms[]): boolean {
  if (one.length !== other.length) return false;
  for (let at = 0; at < one.length; at += 1) {
    const parts = one[at]!;
    const others = other[at]!;
    if (parts.length !== others.length) return false;
    for (let partAt = 0; partAt < parts.length; partAt += 1) {
      const part = parts.at(partAt);
      const same = others.at(partAt);
      if (part !== same && !(part instanceof Date && same instanceof Date && +part === +same)) return false;
    }
  }
  return true;
}

/**
 * The entry of a stored document is missing while the index is built, and after a write that went past it. Where asking
 * takes a request, writing it again is cheaper.
 */
function isKnownToExist(
  layout: IndexLayout,
  entryKey: Uint8Array,
  key: Uint8Array,
  expiresAt: number | undefined,
): boolean {
  const reader = layout.isSynchronous ? layout.root : layout.backend.local();
  if (reader === undefined) return false;
  const entry = catchDamage(
    () => readEntry(reader, entryKey),
    () => undefined,
  ) as TransactionEntry | undefined;
  return entry !== undefined && entry.expiresAt === expiresAt && equalBytes(entry.value, key);
}

/**
 * Adds the changes of unique indexes to `changes`. An entry may belong to another document: while the index is built, and after
 * writes that did not keep it.
 */
function withUnique(
  layout: IndexLayout,
  reader: VersionedReader,
  changes: EntryChange[],
  entries: readonly UniqueEntry[],
  changed: readonly DocumentChange[],
): Awaitable<EntryChange[]> {
  const keys = entries.map(({ key }) => key);
  return whenReady(readAll(reader, keys), (stored) => {
    const contested: UniqueEntry[] = [];
    const taken = new ByKey<UniqueEntry>();
    const released = new ByKey<UniqueEntry>();
    /** Released entries that a migrated duplicate may need. */
    const vacated: UniqueEntry[] = [];
    /** New terms in an index that lacks the terms of some documents. */
    const uncertain: UniqueEntry[] = [];
    for (let at = 0; at < entries.length; at += 1) {
      const entry = entries[at]!;
      const owner = stored[at]?.value;
      if (entry.change.type !== 'delete' || owner === undefined || !equalBytes(owner, entry.documentKey))
        continue;
      released.set(entry);
      if (layout.migratedDuplicates.duplicatesOf(entry.key).length > 0) vacated.push(entry);
      changes.push(entry.change);
    }
    for (let at = 0; at < entries.length; at += 1) {
      const entry = entries[at]!;
      const { index, change, documentKey } = entry;
      if (change.type !== 'set') continue;
      const owner = stored[at] && released.find(change.key) === undefined ? stored[at]!.value : undefined;
      const isOwner = owner !== undefined && equalBytes(owner, documentKey);
      // An owner that only repeats its entry is never to blame. Its rival is refused below.
      const rival = isOwner ? undefined : taken.set(entry)?.documentKey;
      if (rival !== undefined && !equalBytes(rival, documentKey))
        throw blame(layout.notUnique(index, rival), documentKey);
      if (owner !== undefined && !isOwner) contested.push(new UniqueEntry(index, change, owner));
      const duplicates = owner === undefined ? layout.migratedDuplicates.duplicatesOf(change.key) : [];
      if (duplicates.length > 0 && !duplicates.some((key) => equalBytes(key, documentKey)))
        for (const key of duplicates) contested.push(new UniqueEntry(index, change, key));
      const gaps = index.isComplete || isOwner ? undefined : layout.gaps.get(index.id);
      if (gaps !== undefined) {
        for (const key of gaps.duplicatesOf(change.key))
          if (!equalBytes(key, documentKey)) contested.push(new UniqueEntry(index, change, key));
        if (gaps.unreadable.size > 0 && (layout.isStrict || index.isRepair === true)) uncertain.push(entry);
      }
      changes.push(change);
    }
    if (contested.length + uncertain.length + vacated.length === 0) return changes;
    const free = vacated.filter(({ key }) => taken.find(key) === undefined);
    const finish = (): Awaitable<EntryChange[]> =>
      whenReady(handOver(layout, reader, free, changed), (handed) => changes.concat(handed));
    return whenReady(requireStale(layout, reader, contested, changed), () =>
      uncertain.length === 0 ? finish() : requireKnownTerms(layout, uncertain).then(finish),
    );
  });
}

/** Gives each of these entries to the first migrated duplicate that still has its terms. */
function handOver(
  layout: IndexLayout,
  reader: VersionedReader,
  entries: readonly UniqueEntry[],
  changed: readonly DocumentChange[],
): Awaitable<EntryChange[]> {
  const isChanged = memberOf(changed.map(({ key }) => key));
  const candidates = entries.flatMap(({ index, change }) =>
    layout.migratedDuplicates
      .duplicatesOf(change.key)
      .filter((key) => !isChanged(key))
      .map((key) => ({ index, entryKey: change.key, key })),
  );
  const keys = candidates.map(({ key }) => layout.documentKey(key));
  return whenReady(
    readPastDamage(reader, keys, () => undefined),
    (stored) => {
      const handed = new Map<Uint8Array, EntryChange>();
      for (const [at, { index, entryKey, key }] of candidates.entries()) {
        if (handed.has(entryKey) || claimOf(layout, index, entryKey, key, stored[at]) === undefined) continue;
        handed.set(entryKey, plainSet(entryKey, key, stored[at]!.expiresAt));
      }
      return [...handed.values()];
    },
  );
}

/** Rejects with `DOCUMENTS_BUILD_FAILED` while the terms of any document are unknown, unless the entry corrects such a one. */
async function requireKnownTerms(layout: IndexLayout, entries: readonly UniqueEntry[]): Promise<void> {
  for (const { index, documentKey } of entries) {
    const { unreadable } = layout.gaps.get(index.id)!;
    if (unreadable.has(keyText(documentKey)) && (await unknownTerms(layout, index, documentKey))) continue;
    for (const [text, key] of unreadable) {
      const error = await unknownTerms(layout, index, key);
      if (error !== undefined) throw error;
      // Its writer has kept the index.
      unreadable.delete(text);
    }
  }
}

/** Why the terms of a stored document are unknown. A damaged one has none. */
async function unknownTerms(layout: IndexLayout, index: Index, key: Uint8Array): Promise<Error | undefined> {
  const [stored] = await readPastDamage(layout.root, [layout.documentKey(key)], () => undefined);
  try {
    if (stored !== undefined) layout.entryKeysToWrite(index, layout.decodeShared(stored.value, key), key);
    return undefined;
  } catch (cause) {
    return layout.buildFailed(index, key, cause);
  }
}

/** Throws `DOCUMENTS_NOT_UNIQUE` unless the documents that own these entries lack their terms after the commit. */
function requireStale(
  layout: IndexLayout,
  reader: VersionedReader,
  entries: readonly UniqueEntry[],
  changed: readonly DocumentChange[],
): Awaitable<void> {
  const changes = new Map(changed.map((change) => [keyText(change.key), change]));
  const unchanged = entries.filter(({ documentKey }) => !changes.has(keyText(documentKey)));
  const keys = unchanged.map(({ documentKey }) => layout.documentKey(documentKey));
  return whenReady(readAll(reader, keys), (stored) => {
    const owners = new Map(unchanged.map((entry, at) => [entry, stored[at]]));
    for (const entry of entries) {
      const owner = owners.get(entry) ?? changes.get(keyText(entry.documentKey))?.after;
      const claim = claimOf(layout, entry.index, entry.change.key, entry.documentKey, owner);
      if (claim === undefined) continue;
      const writer = entry.change.type === 'set' ? entry.change.value : undefined;
      throw blame(layout.notUnique(entry.index, entry.documentKey, claim.cause), writer);
    }
  });
}

/** Undefined if the document that an entry names is known to lack its terms. One that cannot be read keeps them, and `cause` says why. */
export function claimOf(
  layout: IndexLayout,
  index: Index,
  entryKey: Uint8Array,
  key: Uint8Array,
  owner: StoredDocument | undefined,
): { readonly cause?: unknown; readonly keys?: Uint8Array[] } | undefined {
  if (owner === undefined) return undefined;
  try {
    const keys = layout.entryKeys(index, layout.decodeShared(owner.value, key), key);
    return keys.some((each) => equalBytes(each, entryKey)) ? { keys } : undefined;
  } catch (cause) {
    return { cause };
  }
}

/** Of several, only the terms are kept: a compressed document may be far larger than what was read. */
function oldDocuments(
  layout: IndexLayout,
  indexes: readonly Index[],
  documents: readonly DocumentChange[],
): unknown[] {
  return documents.map((document) => {
    const old = oldDocument(layout, indexes, document);
    return documents.length === 1 || old === NO_DOCUMENT || old === UNREADABLE
      ? old
      : new OldTerms(indexes, old);
  });
}

/**
 * A document that cannot be decoded can be replaced and deleted all the same, but a collection does not replace one of a later
 * release. Without indexes, that is all there is to find out.
 */
function oldDocument(
  layout: IndexLayout,
  indexes: readonly Index[],
  { key, before, after, oldCopy }: DocumentChange,
): unknown {
  if (oldCopy !== undefined) return oldCopy;
  if (before === undefined || !layout.hasCatalog) return NO_DOCUMENT;
  if (indexes.length === 0 && (after === undefined || layout.codec.isCurrent?.(before.value) === true))
    return NO_DOCUMENT;
  try {
    return layout.decodeShared(before.value, key);
  } catch (error) {
    if (after !== undefined && errorCode(error) === 'DOCUMENTS_VERSION_UNKNOWN') throw blame(error, key);
    return UNREADABLE;
  }
}

function newDocument(layout: IndexLayout, { key, after, newCopy }: DocumentChange): unknown {
  if (after === undefined) return NO_DOCUMENT;
  return newCopy === undefined ? layout.decodeShared(after.value, key) : newCopy;
}

/** A copy, because the function runs again before these are used. One that throws has never given the document an entry. */
function storedTerms(index: Index, document: unknown): readonly Terms[] {
  if (document === NO_DOCUMENT || document === UNREADABLE) return NO_TERMS;
  try {
    return index.partsOf(document).map(ownTerms);
  } catch {
    return NO_TERMS;
  }
}

export function ownTerms(terms: Terms): Terms {
  const own = terms.slice();
  // With `[at]`, optimised code would convert each array of numbers to one of objects first.
  for (let at = 0; at < own.length; at += 1)
    if (typeof own.at(at) === 'object') own[at] = copyOf(own[at]) as KeyPart;
  return own;
}

/** Terms that are no tuples have never had an entry either. */
function storedKeys(index: Index, terms: readonly Terms[], key: Uint8Array): Uint8Array[] {
  try {
    return terms.length === 0 ? [] : entryKeysOf(index, terms, key);
  } catch {
    return [];
  }
}

/** The entries of each of these documents in each index, by the text of its key. O(entries). */
async function search(
  { root }: IndexLayout,
  indexes: readonly Index[],
  documents: readonly DocumentChange[],
): Promise<Map<string, Uint8Array[][]>> {
  const found = new Map(documents.map(({ key }) => [keyText(key), indexes.map((): Uint8Array[] => [])]));
  for (const [at, { prefix }] of indexes.entries())
    for await (const [entryKey, key] of unheld(root.entries({ prefix })))
      found.get(keyText(key))?.[at]!.push(entryKey);
  return found;
}

function memberOf(keys: readonly Uint8Array[]): (key: Uint8Array) => boolean {
  if (keys.length <= FEW_KEYS) return (key) => keys.some((each) => equalBytes(each, key));
  const texts = new Set(keys.map((key) => keyText(key)));
  return (key) => texts.has(keyText(key));
}
