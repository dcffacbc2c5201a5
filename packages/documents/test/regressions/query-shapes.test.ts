/** Proves that each call warns of a key, term or bound that cannot match, and that correct calls do not. */
import { setImmediate } from 'node:timers/promises';

import { collection } from '@htkv/documents';
import { PlainValues } from '@htkv/documents/internal';
import { describe, expect, test } from 'vitest';

import { codeOf, trialEngine, warningsOfTest } from '../trial-engine.ts';

const [KEY, BOUND] = [['HTKV_KEY_TYPE'], ['HTKV_BOUND_TYPE']];
const SEATS = [
  { hall: 'east', number: 1, isFree: true, price: 5, code: Uint8Array.of(1), guest: null, path: ['a'] },
  { hall: 'west', number: 2, isFree: true, price: 9, code: Uint8Array.of(2), guest: 'ada', path: ['b', 'c'] },
];
type Seat = (typeof SEATS)[number];
/** Without types, as in JavaScript. */
type Calls = Record<string, (...given: unknown[]) => unknown> & { by: Record<string, Calls> };

async function openSeats(): Promise<Calls> {
  const seats = await collection(trialEngine(), 'seats', {
    key: (seat: Seat) => [seat.hall, seat.number] as const,
    indexes: {
      free: (seat) => seat.isFree,
      price: (seat) => seat.price,
      code: { of: (seat) => seat.code, unique: true },
      guest: (seat) => [seat.hall, seat.guest] as const,
      path: (seat) => seat.path as [string],
    },
  });
  await seats.putMany(SEATS);
  return seats as never;
}

async function openValues(): Promise<Calls> {
  const values = new PlainValues(trialEngine());
  await values.putMany([7, 'settings', ['user', 7], ['order', '12']].map((key) => [key, 0] as const));
  return values as never;
}

/** The warnings of making a call twice. The engine is in this thread, so a check takes only microtasks. */
async function warningsOf(call: () => unknown): Promise<unknown[]> {
  const warnings = warningsOfTest();
  for (let count = 0; count < 2; count += 1) {
    await codeOf(call());
    await setImmediate();
  }
  return warnings;
}

describe.for(['alone', 'in a transaction'])('%s', (place) => {
  const within = (calls: Calls, call: (calls: Calls) => unknown): Promise<unknown[]> =>
    warningsOf(() => (place === 'alone' ? call(calls) : calls['transaction']!(call)));

  test.for(['get', 'getEntry', 'has', 'delete', 'update'])('%s checks a missing key', async (name) => {
    const [seats, values] = [await openSeats(), await openValues()];
    const miss = (calls: Calls, key: unknown): Promise<unknown[]> =>
      within(calls, (own) => (name === 'update' ? own[name]!(key, () => 1) : own[name]!(key)));
    for (const key of [
      ['east', 2],
      ['north', 1],
    ])
      expect(await miss(seats, key)).toEqual([]);
    for (const key of [['east', 'x'], ['east', 1n], 'east', ['east', 1, 1], [1, 1]])
      expect([key, await miss(seats, key)]).toEqual([key, KEY]);
    for (const key of ['8', 'user', new Date(0), ['user', 'me']]) expect(await miss(values, key)).toEqual([]);
    for (const key of ['7', ['user', '7'], ['order', 12]])
      expect([key, await miss(values, key)]).toEqual([key, KEY]);
  });

  test('ranges of keys check their bounds', async () => {
    const [seats, values] = [await openSeats(), await openValues()];
    const count = (calls: Calls, range: object): Promise<unknown[]> =>
      within(calls, (own) => own['count']!(range));
    for (const range of [{ gte: 'a' }, { prefix: ['east'] }, { gt: ['east', null] }, { lt: ['east', 1, 1] }])
      expect([range, await count(seats, range)]).toEqual([range, []]);
    for (const range of [{ gte: 1 }, { lte: null }, { lt: ['east', '5'] }, { prefix: ['east', 1, 1] }])
      expect([range, await count(seats, range)]).toEqual([range, BOUND]);
    expect(await within(seats, (own) => own['clear']!({ prefix: [1] }))).toEqual(BOUND);
    expect(await count(values, { prefix: ['user', 'me'] })).toEqual([]);
    expect(await count(values, { gte: ['user', '1'] })).toEqual(BOUND);
  });

  test('indexes check their terms and bounds', async () => {
    const seats = await openSeats();
    const query = (index: string, name: string, given: unknown): Promise<unknown[]> =>
      within(seats, (own) => own.by[index]![name]!(given));
    const right = [
      ['free', 'get', false],
      ['price', 'count', { gt: null, lt: Uint8Array.of(0xff) }],
      ['guest', 'count', { eq: ['west', null] }],
      ['guest', 'count', { eq: ['east', 'bob'] }],
      ['guest', 'count', { prefix: ['west'] }],
      ['path', 'get', 'b'],
    ] as const;
    for (const [index, name, given] of right)
      expect([given, await query(index, name, given)]).toEqual([given, []]);
    const wrong = [
      ['free', 'get', 1],
      ['free', 'count', { eq: 'yes' }],
      ['price', 'count', { eq: true }],
      ['price', 'count', { lt: null }],
      ['price', 'count', { gte: Uint8Array.of(1) }],
      ['price', 'get', [5, 1]],
      ['code', 'get', '01'],
      ['guest', 'get', 'west'],
      ['guest', 'count', { eq: ['west', 3] }],
    ] as const;
    for (const [index, name, given] of wrong)
      expect([given, await query(index, name, given)]).toEqual([given, BOUND]);
  });
});

test('getMany, page and watch check too, also after many misses while the collection was empty', async () => {
  const seats = await openSeats();
  await seats['clear']!();
  for (let count = 0; count < 15; count += 1) await seats['getMany']!([['east', '1']]);
  await seats['putMany']!(SEATS);
  const signal = AbortSignal.abort();
  expect(await warningsOf(() => seats['getMany']!([['east', '1']]))).toEqual(KEY);
  expect(await warningsOf(() => seats['page']!({ gt: 0 }))).toEqual(BOUND);
  expect(await warningsOf(() => seats['watch']!({ key: 'east', signal }))).toEqual(KEY);
  expect(await warningsOf(() => seats['watch']!({ prefix: [0], signal }))).toEqual(BOUND);
});
