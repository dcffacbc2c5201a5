/**
 * Compares an index with its documents, a few at a time and each time in a transaction, so writers can continue. A build, a check,
 * `verify` and `repair` are made of these steps.
 */
import { compareBytes, errorCode } from '@htkv/state';
import { equalBytes, joinBytes } from '@htkv/state/internal';
import {
  prefixed,
  type Awaitable,
  type DurabilityOption,
  type StoreTransaction,
  type TransactionEntry,
} from '@htkv/store';
import { ByKey, mayBeTooLarge, nextAttempt, plainSet, realTime, Slices } from '@htkv/store/internal';

import { ConfirmedEntries } from '../base/confirmed-entries.ts';
import { blame } from '../base/culprits.ts';
import type { LongCall } from '../base/long-call.ts';
import { readOnePastDamage, readPastDamage } from '../base/reads.ts';
import { claimOf, SAFE_KEY_BYTES } from '../catalog/entry-changes.ts';
import type { Index, IndexLayout } from '../catalog/layout.ts';
import { hasSkipped } from './omissions.ts';
import { asDamaged, bytesOf, DamagedDocument, STEP_BYTES, StepReader, type StepEntry } from './step-reads.ts';

/** A difference between an index and the documents. */
export interface IndexFault<Key> {
  /**
   * `missing`: queries do not find the document. `stale`: an entry matches no document. `duplicate`: another document has
   * its unique terms. `unreadable`: it cannot be decoded, or the function throws.
   */
  readonly kind: 'missing' | 'stale' | 'duplicate' | 'unreadable';
  /** The index name. Empty if the fault is in the document itself and affects no particular index. */
  readonly index: string;
  /** The document's key; undefined if that is damaged too. */
  readonly key: Key | undefined;
  /** Set for `duplicate` and `unreadable`, which can be fixed only by changing the document. */
  readonly error?: Error;
}

export interface RawIndexFault extends IndexFault<Uint8Array> {
  /** The entry that is missing or stale. */
  readonly entryKey?: Uint8Array;
}

/** The keys that a step has read, and what it has found. */
export interface InspectionStep {
  /** Undefined after the last step. */
  readonly last: Uint8Array | undefined;
  readonly count: number;
  readonly faults: RawIndexFault[];
}

/**
 * A build does not ask whether an entry is there, unless it has to know its owner. A retry takes the documents that a build has
 * skipped. One that can be read now keeps its mark until the `last retry`, because its earlier entries have to be deleted first.
 */
type Mode = 'verify' | 'repair' | 'build' | 'retry' | 'last retry';

/** With a number of attempts, a transaction waits for no lock, so a write can wait for it inside another. */
const ATTEMPTS = 100;
/** The first steps of long work are slow, because their code has yet to be compiled. So they grow by this many keys. */
const KEYS_ADDED = 8;

/** Runs `step` until it has no conflict, and its commit fits the store. */
export async function runStep<Result>(
  layout: IndexLayout,
  step: (transaction: StoreTransaction) => Promise<Result>,
  options?: DurabilityOption,
): Promise<Result> {
  for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
    const { root, keysPerStep } = layout;
    try {
      return await root.transaction(step, { ...options, attempts: ATTEMPTS });
    } catch (error) {
      if (mayBeTooLarge(error) && keysPerStep > 1) layout.keysPerStep = keysPerStep / 2;
      else if (errorCode(error) !== 'ENGINE_CONFLICT') throw error;
      await realTime.nextTurn();
    }
  }
}

/** All faults of an index. Throws `DOCUMENTS_BUILD_PAUSED`, since a list of what that lacks needs memory too. O(documents + entries). */
export async function inspect(
  layout: IndexLayout,
  name: string,
  mode: 'verify' | 'repair',
  call: LongCall,
): Promise<RawIndexFault[]> {
  if (layout.pauses.has(name)) throw layout.buildPaused(name);
  const reader = new StepReader(layout);
  return [
    ...(await pass(layout, name, mode, inspectDocuments, call, reader)),
    ...(await pass(layout, name, mode, inspectEntries, call, reader)),
  ];
}

