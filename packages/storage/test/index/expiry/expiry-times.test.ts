/** Proves that expiry times are those of a map by address, wherever in the log their records are. */
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { ExpiryTimes, keptExpiry } from '../../../src/index/expiry/expiry-times.ts';

test('it holds what a map would', () => {
  const random = new SeededRandom('expiryTimes');
  const model = new Map<number, number>();
  const expiryTimes = new ExpiryTimes();
  for (let step = 0; step < 20_000; step += 1) {
    // A few near each other, in the first part of the log, around its middle and at the end of all addresses.
    const address = (random.pick([0, 2 ** 16 - 20, 2 ** 31 - 20, 2 ** 32 - 40]) + random.below(40)) >>> 0;
    if (random.chance(0.5)) {
      expiryTimes.set(address, step);
      model.set(address, step);
    } else {
      expiryTimes.delete(address);
      model.delete(address);
    }
    if (step % 100 > 0) continue;
    const byAddress = ([left]: readonly [number, number], [right]: readonly [number, number]): number =>
      left - right;
    const expected = [...model].toSorted(byAddress);
    expect([...expiryTimes].toSorted(byAddress)).toEqual(expected);
    const due = expected.filter(([, expiry]) => expiry <= step / 2).map(([address]) => address);
    expect([...expiryTimes.addressesUntil(step / 2)].toSorted((left, right) => left - right)).toEqual(due);
    expect(expiryTimes.countUntil(step / 2, undefined)).toBe(due.length);
    expect([...ExpiryTimes.from(expected)].toSorted(byAddress)).toEqual(expected);
  }
});

test('a mebibyte full of the shortest records is held, thinned out and filled again', () => {
  const expiryTimes = new ExpiryTimes();
  const first = 3 * 2 ** 16;
  const model = new Map<number, number>();
  for (const round of [1, 2, 3]) {
    for (let unit = 0; unit < 2 ** 16; unit += 4) {
      expiryTimes.set(first + unit, round * unit);
      model.set(first + unit, round * unit);
    }
    for (let unit = 0; unit < 2 ** 16; unit += 4 * (round + 1)) {
      expiryTimes.delete(first + unit);
      model.delete(first + unit);
    }
    expect(new Map(expiryTimes)).toEqual(model);
  }
  for (const address of model.keys()) expiryTimes.delete(address);
  expect([...expiryTimes]).toEqual([]);
});

test('what it remembers of earlier searches never changes a result', () => {
  const random = new SeededRandom('searches');
  const model = new Map<number, number>();
  const expiryTimes = new ExpiryTimes();
  for (let step = 0; step < 6000; step += 1) {
    const address = random.below(4) * 2 ** 16 + random.below(1 + (step >> 5));
    const time = Math.max(0, step + random.below(600) - 100);
    if (random.chance(0.4)) {
      expiryTimes.delete(address);
      model.delete(address);
    } else {
      expiryTimes.set(address, keptExpiry(time, random.chance(0.3) || undefined));
      model.set(address, time);
    }
    if (!random.chance(0.1)) continue;
    // Snapshots and the sweep ask for earlier times.
    const now = step - random.pick([0, 0, 50, 3000]);
    const due = [...model].flatMap(([each, expiresAt]) => (expiresAt <= now ? each : []));
    expect(expiryTimes.hasFewUntil(now, Infinity, due.length)).toBe(true);
    expect([new Set(expiryTimes.addressesUntil(now)), expiryTimes.size]).toEqual([new Set(due), model.size]);
  }
});

test('only parts with expired times cost a search, and one that has found too many is not repeated', () => {
  const times = Array.from({ length: 8000 }, (_, at) => [at * 64, 100 + at] as const);
  const expiryTimes = ExpiryTimes.from(times);
  const hasFew = (time: number): boolean[] =>
    [100, 2500].map((testsMax) => expiryTimes.hasFewUntil(time, testsMax, 10));
  expect([hasFew(99), hasFew(150), hasFew(9000)].join(' ')).toBe('true,true false,true false,false');
  expect([expiryTimes.addressesUntil(150).length, hasFew(150)]).toEqual([51, [false, false]]);
  for (const address of expiryTimes.addressesUntil(150)) expiryTimes.delete(address);
  expect(hasFew(150)).toEqual([true, true]);
});
