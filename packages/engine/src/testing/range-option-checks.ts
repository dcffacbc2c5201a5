/** Every option of a range, in every call that takes one. A layer that pages or forwards a range can easily lose an option, or apply it twice. */
import { deepEqual, equal, ok, rejects } from 'node:assert/strict';

import type { Awaitable, KvStore, RangeOptions, StoreRange } from '@htkv/store';
import { RANGE_NAMES } from '@htkv/store/internal';

import { numbered, texts, type StoreCheck } from './store-check.ts';

/** More than one page of any layer. */
const KEYS = numbered(1_200);
const ABORTED = new Error('aborted by the caller');

/** The keys that each option selects, or the error of the call. */
const CASES: Record<keyof RangeOptions, readonly [RangeOptions, readonly string[] | Error]> = {
  gt: [{ gt: KEYS[100] }, KEYS.slice(101)],
  gte: [{ gte: KEYS[100] }, KEYS.slice(100)],
  lt: [{ lt: KEYS[1_100] }, KEYS.slice(0, 1_100)],
  lte: [{ lte: KEYS[1_100] }, KEYS.slice(0, 1_101)],
  prefix: [{ prefix: '0002' }, KEYS.slice(200, 300)],
  reverse: [{ reverse: true, lt: KEYS[1_150], limit: 1_100 }, KEYS.slice(50, 1_150).toReversed()],
  limit: [{ limit: 1_050 }, KEYS.slice(0, 1_050)],
  signal: [{ signal: AbortSignal.abort(ABORTED) }, ABORTED],
};

type Item = Uint8Array | [key: Uint8Array, rest: unknown];

export const rangeOptionChecks: Record<string, StoreCheck> = {
  async 'every option of a range holds in loops, arrays, counts and transactions'(store) {
    for (const name of RANGE_NAMES) ok(name in CASES, `the range option ${name} has no case in storeSuite`);
    await store.putMany(KEYS.map((key) => [key, 'v']));
    for (const [name, [range, expected]] of Object.entries(CASES)) {
      for (const [call, read] of Object.entries(readsOf(store, range))) {
        if (expected instanceof Error) await rejects(async () => read(), expected, `${name} in ${call}`);
        else deepEqual(keysOf(await read()), expected, `${name} in ${call}`);
      }
      if (expected instanceof Error)
        await rejects(async () => store.count(range), expected, `${name} in count`);
      else equal(await store.count(range), expected.length, `${name} in count`);
    }
  },
};

function readsOf(store: KvStore, range: RangeOptions): Record<string, () => Awaitable<Item[]>> {
  return {
    'keys().toArray()': () => store.keys(range).toArray(),
    'a loop over entries()': () => looped(store.entries(range)),
    'a transaction': () => store.transaction((transaction) => looped(transaction.entries(range))),
  };
}

async function looped(range: StoreRange<Item>): Promise<Item[]> {
  const items: Item[] = [];
  for await (const item of range) items.push(item);
  return items;
}

function keysOf(items: readonly Item[]): string[] {
  return texts(items.map((item) => (Array.isArray(item) ? item[0] : item)));
}