/** O(entries). */
export async function deleteStaleEntries(layout: IndexLayout, name: string): Promise<void> {
  await pass(layout, name, 'repair', inspectEntries);
}

/** Indexes the documents that the build has skipped and that a corrected `migrate` or schema can read now. O(skipped documents). */
export async function retrySkipped(layout: IndexLayout, index: Index): Promise<void> {
  const { name } = index;
  if (!(await hasSkipped(layout, index))) return;
  if ((await pass(layout, name, 'retry', inspectDocuments)).length === 0) return;
  // The terms that were reserved or kept for such a document may not be its real ones.
  await deleteStaleEntries(layout, name);
  await pass(layout, name, 'last retry', inspectDocuments);
}

/** Gives the documents that fail to migrate the terms that they had in the previous version of a unique index. O(entries) if there are any. */
export async function inheritTerms(layout: IndexLayout, name: string): Promise<void> {
  await pass(layout, name, 'build', inheritNext);
}

async function inheritNext(
  layout: IndexLayout,
  transaction: StoreTransaction,
  index: Index,
  after: Uint8Array | undefined,
): Promise<InspectionStep> {
  if (index.replaces === undefined || !(await hasSkipped(layout, index)))
    return { last: undefined, count: 0, faults: [] };
  const limit = limitOf(layout, transaction);
  const previous = prefixed(layout.root, layout.entryPrefix(index.replaces));
  const terms = await previous.keys({ gt: after, limit }).toArray();
  const owners = await readPastDamage(previous, terms, () => undefined);
  const skipped = await prefixed(layout.root, layout.skippedPrefix(index.id)).hasMany(
    owners.map((owner) => owner?.value ?? ''),
  );
  let bytes = 0;
  for (const [at, owner] of owners.entries()) {
    if (bytes >= STEP_BYTES) return { last: terms[at - 1], count: at, faults: [] };
    if (owner === undefined || !skipped[at]) continue;
    const entryKey = joinBytes(index.prefix, terms[at]!);
    const stored = await readDocument(layout, transaction, owner.value);
    bytes += bytesOf(stored);
    if (stored === undefined || stored instanceof DamagedDocument) continue;
    if (isDecodable(layout, owner.value, stored) || entryKey.length > SAFE_KEY_BYTES) continue;
    if (!(await transaction.has(entryKey)))
      transaction.put(entryKey, owner.value, { expiresAt: stored.expiresAt });
  }
  return { last: terms.length === limit ? terms.at(-1) : undefined, count: terms.length, faults: [] };
}

async function pass(
  layout: IndexLayout,
  name: string,
  mode: Mode,
  inspectNext: typeof inspectEntries,
  call?: LongCall,
  reader = new StepReader(layout),
): Promise<RawIndexFault[]> {
  const faults: RawIndexFault[] = [];
  const confirmed = new ConfirmedEntries();
  let after: Uint8Array | undefined;
  const next = async (transaction: StoreTransaction): Promise<InspectionStep> => {
    const index = layout.index(layout.read(await transaction.get(layout.catalogKey)), name);
    return inspectNext(layout, transaction, index, after, mode, reader, confirmed);
  };
  const slices = Slices.ofLongWork();
  for (;;) {
    const step = await runStep(layout, next);
    for (const fault of step.faults) faults.push(fault);
    call?.advance(step.count);
    after = step.last;
    if (after === undefined) return faults;
    await slices.afterStep();
  }
}

