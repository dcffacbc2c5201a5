/** The pages of a range, as the server lists them. */
import type { RangeOptions, StoreRange } from '@htkv/store';
import {
  checkRange,
  isInside,
  MappedRange,
  PagedRange,
  rangeAfter,
  type RangePage,
} from '@htkv/store/internal';

import type { AnswerCheck, Connection } from '../connection/connection.ts';
import { boundTexts, fromBase64, isEntry, type JsonEntry } from '../wire/wire.ts';

const PAGE_ENTRIES = 1000;
/** Proxies refuse longer URLs. */
const URL_CHARACTERS_MAX = 6000;

interface Page {
  readonly entries: readonly JsonEntry[];
  readonly cursor?: string;
}

/** Without `values`, the entries that are converted have none. Throws a `TypeError` or `RangeError`. */
export function servedRange<Item>(
  connection: Connection,
  range: RangeOptions,
  values: boolean,
  convert: (entry: JsonEntry) => Item,
): StoreRange<Item> {
  const pages = new PagedRange(checkRange(range), PAGE_ENTRIES, (rest) => readPage(connection, rest, values));
  return new MappedRange(pages, convert);
}

/** The key at an index of a range; undefined if the range is shorter. */
export async function servedKeyAt(
  connection: Connection,
  range: RangeOptions,
  index: number,
): Promise<Uint8Array | undefined> {
  const [entry] = (await readPage(connection, { ...range, limit: 1 }, false, index)).items;
  return entry && fromBase64(entry.key);
}

async function readPage(
  connection: Connection,
  rest: RangeOptions,
  values: boolean,
  offset?: number,
): Promise<RangePage<JsonEntry>> {
  const range = checkRange(rest);
  const { reverse, limit, signal } = range;
  const bounds = { ...boundTexts(range.keys), encoding: 'base64' };
  const query = new URLSearchParams(bounds);
  if (reverse) query.set('reverse', 'true');
  if (!values) query.set('values', 'false');
  query.set('limit', String(limit));
  if (offset !== undefined) query.set('offset', String(offset));
  const path = `entries?${query.toString()}`;
  const isPage: AnswerCheck = ({ entries, cursor }) =>
    Array.isArray(entries) &&
    entries.length <= limit &&
    entries.every((entry) => isEntry(entry, values)) &&
    (cursor === undefined || (typeof cursor === 'string' && entries.length > 0));
  // A redirect can turn the `POST` into a `GET` without bounds, whose answer is the first page of the whole store.
  const isOfRange: AnswerCheck = (page) => {
    let { keys } = range;
    const follows = (entry: JsonEntry): boolean => {
      if (entry.encoding !== 'base64' || !isInside(fromBase64(entry.key), keys)) return false;
      keys = rangeAfter(range, fromBase64(entry.key));
      return true;
    };
    return isPage(page) && (page as unknown as Page).entries.every(follows);
  };
  const { entries, cursor } = (await (path.length <= URL_CHARACTERS_MAX
    ? connection.ask(path, isPage, undefined, signal)
    : connection.ask('entries', isOfRange, { ...bounds, limit, offset, reverse, values }, signal))) as Page;
  return { items: entries, last: cursor === undefined ? undefined : fromBase64(entries.at(-1)!.key) };
}
