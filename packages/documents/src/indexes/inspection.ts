/**
 * Compares an index with its documents, a few at a time and each time in a transaction, so writers can continue. A build, `verify`
 * and `repair` are made of these steps.
 */
import { equalBytes, errorCode, keyText } from '@htkv/state';
import type { DurabilityOption, StoreTransaction, TransactionEntry } from '@htkv/store';
import { realTime } from '@htkv/store/internal';

import { claimOf, SAFE_KEY_BYTES } from './entry-changes.ts';
import type { Index, IndexLayout } from './layout.ts';
import { readPastDamage } from './reads.ts';

/** A difference between an index and the documents. */
export interface IndexFault<Key> {
  /**
   * `missing`: queries do not find the document. `stale`: an entry matches no document. `duplicate`: another document has
   * its unique terms. `unreadable`: it cannot be decoded, or the function throws.
   */
  readonly kind: 'missing' | 'stale' | 'duplicate' | 'unreadable';
  readonly index: string;
  /** The document's key; undefined if that is damaged too. */
  readonly key: Key | undefined;
  /** Set for the last two kinds, which only a change of the document corrects. */
  readonly error?: Error;
}

export interface RawIndexFault extends IndexFault<Uint8Array> {
  /** The entry that a duplicate lacks. */
  readonly entryKey?: Uint8Array;
}

/** The keys that a step has read, and what it has found. */
export interface InspectionStep {
  /** Undefined after the last step. */
  readonly last: Uint8Array | undefined;
  readonly faults: RawIndexFault[];
}

/** A build does not ask whether an entry is there, unless it has to know its owner. */
type Mode = 'verify' | 'repair' | 'build';

const KEYS_PER_STEP = 128;
/** With a number of attempts, a transaction waits for no lock, so a write can wait for it inside another. */
const ATTEMPTS = 100;

/** Runs `step` until it has no conflict. */
export async function runStep<Result>(
  { root }: IndexLayout,
  step: (transaction: StoreTransaction) => Promise<Result>,
  options?: DurabilityOption,
): Promise<Result> {
  for (;;) {
    try {
      return await root.transaction(step, { ...options, attempts: ATTEMPTS });
    } catch (error) {
      if (errorCode(error) !== 'ENGINE_CONFLICT') throw error;
      await realTime.nextTurn();
    }
  }
}

/** All faults of an index. O(documents + entries). */
export async function inspect(
  layout: IndexLayout,
  name: string,
  mode: 'verify' | 'repair',
): Promise<RawIndexFault[]> {
  return [
    ...(await pass(layout, name, mode, inspectDocuments)),
    ...(await pass(layout, name, mode, inspectEntries)),
  ];
}

/** O(entries). */
export async function deleteStaleEntries(layout: IndexLayout, name: string): Promise<void> {
  await pass(layout, name, 'repair', inspectEntries);
}

async function pass(
  layout: IndexLayout,
  name: string,
  mode: Mode,
  inspectNext: typeof inspectDocuments,
): Promise<RawIndexFault[]> {
  const faults: RawIndexFault[] = [];
  let after: Uint8Array | undefined;
  const next = async (transaction: StoreTransaction): Promise<InspectionStep> => {
    const index = layout.index(layout.read(await transaction.get(layout.catalogKey)), name);
    return inspectNext(layout, transaction, index, after, mode);
  };
  for (;;) {
    const step = await runStep(layout, next);
    for (const fault of step.faults) faults.push(fault);
    after = step.last;
    if (after === undefined) return faults;
    // A store that responds at once would keep the event loop from running.
    await realTime.nextTurn();
  }
}

