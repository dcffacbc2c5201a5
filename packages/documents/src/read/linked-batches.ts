/** Reads the entries of an index as links, which come with their documents. */
import type { Awaitable, RangeOptions } from '@htkv/store';
import { readLinks, whenReady, type Link } from '@htkv/store/internal';

import type { IndexLayout } from '../catalog/layout.ts';
import type { IndexBatch } from './fetched.ts';

/** Entries with their documents, of one state wherever the store can provide that. */
export function fetchLinks(layout: IndexLayout, range: RangeOptions): Awaitable<IndexBatch> {
  return whenReady(readLinks(layout.root, range, layout.keys.bytes), (links) =>
    whenReady(layout.root.get(layout.catalogKey), (catalog) => batchOf(links, catalog)),
  );
}

/** {@link fetchLinks} in one round trip, for a store that `joinsLinks`. Undefined if the store declines. */
export async function fetchAtOnce(layout: IndexLayout, range: RangeOptions): Promise<IndexBatch | undefined> {
  const read = await layout.backend.linksAnd(range, layout.keys.bytes, layout.catalogKey);
  return read && batchOf(...read);
}

function batchOf(links: readonly Link[], catalog: Uint8Array | undefined): IndexBatch {
  return {
    catalog,
    entries: links.map(({ key }) => key),
    keys: links.map(({ entry }) => entry.value),
    keyStarts: links.map(() => 0),
    values: links.map(({ target }) => target?.value),
    expiries: links.map(({ entry }) => entry.expiresAt),
    areConfirmed: links.map(({ isConfirmed }) => isConfirmed),
  };
}
