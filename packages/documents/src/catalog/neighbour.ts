/** The indexes of the documents under `c/` are among the documents under `c#/`. This keeps them out of the ranges of those. */
import { keyText } from '@htkv/state/internal';
import type { Awaitable, KvStore, RangeOptions, RangeReader } from '@htkv/store';
import { checkRange, mappedReader, NOT_JSON, whenReady } from '@htkv/store/internal';

import { asCatalog } from './catalog.ts';

type ListedKey = Uint8Array | [key: Uint8Array, rest: unknown];
type RangeMethod = 'keys' | 'entries' | 'versions' | 'fullEntries';

/** `reader` is a store, a snapshot or a transaction. Nothing is left out unless `readCatalog` finds a catalog. */
export function withoutNeighbour<Reader extends object>(
  reader: Reader,
  readCatalog: () => Awaitable<Uint8Array | undefined>,
): Reader {
  const store = reader as KvStore & { snapshot(): object };
  const hasNeighbour = (): Awaitable<boolean> =>
    whenReady(readCatalog(), (value) => asCatalog(value) !== undefined);
  const list = (name: RangeMethod, range: RangeOptions | undefined): RangeReader<ListedKey> => {
    const { limit } = checkRange(range);
    return filtered(
      store[name]({ ...range, limit: undefined }) as RangeReader<ListedKey>,
      limit,
      hasNeighbour,
    );
  };
  const overrides: Record<PropertyKey, (range?: RangeOptions) => unknown> = {
    keys: (range) => list('keys', range),
    entries: (range) => list('entries', range),
    versions: (range) => list('versions', range),
    fullEntries: (range) => list('fullEntries', range),
    values: (range) => mappedReader(list('entries', range), (item) => item[1]),
    count: (range) => list('keys', range).count(),
    snapshot: () => withoutNeighbour(store.snapshot(), readCatalog),
  };
  return new Proxy(reader, {
    get(target, name): unknown {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== 'function') return member;
      return Object.hasOwn(overrides, name) ? overrides[name] : member.bind(target);
    },
  });
}

/** Synchronous if `all` is. */
function filtered(
  all: RangeReader<ListedKey>,
  limit: number,
  hasNeighbour: () => Awaitable<boolean>,
): RangeReader<ListedKey> {
  const range: RangeReader<ListedKey> = {
    *[Symbol.iterator]() {
      const isShared = hasNeighbour() === true;
      let left = limit;
      for (const item of all) {
        if (left === 0) return;
        if (isShared && isOfIndexes(item)) continue;
        left -= 1;
        yield item;
      }
    },
    async *[Symbol.asyncIterator]() {
      const isShared = await hasNeighbour();
      let left = limit;
      for await (const item of all) {
        if (left === 0) return;
        if (isShared && isOfIndexes(item)) continue;
        left -= 1;
        yield item;
      }
    },
    ...NOT_JSON,
    toArray: () => (Symbol.iterator in all ? [...range] : (collected(range) as never)),
    count: () => whenReady(range.toArray(), ({ length }) => length) as number,
  };
  return range;
}

async function collected(range: AsyncIterable<ListedKey>): Promise<ListedKey[]> {
  const items: ListedKey[] = [];
  for await (const item of range) items.push(item);
  return items;
}

function isOfIndexes(item: ListedKey): boolean {
  const key = keyText(Array.isArray(item) ? item[0] : item);
  return /^(?:catalog|progress\/\d+)$/.test(key) || (/^[1-9]\d*\//.test(key) && key.includes('\0'));
}
