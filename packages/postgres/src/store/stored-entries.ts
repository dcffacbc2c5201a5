/** The reads of one key space. No reply is much larger than {@link REPLY_BYTES}, or than one value. */
import type { Entry } from '@htkv/state';
import type { RangeOptions, StoreRange } from '@htkv/store';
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
    const entries = stored.map((): Entry | undefined => undefined);
    for (let start = 0; start < stored.length;) {
      const part = stored.slice(start, start + REPLY_ENTRIES);
      let [bytes, slot] = [0, 0];
      for (const row of await this.#read('get', [byteaArray(part), REPLY_BYTES])) {
        slot = Number(row[0]);
        bytes += (entries[start + slot - 1] = entryOf(row, 1)).value.length;
      }
      start += bytes >= REPLY_BYTES ? slot : part.length;
    }
    return entries;
  }

  entries(range: CheckedRange): StoreRange<[key: Uint8Array, entry: Entry]> {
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

  heads(range: CheckedRange): StoreRange<KeyHead> {
    return new PagedRange(range, REPLY_ENTRIES, async (rest) => {
      const items = (await this.#inRange('keys', checkRange(rest), [0])).map(
        ([key, version, expiresAt]): KeyHead => [
          keyOf(key!),
          { version: Number(version), expiresAt: expiresAt === null ? undefined : Number(expiresAt) },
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
      isConfirmed: true,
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
