/** Reads one page of a range for a list in the console. */
import type { Entry, RangeOptions } from '@htkv/store';

import type { UserData } from '../data/user-data.ts';
import { cursorOf, keyOfCursor } from '../wire/cursor.ts';

const PAGE = { limit: 50, bytesMax: 4 * 2 ** 20 };

/** `rowOf` returns undefined for an entry that is not listed. A reversed range must not have `lt`, nor another one `gt`. */
export async function rangePage<Row>(
  data: UserData,
  range: RangeOptions,
  cursor: string | undefined,
  rowOf: (key: Uint8Array, entry: Entry) => Row | undefined | Promise<Row | undefined>,
): Promise<{ readonly items: Row[]; readonly cursor: string | undefined }> {
  const last =
    cursor === undefined
      ? undefined
      : await keyOfCursor('k', cursor, { prefix: range.prefix }, (part) => data.keyPage(part, PAGE));
  const page = await data.page({ ...range, [range.reverse === true ? 'lt' : 'gt']: last }, PAGE);
  const items: Row[] = [];
  // One at a time, because a row may need a large value.
  for (const [key, entry] of page.items) {
    const row = await rowOf(key, entry);
    if (row !== undefined) items.push(row);
  }
  return { items, cursor: cursorOf('k', page.next, true) };
}
