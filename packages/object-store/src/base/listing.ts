/** Turns the pages of a provider into one listing that has each name once, and that is either complete or fails. */
import { tieringFailure } from './failure.ts';
import type { ObjectStore } from './object-store.ts';

export type ListedObject = readonly [name: string, bytes: number];

/** Where a page starts: at a continuation token, if there is one, within the names after `after`. */
export interface Cursor {
  readonly after: string;
  readonly token?: string | undefined;
}

export interface Page {
  readonly objects: readonly ListedObject[];
  /** Undefined if the provider does not say whether more pages follow. */
  readonly isTruncated?: boolean | undefined;
  readonly token?: string | undefined;
  /** The provider's clock, if it reports one. */
  readonly time?: number | undefined;
}

/** A symbol, so that no method of an application's object store is mistaken for it. */
export const LIST_PAGE: unique symbol = Symbol('listPage');

/** An object store that may have continuation tokens, which `list` cannot express. */
export interface PagedObjectStore extends ObjectStore {
  [LIST_PAGE]?(cursor: Cursor, signal: AbortSignal): Promise<Page>;
}

/** Limits consecutive pages without a new name. Some are normal: a versioned bucket pages through its deleted objects. */
const IDLE_PAGES_MAX = 1000;

/** Yields in the provider's order. Rejects with `TIERING_UNAVAILABLE` if the pages make no progress. */
export async function* listAll(
  readPage: (cursor: Cursor) => Promise<Page>,
): AsyncGenerator<ListedObject, void, undefined> {
  const [names, tokens] = [new Set<string>(), new Set<string>()];
  let cursor: Cursor = { after: '' };
  let last = '';
  for (let idlePages = 0; idlePages < IDLE_PAGES_MAX;) {
    const { objects, token = '', isTruncated = token === '' ? undefined : true } = await readPage(cursor);
    idlePages += 1;
    for (const object of objects) {
      if (names.has(object[0])) continue;
      [last] = object;
      names.add(last);
      idlePages = 0;
      yield object;
    }
    const { after }: Cursor = cursor;
    // Some providers include the name after which they were asked to start.
    if (!(isTruncated ?? objects.some(([name]) => name !== after))) return;
    if (token !== '' && !tokens.has(token)) {
      tokens.add(token);
      cursor = { after, token };
    } else if (last === after) break;
    else cursor = { after: last };
  }
  throw tieringFailure(
    'TIERING_UNAVAILABLE',
    'cannot list the objects: the object store keeps returning pages without new objects. Check that the object store, and any proxy, ' +
      'supports paging; in a versioned bucket, expire old delete markers',
  );
}
