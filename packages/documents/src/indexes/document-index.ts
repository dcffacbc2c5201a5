/** Queries by an index, of a store or in a transaction. */
import { setImmediate } from 'node:timers/promises';
import { joinBytes } from '@htkv/state';
import {
  boundsOf,
  checkRange,
  encodings,
  tuple,
  type EncodedRange,
  type RangeOptions,
  type StoreRange,
  type StoreTransaction,
} from '@htkv/store';
import { EntryCodec, KeyPrefix, MappedRange } from '@htkv/store/internal';

import type { Collection, Index } from './collection.ts';
import type { Terms } from './definitions.ts';
import { includes, readAll } from './entry-changes.ts';

/** Bounds of terms. Documents with the same terms are in the order of their keys. */
export type IndexRange = EncodedRange<Terms>;

/** The documents in the order of their terms. A document with several terms in a range comes once for each. */
export interface DocumentIndex<Key, Document> {
  /** The first document with exactly these terms; in a unique index, the only one. */
  get(terms: Terms): Promise<Document | undefined>;
  entries(range?: IndexRange): StoreRange<[key: Key, document: Document]>;
  keys(range?: IndexRange): StoreRange<Key>;
  values(range?: IndexRange): StoreRange<Document>;
  count(range?: IndexRange): Promise<number>;
}

export interface QuerySource {
  readonly collection: Collection;
  /** The store below the view, or a transaction of it. */
  readonly reader: Pick<StoreTransaction, 'getEntry' | 'entries'>;
  /** Resolves when the index is complete. */
  readonly whenComplete: (name: string) => Promise<void>;
  readonly decodeKey: (key: Uint8Array) => unknown;
}

/** Entries that are read at a time; fewer at first, since many ranges are left early. */
const ENTRIES_FIRST = 16;
const ENTRIES_MAX = 256;
/** After the terms of an entry comes 0, and after those of longer ones a higher byte. */
const AFTER_TERMS = Uint8Array.of(1);
const terms = new EntryCodec(tuple(), encodings.bytes);

export function documentIndex(source: QuerySource, name: string): DocumentIndex<unknown, unknown> {
  const entries = (range?: IndexRange): StoreRange<[key: unknown, document: unknown]> => {
    const bounds = entryBounds(range);
    return {
      [Symbol.asyncIterator]: () => documentsIn(source, name, bounds),
      toArray: async () => {
        const all: [unknown, unknown][] = [];
        for await (const item of documentsIn(source, name, bounds)) all.push(item);
        return all;
      },
    };
  };
  return {
    entries,
    keys: (range) => new MappedRange(entries(range), ([key]) => key),
    values: (range) => new MappedRange(entries(range), ([, document]) => document),
    get: async (exact) =>
      (await entries({ gte: exact ?? (null as never), lte: exact, limit: 1 }).toArray())[0]?.[1],
    count: async (range) => {
      let count = 0;
      for await (const _ of entries(range)) count += 1;
      return count;
    },
  };
}

/** Throws a `TypeError` or `RangeError`. */
function entryBounds(range: IndexRange | undefined): RangeOptions {
  const { gt, lte, ...others } = terms.range(range) as RangeOptions & { gt?: Uint8Array; lte?: Uint8Array };
  const bounds = { ...others, gt: gt && joinBytes(gt, AFTER_TERMS), lte: lte && joinBytes(lte, AFTER_TERMS) };
  checkRange(bounds);
  return bounds;
}

/** Each document is checked against its entry, since it may have changed between the two reads. */
async function* documentsIn(
  source: QuerySource,
  name: string,
  bounds: RangeOptions,
): AsyncGenerator<[unknown, unknown], void, undefined> {
  const { collection, reader } = source;
  const index = await completeIndex(source, name);
  const { reverse, signal } = bounds;
  const range = checkRange(new KeyPrefix(index.prefix).range(bounds));
  const rest: { -readonly [Name in keyof RangeOptions]: RangeOptions[Name] } = {
    ...boundsOf(range.keys),
    reverse,
    signal,
  };
  let left = range.isEmpty ? 0 : range.limit;
  for (let most = ENTRIES_FIRST; left > 0; most = Math.min(ENTRIES_MAX, 4 * most)) {
    const limit = Math.min(left, most);
    const entries = await reader.entries({ ...rest, limit }).toArray();
    const stored = await readAll(
      reader,
      entries.map(([, key]) => collection.documentKey(key)),
    );
    for (const [at, [entryKey, key]] of entries.entries()) {
      if (stored[at] === undefined) continue;
      const document = collection.decode(stored[at].value, key);
      if (!includes(collection.entryKeys(index, document, key), entryKey)) continue;
      left -= 1;
      yield [source.decodeKey(key), document];
    }
    if (entries.length < limit) return;
    rest[reverse === true ? 'lt' : 'gt'] = entries.at(-1)![0];
    // A store that responds at once would keep the event loop from running.
    if (most === ENTRIES_MAX) await setImmediate();
  }
}

async function completeIndex(
  { collection, reader, whenComplete }: QuerySource,
  name: string,
): Promise<Index> {
  for (;;) {
    const index = collection.index(await reader.getEntry(collection.catalogKey), name);
    if (index.isComplete) return index;
    await whenComplete(name);
  }
}
