/** The pages of a range, as the server lists and counts them. */
import { CodedError, type Entry, type RangeOptions, type StoreRange } from '@htkv/store';
import {
  checkRange,
  isInside,
  PagedRange,
  rangeAfter,
  type CheckedRange,
  type RangePage,
  type SkippedRange,
} from '@htkv/store/internal';

import type { AnswerCheck, Connection } from '../connection/connection.ts';
import { boundTexts, entryOf, fromBase64, isEntry, type JsonEntry } from '../wire/wire.ts';

/** Longer keys make URLs that servers refuse. */
export const URL_KEY_BYTES_MAX = 4096;
const PAGE_ENTRIES = 1000;
/** Proxies refuse longer URLs. */
const URL_CHARACTERS_MAX = 6000;

/** Sends reads of the present state, or of a snapshot. */
export type Requests = Pick<Connection, 'ask'>;

/** What a range yields. Without `values`, the entries that are converted have none. */
export interface Listing<Item> {
  readonly values: boolean;
  readonly convert: (entry: JsonEntry) => Item;
}

interface Page {
  readonly entries: readonly JsonEntry[];
  readonly cursor?: string;
}

export const FULL_ENTRIES: Listing<[key: Uint8Array, entry: Entry]> = {
  values: true,
  convert: (entry) => [fromBase64(entry.key), entryOf(entry)],
};
export const KEYS: Listing<Uint8Array> = { values: false, convert: ({ key }) => fromBase64(key) };
export const VERSIONS: Listing<[key: Uint8Array, version: number]> = {
  values: false,
  convert: ({ key, version }) => {
    if (version === 0)
      throw new CodedError(
        'STORAGE_CORRUPT',
        "a record on the server's disk is damaged; see docs/operate/damage.md",
      );
    return [fromBase64(key), version];
  },
};

export function servedPages(requests: Requests, range: CheckedRange, values: boolean): PagedRange<JsonEntry> {
  // A second page would need a snapshot, and the layers often ask for 1,024 entries.
  const pageEntries = range.limit <= 2 * PAGE_ENTRIES ? range.limit : PAGE_ENTRIES;
  return new PagedRange(range, pageEntries, (rest) => readPage(requests, rest, values));
}

/** Counts the keys of `list` if the bounds are too long for a URL. */
export async function servedCount(
  requests: Requests,
  { keys, isEmpty, limit, signal }: CheckedRange,
  list: () => StoreRange<Uint8Array>,
): Promise<number> {
  if (isEmpty || limit === 0) return 0;
  if ((keys.lower?.length ?? 0) + (keys.upper?.length ?? 0) > URL_KEY_BYTES_MAX) {
    let count = 0;
    for await (const _ of list()) count += 1;
    return count;
  }
  const query = new URLSearchParams({ ...boundTexts(keys), encoding: 'base64' });
  if (Number.isSafeInteger(limit)) query.set('limit', String(limit));
  const isAnswer: AnswerCheck = ({ count }) => Number.isInteger(count);
  const reply = await requests.ask(`count?${query.toString()}`, isAnswer, undefined, signal);
  return Math.min((reply as { readonly count: number }).count, limit);
}

/** Takes a second request, that of `count`, if the range is shorter than its limit. */
export async function servedSkip(
  requests: Requests,
  range: RangeOptions,
  count: (range: RangeOptions) => Promise<number>,
): Promise<SkippedRange> {
  const { limit } = checkRange(range);
  const hasEnd = limit > 0 && Number.isSafeInteger(limit);
  const [last] = hasEnd ? (await readPage(requests, { ...range, limit: 1 }, false, limit - 1)).items : [];
  return last === undefined
    ? { count: await count(range), last }
    : { count: limit, last: fromBase64(last.key) };
}

async function readPage(
  requests: Requests,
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
    ? requests.ask(path, isPage, undefined, signal)
    : requests.ask('entries', isOfRange, { ...bounds, limit, offset, reverse, values }, signal))) as Page;
  return { items: entries, last: cursor === undefined ? undefined : fromBase64(entries.at(-1)!.key) };
}
