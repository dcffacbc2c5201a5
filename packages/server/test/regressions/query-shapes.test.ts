/** Proves that each call refuses a key, term, bound or prefix that would not select what it seems to, in every location. */
import { collection } from '@htkv/documents';
import { SingleNodeEngine } from '@htkv/engine';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { describe, expect, test } from 'vitest';

import { handlesAt, LOCATIONS } from '../locations.ts';

const SEATS = [
  { hall: 'east', number: 1, isFree: true, price: 5, code: Uint8Array.of(1), guest: null, path: ['a'] },
  { hall: 'west', number: 2, isFree: true, price: 9, code: Uint8Array.of(2), guest: 'ada', path: ['b', 'c'] },
];
type Seat = (typeof SEATS)[number];
/** Without types, as in JavaScript. */
type Calls = Record<string, (...given: unknown[]) => unknown> & { by: Record<string, Calls> };
type Use = (calls: Calls, given: unknown) => unknown;

const DEFINITION = {
  key: (seat: Seat) => [seat.hall, seat.number] as const,
  indexes: {
    free: (seat: Seat) => seat.isFree,
    price: (seat: Seat) => seat.price,
    code: { of: (seat: Seat) => seat.code, unique: true },
    guest: (seat: Seat) => [seat.hall, seat.guest] as const,
    path: (seat: Seat) => seat.path as [string],
  },
};

const KEY_USES: Use[] = [
  (calls, key) => calls['get']!(key),
  (calls, key) => calls['getEntry']!(key),
  (calls, key) => calls['has']!(key),
  (calls, key) => calls['getMany']!([['east', 1], key]),
  (calls, key) => calls['delete']!(key),
];
const RANGE_USES: Use[] = [
  (calls, range) => calls['count']!(range),
  (calls, range) => calls['page']!(range),
  (calls, range) => (calls['keys']!(range) as { toArray(): unknown }).toArray(),
  async (calls, range) => {
    for await (const _ of calls['entries']!(range) as AsyncIterable<unknown>) break;
  },
];
const clear: Use = (calls, range) => calls['clear']!(range);

/** Whether two calls in a row are refused. Any other error, or a difference between them, fails. */
async function isRefused(call: () => unknown): Promise<boolean> {
  const once = (): Promise<boolean> =>
    (async () => call())().then(
      () => false,
      (error: unknown) => (expect(error).toMatchObject({ code: 'VALIDATION_TYPE' }), true),
    );
  const first = await once();
  expect(await once()).toBe(first);
  return first;
}

async function openAt(location: (typeof LOCATIONS)[number]): Promise<[seats: Calls, values: Calls]> {
  const [db] = await handlesAt(location);
  const seats = await db.collection('seats', DEFINITION);
  await seats.putMany(SEATS);
  await db.putMany([7, 'settings', ['user', 7], ['order', '12']].map((key) => [key as string, 0] as const));
  return [seats, db] as never;
}

describe.for(LOCATIONS)('in %s', (location) => {
  test.for(['alone', 'in a transaction'])('%s', async (place) => {
    const [seats, values] = await openAt(location);
    const check = async (calls: Calls, uses: Use[], right: unknown[], wrong: unknown[]): Promise<void> => {
      for (const use of uses)
        for (const given of [...wrong, ...right]) {
          const call = (): unknown =>
            place === 'alone' ? use(calls, given) : calls['transaction']!((tx: Calls) => use(tx, given));
          expect([String(use), given, await isRefused(call)]).toEqual([
            String(use),
            given,
            wrong.includes(given),
          ]);
        }
    };
    const wrongKeys = [['east', 'x'], ['east', 1n], 1, [1, 1]];
    await check(seats, KEY_USES, [['east', 2], ['north', 1], ['east', 1, 1], 'east'], wrongKeys);
    await check(seats, [(calls, key) => calls['update']!(key, () => SEATS[0])], [], wrongKeys);
    await check(values, KEY_USES, ['7', 'user', new Date(0), ['user', '7'], ['order', 12]], []);

    const wrongRanges = [
      { gte: 1 },
      { lte: null },
      { lt: ['east', '5'] },
      { prefix: [1] },
      { prefix: 'east' },
    ];
    const rightRanges = [{ gte: 'a' }, { prefix: ['east'] }, { startsWith: 'ea' }, { gt: ['east', null] }];
    await check(seats, RANGE_USES, rightRanges, wrongRanges);
    await check(seats, [clear], [], wrongRanges);
    const words = ['u1', 'é', 'e\u0301', '用', '\u{1d7d8}'].map((prefix) => ({ prefix }));
    await check(
      values,
      [...RANGE_USES, clear],
      [{ prefix: ['user', 'me'] }, { prefix: 'price:' }],
      [{ gte: ['user', '1'] }, { prefix: ['order', 12] }, ...words],
    );

    const query: Use = (calls, given) => {
      const [index, name, range] = given as [string, string, unknown];
      return calls.by[index]![name]!(range);
    };
    const rightQueries = [
      ['free', 'get', false],
      ['price', 'count', { gt: null, lt: Uint8Array.of(0xff) }],
      ['guest', 'count', { eq: ['west', null] }],
      ['guest', 'count', { eq: ['east', 'bob'] }],
      ['guest', 'count', { prefix: ['west'] }],
      ['guest', 'get', 'west'],
      ['path', 'get', 'b'],
      ['path', 'get', ['b', 'c', 'd']],
    ];
    await check(seats, [query], rightQueries, [
      ['free', 'get', 1],
      ['free', 'count', { eq: 'yes' }],
      ['price', 'count', { eq: true }],
      ['price', 'page', { lt: '10' }],
      ['price', 'clear', { eq: '5' }],
      ['price', 'count', { lt: null }],
      ['price', 'count', { gte: Uint8Array.of(1) }],
      ['code', 'get', '01'],
      ['guest', 'count', { eq: ['west', 3] }],
      ['guest', 'count', { prefix: 'west' }],
    ]);
    expect([await seats['count']!(), await values['count']!()]).toEqual([2, 4]);
  });

  test('a watch is refused too, and calls on an empty collection decide nothing', async () => {
    const [seats] = await openAt(location);
    await seats['clear']!();
    for (let count = 0; count < 20; count += 1) await seats['get']!(['east', '1']);
    await seats['putMany']!(SEATS);
    expect(await isRefused(() => seats['get']!(['east', '1']))).toBe(true);
    for (const options of [{ key: 1 }, { prefix: [0] }, { prefix: 'east' }])
      expect(await isRefused(() => (seats['watch']!(options) as AsyncIterator<unknown>).next())).toBe(true);
  });
});

test("an engine's synchronous ranges throw, and keys of mixed types are accepted", async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory() });
  const ids = await collection(engine, 'ids', { key: (id: string | number) => id });
  await ids.put(1);
  expect(() => ids.keys({ lt: '10' })).toThrow('the stored keys have the type number');
  await ids.put('a');
  expect([await ids.get('1'), await ids.count({ lt: 'b' })]).toEqual([undefined, 2]);
});