/** Finds the entries that the next documents lack, and unless it only verifies, writes them. */
export async function inspectDocuments(
  layout: IndexLayout,
  transaction: StoreTransaction,
  index: Index,
  after: Uint8Array | undefined,
  mode: Mode,
): Promise<InspectionStep> {
  const limit = limitOf(transaction);
  // Not a range of the transaction: a document that is added meanwhile is indexed by its writer.
  const keys = await layout.documents.keys({ gt: after, limit }).toArray();
  const documents = await readDocuments(layout, transaction, keys);
  const faults: RawIndexFault[] = [];
  const report = (kind: RawIndexFault['kind'], key: Uint8Array, error?: Error): void => {
    faults.push({ kind, index: index.name, key, ...(error && { error }) });
  };
  const wanted: { entryKey: Uint8Array; key: Uint8Array; expiresAt: number | undefined }[] = [];
  for (const [at, key] of keys.entries()) {
    const stored = documents[at];
    if (stored instanceof DamagedDocument) report('unreadable', key, stored.error);
    if (stored === undefined || stored instanceof DamagedDocument) continue;
    try {
      const own = layout.entryKeysToWrite(index, layout.codec.decodeValue(stored.value, key), key);
      // Only the store knows how long its keys can be.
      for (const entryKey of own) if (entryKey.length > SAFE_KEY_BYTES) await layout.root.has(entryKey);
      for (const entryKey of own) wanted.push({ entryKey, key, expiresAt: stored.expiresAt });
    } catch (cause) {
      report('unreadable', key, layout.buildFailed(index, key, cause));
    }
  }
  const entryKeys = mode === 'build' && !index.unique ? [] : wanted.map(({ entryKey }) => entryKey);
  const entries = await readPastDamage(transaction, entryKeys, () => undefined);
  const taken = new Map<string, Uint8Array>();
  for (const [at, { entryKey, key, expiresAt }] of wanted.entries()) {
    const name = keyText(entryKey);
    const owner = taken.get(name) ?? entries[at]?.value;
    if (owner !== undefined && equalBytes(owner, key)) {
      if (taken.has(name) || entries[at]!.expiresAt === expiresAt) continue;
    } else if (owner !== undefined && index.unique) {
      const [other] = await readDocuments(layout, transaction, [owner]);
      const claim =
        other instanceof DamagedDocument
          ? { cause: other.error }
          : claimOf(layout, index, entryKey, owner, other);
      if (claim !== undefined) {
        const error = layout.notUnique(index, owner, claim.cause);
        faults.push({ kind: 'duplicate', index: index.name, key, error, entryKey });
        continue;
      }
    }
    taken.set(name, key);
    report('missing', key);
    if (mode !== 'verify') transaction.put(entryKey, key, { expiresAt });
  }
  return { last: keys.length === limit ? keys.at(-1) : undefined, faults };
}

/** Finds those of the next entries that match no document, and unless it only verifies, deletes them. */
async function inspectEntries(
  layout: IndexLayout,
  transaction: StoreTransaction,
  index: Index,
  after: Uint8Array | undefined,
  mode: Mode,
): Promise<InspectionStep> {
  const limit = limitOf(transaction);
  const listed = await layout.root.keys({ prefix: index.prefix, gt: after, limit }).toArray();
  const entries = await readPastDamage(transaction, listed, () => ({ value: undefined }));
  const present = listed.flatMap((entryKey, at) => (entries[at] ? { entryKey, key: entries[at].value } : []));
  const keys = present.map(({ key = new Uint8Array() }) => key);
  const documents = await readDocuments(layout, transaction, keys);
  const faults: RawIndexFault[] = [];
  for (const [at, { entryKey, key }] of present.entries()) {
    const stored = documents[at];
    if (
      key !== undefined &&
      (stored instanceof DamagedDocument || claimOf(layout, index, entryKey, key, stored))
    )
      continue;
    faults.push({ kind: 'stale', index: index.name, key });
    if (mode !== 'verify') transaction.delete(entryKey);
  }
  return { last: listed.length === limit ? listed.at(-1) : undefined, faults };
}

class DamagedDocument {
  readonly error: Error;

  constructor(error: Error) {
    this.error = error;
  }
}

async function readDocuments(
  layout: IndexLayout,
  transaction: StoreTransaction,
  keys: readonly Uint8Array[],
): Promise<(TransactionEntry | DamagedDocument | undefined)[]> {
  const documentKeys = keys.map((key) => layout.documentKey(key));
  return readPastDamage(transaction, documentKeys, (error) => new DamagedDocument(error));
}

/** Fewer keys conflict less with their writers. */
function limitOf({ attempt }: StoreTransaction): number {
  return Math.ceil(KEYS_PER_STEP / 2 ** (attempt - 1));
}
