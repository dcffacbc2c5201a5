/** Proves that expiry times are those of a map by address, wherever in the log their records are. */
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { ExpiryTimes } from '../../../src/index/expiry/expiry-times.ts';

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
    expect([...expiryTimes.until(step / 2)].toSorted((left, right) => left - right)).toEqual(due);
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