/** Finds the entries that the next documents lack, and unless it only verifies, writes them. */
export async function inspectDocuments(
  layout: IndexLayout,
  transaction: StoreTransaction,
  index: Index,
  after: Uint8Array | undefined,
  mode: Mode,
  reader: StepReader,
): Promise<InspectionStep> {
  const isRetry = mode === 'retry' || mode === 'last retry';
  const limit = limitOf(layout, transaction);
  const skippedPrefix = layout.skippedPrefix(index.id);
  const source = isRetry ? prefixed(layout.root, skippedPrefix) : layout.documents;
  // Not a range of the transaction: a document that is added meanwhile is indexed by its writer.
  const listed = await source.keys({ gt: after, limit }).toArray();
  const hasMore = listed.length === limit;
  const offered = hasMore ? listed.slice(0, KEYS_ADDED * (layout.inspections += 1)) : listed;
  // The first step would share its turn with the opening of the collection.
  if (hasMore && layout.inspections === 1) await Slices.ofLongWork().pause();
  const documents = await reader.read(transaction, offered);
  let keys = offered.slice(0, documents.length);
  const faults: RawIndexFault[] = [];
  const report = (kind: RawIndexFault['kind'], key: Uint8Array, error?: Error): void => {
    faults.push({ kind, index: index.name, key, ...(error && { error }) });
  };
  const skipped = new Set<Uint8Array>();
  /** Returns the document's drafts if it has failed to migrate, and so must not stop the build. */
  const skip = (key: Uint8Array, { value, expiresAt }: TransactionEntry): unknown[] | undefined => {
    const drafts = mode === 'verify' ? undefined : layout.codec.draftsOf?.(value);
    if (drafts === undefined || skipped.has(key)) return drafts;
    skipped.add(key);
    if (!isRetry) transaction.put(joinBytes(skippedPrefix, key), '', { expiresAt });
    layout.wholeIndexes.delete(index);
    return drafts;
  };
  const wanted: ReturnType<typeof plainSet>[] = [];
  for (const [at, key] of keys.entries()) {
    const stored = documents[at];
    if (stored instanceof DamagedDocument) report('unreadable', key, blame(stored.error, key) as Error);
    if (stored === undefined || stored instanceof DamagedDocument) continue;
    let isDecoded = false;
    try {
      const document = layout.decodeShared(stored.value, key);
      isDecoded = true;
      // No write has released the terms that were reserved for it.
      if (isRetry && layout.codec.draftsOf?.(stored.value) !== undefined) report('stale', key);
      const own = layout.entryKeysToWrite(index, document, key);
      // Only the store knows how long its keys can be.
      for (const entryKey of own) if (entryKey.length > SAFE_KEY_BYTES) await layout.root.has(entryKey);
      for (const entryKey of own) wanted.push(plainSet(entryKey, key, stored.expiresAt));
    } catch (cause) {
      report('unreadable', key, layout.buildFailed(index, key, cause));
      const drafts = skip(key, stored) ?? [];
      if (isDecoded) continue;
      for (const entryKey of reservedKeys(layout, index, drafts, key))
        wanted.push(plainSet(entryKey, key, stored.expiresAt));
    }
  }
  const entryKeys = mode === 'build' && !index.unique ? [] : wanted.map(({ key }) => key);
  const entries = await readPastDamage(transaction, entryKeys, () => undefined);
  const taken = new ByKey<(typeof wanted)[number]>();
  let ownerBytes = 0;
  for (const [at, entry] of wanted.entries()) {
    const { key: entryKey, value: key, expiresAt } = entry;
    // The transaction also holds the owners of contested terms.
    if (ownerBytes >= STEP_BYTES && key !== wanted[at - 1]!.value) {
      keys = keys.slice(0, keys.indexOf(key));
      break;
    }
    const earlier = taken.find(entryKey);
    const owner = (earlier ?? entries[at])?.value;
    if (owner !== undefined && equalBytes(owner, key)) {
      if (earlier !== undefined || entries[at]!.expiresAt === expiresAt) continue;
    } else if (owner !== undefined && index.unique) {
      const other = await readDocument(layout, transaction, owner);
      ownerBytes += bytesOf(other);
      const claim =
        other instanceof DamagedDocument
          ? { cause: other.error }
          : claimOf(layout, index, entryKey, owner, other);
      if (claim !== undefined) {
        const error = layout.notUnique(index, owner, claim.cause);
        faults.push({ kind: 'duplicate', index: index.name, key, error, entryKey });
        // The terms were unique before the migration.
        if (index.isRepair === true || isRetry) skip(key, documents[keys.indexOf(key)] as TransactionEntry);
        if (isRetry) layout.migratedDuplicates.add(key, entryKey);
        continue;
      }
    }
    taken.set(entry);
    if (mode !== 'build') faults.push({ kind: 'missing', index: index.name, key, entryKey });
    if (mode !== 'verify')
      transaction.put(entryKey, key, expiresAt === undefined ? undefined : { expiresAt });
  }
  for (const key of isRetry ? keys : [])
    if (!skipped.has(key) && (mode === 'last retry' || !faults.some((fault) => fault.key === key)))
      transaction.delete(joinBytes(skippedPrefix, key));
  return {
    last: hasMore || keys.length < listed.length ? keys.at(-1) : undefined,
    count: keys.length,
    faults: faults.filter(({ key }) => keys.includes(key!) && (mode === 'repair' || !skipped.has(key!))),
  };
}

