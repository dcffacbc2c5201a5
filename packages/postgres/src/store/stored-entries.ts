/** The reads of one key space. No reply is much larger than {@link REPLY_BYTES}, or than one value. */
import type { Entry } from '@htkv/state';
import type { RangeOptions } from '@htkv/store';
import {
  checkRange,
  PagedRange,
  untilAborted,
  type CheckedRange,
  type KeyHead,
  type LinksAndValue,
  type SkippedRange,
} from '@htkv/store/internal';

import {
  byteaArray,
  entryOf,
  keyOf,
  keyParameter,
  spanOf,
  storedKey,
  type Parameter,
  type Row,
  type Space,
} from '../base/wire.ts';
import type { Routine } from '../connection/routines.ts';

export type Read = (
  routine: Routine,
  values: readonly Parameter[],
  isLong?: boolean,
) => Promise<readonly Row[]>;
type StoredKey = ReturnType<typeof storedKey>;

const REPLY_ENTRIES = 1000;
const REPLY_BYTES = 4_194_304;

export class StoredEntries {
  readonly #read: Read;
  readonly #space: Space;

  constructor(read: Read, space: Space) {
    this.#read = read;
    this.#space = space;
  }

  async get(keys: readonly Uint8Array[]): Promise<(Entry | undefined)[]> {
    const stored = keys.map((key) => storedKey(this.#space, key));
    const entries: (Entry | undefined)[] = [];
    while (entries.length < stored.length)
      entries.push(...(await this.#getFirst(stored.slice(entries.length, entries.length + REPLY_ENTRIES))));
    return entries;
  }

  /** Undefined if they take more than one statement. */
  async getAtOnce(keys: readonly Uint8Array[]): Promise<(Entry | undefined)[] | undefined> {
    if (keys.length === 0 || keys.length > REPLY_ENTRIES) return keys.length === 0 ? [] : undefined;
    const entries = await this.#getFirst(keys.map((key) => storedKey(this.#space, key)));
    return entries.length === keys.length ? entries : undefined;
  }

  /** The entries of as many keys as one reply has room for. */
  async #getFirst(stored: readonly StoredKey[]): Promise<(Entry | undefined)[]> {
    const entries = stored.map((): Entry | undefined => undefined);
    let [bytes, slot] = [0, 0];
    for (const row of await this.#read('get', [byteaArray(stored), REPLY_BYTES])) {
      slot = Number(row[0]);
      bytes += (entries[slot - 1] = entryOf(row, 1)).value.length;
    }
    return bytes >= REPLY_BYTES ? entries.slice(0, slot) : entries;
  }

  entries(range: CheckedRange): PagedRange<[key: Uint8Array, entry: Entry]> {
    return new PagedRange(range, REPLY_ENTRIES, async (rest) => {
      const rows = await this.#inRange('page', checkRange(rest), [REPLY_BYTES]);
      const items = rows.map((row): [Uint8Array, Entry] => [keyOf(row[0]!), entryOf(row, 1)]);
      const bytes = items.reduce((sum, [, { value }]) => sum + value.length, 0);
      return {
        items,
        last: items.length === rest.limit || bytes >= REPLY_BYTES ? items.at(-1)![0] : undefined,
      };
    });
  }

  heads(range: CheckedRange): PagedRange<KeyHead> {
    return this.#keys(range, (version, expiresAt) => ({ version, expiresAt }));
  }

  versions(range: CheckedRange): PagedRange<[key: Uint8Array, version: number]> {
    return this.#keys(range, (version) => version);
  }

  #keys<Head>(
    range: CheckedRange,
    headOf: (version: number, expiresAt: number | undefined) => Head,
  ): PagedRange<[Uint8Array, Head]> {
    return new PagedRange(range, REPLY_ENTRIES, async (rest) => {
      const items = (await this.#inRange('keys', checkRange(rest), [0])).map(
        ([key, version, expiresAt]): [Uint8Array, Head] => [
          keyOf(key!),
          headOf(Number(version), expiresAt === null ? undefined : Number(expiresAt)),
        ],
      );
      return { items, last: items[rest.limit - 1]?.[0] };
    });
  }

  async count({ keys, limit, signal }: CheckedRange): Promise<number> {
    signal?.throwIfAborted();
    const values = [...spanOf(this.#space, keys).map(keyParameter), limitOf(limit)];
    return Number((await untilAborted(this.#read('count', values, true), signal))[0]![0]);
  }

  async skip(range: CheckedRange): Promise<SkippedRange> {
    const { limit } = range;
    const hasEnd = limit > 0 && Number.isSafeInteger(limit);
    const [last] = hasEnd ? await this.#inRange('keys', { ...range, limit: 1 }, [limit - 1], true) : [];
    return { count: last === undefined ? await this.count(range) : limit, last: last && keyOf(last[0]!) };
  }

  /** Undefined if the targets are too large for one reply. */
  async links(range: RangeOptions, prefix: Uint8Array, key: Uint8Array): Promise<LinksAndValue | undefined> {
    const keys = [prefix, key].map((each) => keyParameter(storedKey(this.#space, each)));
    const [other, ...rows] = await this.#inRange('links', checkRange(range), [REPLY_BYTES, ...keys]);
    if (rows.some((row) => row[5] === null && row[6] !== null)) return undefined;
    const links = rows.map((row) => ({
      key: keyOf(row[0]!),
      entry: entryOf(row, 1),
      target: row[5] === null ? undefined : entryOf(row, 5),
    }));
    return [links, other![1] === null ? undefined : entryOf(other!, 1).value];
  }

  #inRange(
    routine: Routine,
    { keys, reverse, limit, signal }: CheckedRange,
    others: readonly Parameter[],
    isLong = false,
  ): Promise<readonly Row[]> {
    signal?.throwIfAborted();
    const values = [...spanOf(this.#space, keys).map(keyParameter), reverse, limitOf(limit), ...others];
    return untilAborted(this.#read(routine, values, isLong), signal);
  }
}

function limitOf(limit: number): Parameter {
  return Number.isSafeInteger(limit) ? limit : null;
}
