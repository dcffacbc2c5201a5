/** Finds evidence that the function of an index does not yield the stored entries. Damage, and entries without a document, are none. */
import { errorCode } from '@htkv/state';
import { equalBytes, joinBytes, keyText } from '@htkv/state/internal';
import type { StoreTransaction } from '@htkv/store';
import { isUnreadableKey } from '@htkv/store/internal';

import { readAll } from '../base/reads.ts';
import type { Difference, Index, IndexLayout } from '../catalog/layout.ts';
import { standingOf } from '../catalog/sources.ts';

/** What the opening of a collection reads first. */
export interface Sample {
  readonly catalog: Uint8Array | undefined;
  readonly documents: readonly SampledDocument[];
}

export interface SampledDocument {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** `stale`: the document has an entry that the function does not yield, or the function throws. */
type Evidence = 'missing' | 'stale';

const ATTEMPTS = 3;
const SAMPLED_ENTRIES = 32;
/** Of the documents of those entries, so many are read besides the sample. */
const FURTHER_DOCUMENTS = 4;
/** A document with more terms is checked only for so many. */
const TERMS_MAX = 32;

/** What a suspected difference turns out to be, in one state of the store. A document that keeps changing must not hold up an opening. */
export async function evidenceOf(layout: IndexLayout, suspect: Difference): Promise<Evidence | undefined> {
  try {
    return await layout.root.transaction((transaction) => evidenceIn(layout, transaction, suspect), {
      attempts: ATTEMPTS,
    });
  } catch (error) {
    if (isUnreadableKey(error) || errorCode(error) === 'ENGINE_CONFLICT') return undefined;
    throw error;
  }
}

async function evidenceIn(
  layout: IndexLayout,
  transaction: StoreTransaction,
  { id, entryKey, key }: Difference,
): Promise<Evidence | undefined> {
  const keys = [
    layout.catalogKey,
    layout.documentKey(key),
    entryKey,
    joinBytes(layout.skippedPrefix(id), key),
  ];
  const [catalog, stored, entry, mark] = await readAll(transaction, keys);
  const index = layout.read(catalog?.value).indexes.find((each) => each.id === id);
  if (index?.isComplete !== true || stored === undefined) return undefined;
  // A mark outlasts the write that indexes its document.
  if (mark !== undefined && layout.codec.draftsOf?.(stored.value) !== undefined) return undefined;
  const entryKeys = entryKeysOf(layout, index, { key, value: stored.value });
  if (entryKeys === undefined) return undefined;
  if (entryKeys === 'throws') return 'stale';
  const isStored = entry !== undefined && equalBytes(entry.value, key);
  if (entryKeys.some((each) => equalBytes(each, entryKey))) return isStored ? undefined : 'missing';
  return isStored ? 'stale' : undefined;
}

/**
 * Rejects with `DOCUMENTS_INDEX_CHANGED` if the sample shows that a function has changed. Returns the other differences, which are
 * missing entries: raw writes may have left them out, and `repair()` needs an open collection.
 */
export async function testSample(
  layout: IndexLayout,
  { catalog, documents }: Sample,
): Promise<[Index, Difference][]> {
  const indexes = documents.length === 0 ? [] : layout.read(catalog).indexes;
  const found = await Promise.all(
    indexes.map(async (index): Promise<[Index, Difference][]> => {
      if (!index.isComplete || index.isKept) return [];
      // An entry may be damaged. If the store itself fails, so does the next step of the opening.
      const difference = await differenceInSample(layout, index, documents).catch(() => undefined);
      if (difference === undefined) return [];
      const isNewText = index.sources !== undefined && standingOf(index) === 'unknown';
      if (isNewText || difference.evidence === 'stale') throw layout.changed(index, difference);
      return [[index, difference]];
    }),
  );
  return found.flat();
}

/** Compares a complete index with some documents, and its first entries with theirs. A stale entry comes before a missing one. */
async function differenceInSample(
  layout: IndexLayout,
  index: Index,
  sample: readonly SampledDocument[],
): Promise<(Difference & { readonly evidence: Evidence }) | undefined> {
  const { root } = layout;
  const { id, prefix } = index;
  const terms = new Map(sample.map((each) => [keyText(each.key), entryKeysOf(layout, index, each)]));
  const wanted = sample.flatMap(({ key }): Difference[] => {
    const entryKeys = terms.get(keyText(key)) ?? [];
    // No entry has the prefix as its key.
    return (entryKeys === 'throws' ? [prefix] : entryKeys.slice(0, TERMS_MAX)).map((entryKey) => ({
      id,
      entryKey,
      key,
    }));
  });
  const [owners, entries] = await Promise.all([
    root.getMany(wanted.map(({ entryKey }) => entryKey)),
    root.entries({ prefix, limit: SAMPLED_ENTRIES }).toArray(),
  ]);
  const further = entries.filter(([, key]) => !terms.has(keyText(key))).slice(0, FURTHER_DOCUMENTS);
  const values =
    further.length === 0 ? [] : await root.getMany(further.map(([, key]) => layout.documentKey(key)));
  for (const [at, [, key]] of further.entries())
    terms.set(keyText(key), values[at] && entryKeysOf(layout, index, { key, value: values[at] }));
  const stale = entries.filter(([entryKey, key]) => {
    const entryKeys = terms.get(keyText(key));
    return entryKeys === 'throws' || entryKeys?.some((each) => equalBytes(each, entryKey)) === false;
  });
  const missing = wanted.filter(({ key }, at) => owners[at] === undefined || !equalBytes(owners[at], key));
  for (const suspect of [...stale.map(([entryKey, key]) => ({ id, entryKey, key })), ...missing]) {
    const evidence = await evidenceOf(layout, suspect);
    if (evidence !== undefined) return { ...suspect, evidence };
  }
  return undefined;
}

/** Undefined if the document cannot be read. */
function entryKeysOf(
  layout: IndexLayout,
  index: Index,
  { key, value }: SampledDocument,
): Uint8Array[] | 'throws' | undefined {
  let isDecoded = false;
  try {
    const document = layout.decodeShared(value, key);
    isDecoded = true;
    return layout.entryKeysToWrite(index, document, key);
  } catch {
    return isDecoded ? 'throws' : undefined;
  }
}