/** The unique terms of a skipped document, as far as they can be computed, so that no other document takes them. */
function reservedKeys(layout: IndexLayout, index: Index, drafts: unknown[], key: Uint8Array): Uint8Array[] {
  for (const draft of index.unique ? drafts : []) {
    try {
      const keys = layout.entryKeys(index, draft, key).filter(({ length }) => length <= SAFE_KEY_BYTES);
      if (keys.length > 0) return keys;
    } catch {
      // The next draft may have the property.
    }
  }
  return [];
}

/** Finds those of the next entries that match no document, and unless it only verifies, deletes them. */
export async function inspectEntries(
  layout: IndexLayout,
  transaction: StoreTransaction,
  index: Index,
  after: Uint8Array | undefined,
  mode: Mode,
  reader: StepReader,
  confirmed: ConfirmedEntries,
): Promise<InspectionStep> {
  const limit = limitOf(layout, transaction);
  const listed = await layout.root.keys({ prefix: index.prefix, gt: after, limit }).toArray();
  const entries = await readPastDamage(transaction, listed, () => ({ value: undefined }));
  const present = listed.flatMap((entryKey, at) => (entries[at] ? { entryKey, key: entries[at].value } : []));
  const open = present.filter(({ entryKey, key }) => key === undefined || !confirmed.has(entryKey, key));
  const documents = await reader.read(
    transaction,
    open.map(({ key = new Uint8Array() }) => key),
  );
  const unread = open[documents.length];
  const count = unread === undefined ? listed.length : listed.indexOf(unread.entryKey);
  const faults: RawIndexFault[] = [];
  let next = 0;
  for (const item of present) {
    if (item === unread) break;
    const { entryKey, key } = item;
    const isOpen = item === open[next];
    const stored = isOpen ? documents[next] : undefined;
    if (isOpen) next += 1;
    if (key !== undefined) {
      if (confirmed.take(entryKey, key) || !isOpen || stored instanceof DamagedDocument) continue;
      const claim = claimOf(layout, index, entryKey, key, stored);
      confirmed.add(claim?.keys?.filter((each) => compareBytes(each, entryKey) > 0) ?? [], key);
      if (claim !== undefined) continue;
    }
    faults.push({ kind: 'stale', index: index.name, key, entryKey });
    if (mode !== 'verify') transaction.delete(entryKey);
  }
  return {
    last: listed.length === limit || unread !== undefined ? listed[count - 1] : undefined,
    count,
    faults,
  };
}

function isDecodable(layout: IndexLayout, key: Uint8Array, { value }: TransactionEntry): boolean {
  try {
    layout.decodeShared(value, key);
    return true;
  } catch {
    return false;
  }
}

function readDocument(
  layout: IndexLayout,
  transaction: StoreTransaction,
  key: Uint8Array,
): Awaitable<StepEntry> {
  return readOnePastDamage(transaction, layout.documentKey(key), asDamaged);
}

/** Fewer keys conflict less with their writers. */
function limitOf({ keysPerStep }: IndexLayout, { attempt }: StoreTransaction): number {
  return Math.ceil(keysPerStep / 2 ** (attempt - 1));
}
