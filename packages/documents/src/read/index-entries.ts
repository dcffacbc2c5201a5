/** What scans and lookups of an index have in common: the bytes of an entry's terms, and entries that come with their documents. */
import type { RangeOptions } from '@htkv/store';

import type { Terms } from '../catalog/definitions.ts';
import type { Index, IndexLayout } from '../catalog/layout.ts';
import type { IndexBatch } from './fetched.ts';

/** After the terms of an entry comes 0, and after those of longer ones a higher byte. */
export const END_OF_TERMS: Uint8Array = Uint8Array.of(0);
export const AFTER_TERMS: Uint8Array = Uint8Array.of(1);

const NO_PREFIX = new Uint8Array();

/** Entries, their documents and the catalog in one round trip, for a store that `joinsLinks`. Undefined if the store declines. */
export async function fetchLinks(layout: IndexLayout, range: RangeOptions): Promise<IndexBatch | undefined> {
  const read = await layout.backend.linksAnd(range, layout.keys.bytes, layout.catalogKey);
  if (read === undefined) return undefined;
  const [links, catalog] = read;
  return {
    catalog,
    entries: links.map(({ key }) => key),
    keys: links.map(({ entry }) => entry.value),
    keyStarts: links.map(() => 0),
    values: links.map(({ target }) => target?.value),
  };
}

/** Whether a part of `bytes` has one of these terms, and the zero after them. Throws if any are invalid. */
export function hasTermsAt(
  index: Index,
  stored: readonly Terms[],
  bytes: Uint8Array,
  start: number,
  end: number,
): boolean {
  let isFound = false;
  for (const terms of stored) {
    const own = index.lend(NO_PREFIX, terms);
    let at = 0;
    if (own.length === end - start) while (at < own.length && own[at] === bytes[start + at]) at += 1;
    isFound ||= at === own.length;
  }
  return isFound;
}
