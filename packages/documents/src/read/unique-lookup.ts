/** Finds the document of a term in a unique index. */
import { joinBytes } from '@htkv/state/internal';
import type { Awaitable } from '@htkv/store';
import {
  all,
  encodeTuple,
  lendTuple,
  nextAttempt,
  pooledCopy,
  readInOneState,
  whenReady,
} from '@htkv/store/internal';

import { keptFrom, markCopies, releaseCopies, startOf, viewOf } from '../base/copies.ts';
import type { Terms } from '../catalog/definitions.ts';
import { ownTerms } from '../catalog/entry-changes.ts';
import type { Index, IndexLayout } from '../catalog/layout.ts';
import { Decoded, type UniqueEntry } from './fetched.ts';
import { END_OF_TERMS, fetchLinks, hasTermsAt } from './index-entries.ts';
import { isCurrent, isTransaction, usableIndex, type QuerySource } from './query-source.ts';

/** In place of a document that lacks the terms of its entry, or is absent. */
const MISMATCH = Symbol('mismatch');

/** The document that has these terms in a unique index, which may be outdated. */
export function findUnique(source: QuerySource, index: Index, terms: Terms): Awaitable<unknown> {
  const mark = markCopies();
  try {
    const lent = source.direct?.uniqueEntry(index, terms);
    if (lent !== undefined) return uniqueDocument(source, index, terms, lent);
  } finally {
    releaseCopies(mark);
  }
  const [entryKey, own] = [pooledCopy(lendTuple(index.prefix, terms, true)), ownTerms(terms)];
  return whenReady(fetchUnique(source, entryKey), (found) => uniqueDocument(source, index, own, found));
}

function fetchUnique(source: QuerySource, entryKey: Uint8Array): Awaitable<UniqueEntry> {
  const { layout } = source;
  const inSteps = (): Awaitable<UniqueEntry> =>
    whenReady(source.value(entryKey), (key) =>
      whenReady(
        all([source.value(layout.catalogKey), key && source.value(layout.documentKey(key))]),
        ([catalog, value]) => ({ catalog, key, value }),
      ),
    );
  if (isTransaction(source) || !layout.backend.joinsLinks) return inSteps();
  return fetchLinks(layout, { gte: entryKey, lte: entryKey, limit: 1 }).then((batch) =>
    batch === undefined ? inSteps() : { catalog: batch.catalog, key: batch.keys[0], value: batch.values[0] },
  );
}

/** The document is checked against its entry. */
function uniqueDocument(
  source: QuerySource,
  index: Index,
  terms: Terms,
  found: UniqueEntry,
): Awaitable<unknown> {
  if (!isCurrent(index, source.catalogFor(found.catalog))) {
    const own = ownTerms(terms);
    return usableIndex(source, index.name).then((current) => findUnique(source, current, own));
  }
  if (found.key === undefined) return undefined;
  const document = documentWith(source.layout, index, terms, found);
  if (document !== MISMATCH) return document;
  return isTransaction(source) ? undefined : findInOneState(source, index, ownTerms(terms));
}

/** {@link findUnique} after a mismatch: the entry is stale, or another document has taken it between the two reads. */
async function findInOneState(source: QuerySource, index: Index, terms: Terms): Promise<unknown> {
  const { layout } = source;
  const entryKey = pooledCopy(lendTuple(index.prefix, terms, true));
  const found = await readInOneState(layout.root, async (state): Promise<UniqueEntry> => {
    for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
      const [entry, catalog] = await Promise.all([state.getEntry(entryKey), state.get(layout.catalogKey)]);
      const value = entry && (await state.get(layout.documentKey(entry.value)));
      // A store that holds no states is read twice.
      if (state !== layout.root || (await state.getEntry(entryKey))?.version === entry?.version)
        return { catalog, key: entry?.value, value };
    }
  });
  if (!isCurrent(index, source.catalogFor(found.catalog)))
    return findUnique(source, await usableIndex(source, index.name), terms);
  const document = documentWith(layout, index, terms, found);
  return document === MISMATCH ? undefined : document;
}

/** The document of an entry, or {@link MISMATCH}. */
function documentWith(layout: IndexLayout, index: Index, terms: Terms, { key, value }: UniqueEntry): unknown {
  if (value === undefined) return MISMATCH;
  const document =
    value instanceof Decoded
      ? value.document
      : layout.decodeShared(viewOf(value), keptFrom(key!, startOf(key!)));
  const stored = index.partsOf(document);
  const [first] = stored;
  if (stored.length === 1 && first!.length === terms.length && first!.every((part, at) => part === terms[at]))
    return document;
  // Equal dates and bytes are not identical.
  const bytes = joinBytes(encodeTuple(terms), END_OF_TERMS);
  return hasTermsAt(index, stored, bytes, 0, bytes.length) ? document : MISMATCH;
}
