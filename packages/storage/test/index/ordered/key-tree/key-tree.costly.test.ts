/**
 * Proves that the tree holds what a sorted list of the same keys holds: keys with long parts in common, keys that are
 * the beginning of others, the empty and the longest key; added, removed, and listed from any bound in both directions.
 * Keys and steps are random by seed.
 */
import { errorCode, utf8 } from '@htkv/base';
import { SeededRandom } from '@htkv/storage/testing';
import { describe, expect, test } from 'vitest';

import { EVERYTHING, TreeTrial } from './tree-trial.ts';

/** Makes keys; the ones of a kind are close to each other in a way of their own. */
const KINDS: Readonly<Record<string, (random: SeededRandom) => Uint8Array>> = {
  'short and dense': (random) =>
    Uint8Array.from({ length: random.below(4) }, () => random.pick([0, 1, 2, 0x7f, 0x80, 0xff])),
  'with long parts in common': (random) => {
    const parts = Array.from({ length: 1 + random.below(3) }, () =>
      Array.from({ length: random.pick([1, 7, 8, 9, 20]) }, () => random.pick([65, 65, 65, 65, 255])),
    );
    return Uint8Array.from([...parts.flat(), random.below(3)]);
  },
  'beginnings of each other': (random) => new Uint8Array(random.below(60)).fill(random.pick([7, 7, 7, 8])),
  'of one byte at every place': (random) =>
    Uint8Array.from([random.below(256), random.below(256)].slice(random.below(2))),
  random: (random) => random.bytes(16),
  'long and short': (random) => {
    const key = new Uint8Array(random.chance(0.97) ? random.below(400) : random.below(65_536)).fill(5);
    for (let change = random.below(3); change > 0 && key.length > 0; change -= 1) {
      key[random.below(Math.min(key.length, random.pick([4, 300, 65_536])))] = random.below(8);
    }
    return key;
  },
};

describe.for(Object.entries(KINDS))('keys %s', ([name, make]) => {
  test('are what a sorted list of them is, through every change', () => {
    const random = new SeededRandom(`key tree, ${name}`);
    const trial = new TreeTrial();
    const known: Uint8Array[] = [];
    const some = (): Uint8Array =>
      known.length > 0 && random.chance(0.7) ? random.pick(known) : make(random);
    for (let step = 0; step < 4000; step += 1) {
      // The tree fills, and empties again.
      const growth = step < 2000 ? 0.7 : 0.3;
      const key = some();
      if (random.chance(growth)) {
        const fresh = make(random);
        known.push(fresh);
        trial.insert(fresh);
      } else trial.remove(key);
      if (step % 8 !== 0) continue;
      const range = {
        lower: random.chance(0.7) ? some() : undefined,
        lowerInclusive: random.chance(0.5),
        upper: random.chance(0.7) ? some() : undefined,
        upperInclusive: random.chance(0.5),
      };
      trial.check(range, random.chance(0.5), random.pick([1, 2, 5, 1000]));
      if (step % 200 === 0) trial.check(EVERYTHING, step % 400 === 0);
    }
    expect(trial.size).toBeGreaterThan(5);
  });

  test('are the same if they are added and removed in order, few or many at a time', () => {
    const random = new SeededRandom(`in order, ${name}`);
    const trial = new TreeTrial();
    const known = Array.from({ length: 1000 }, () => make(random));
    for (let step = 0; step < 60; step += 1) {
      const share = random.pick([0.01, 0.2, 0.6, 0.95]);
      const keys = known.filter(() => random.chance(share));
      trial.changeSorted(keys, step % 2 === 0 ? 'insertSorted' : 'removeSorted');
      trial.check();
    }
    trial.changeSorted(known, 'removeSorted');
    expect(trial.tree.isEmpty).toBe(true);
  });

  test('leave their memory when all of them are removed', () => {
    const random = new SeededRandom(`emptying, ${name}`);
    const trial = new TreeTrial();
    const keys = Array.from({ length: 500 }, () => make(random));
    for (const key of keys) trial.insert(key);
    const { bytesTaken } = trial.nodes;
    for (const left = keys.slice(); left.length > 0;) {
      trial.remove(left.splice(random.below(left.length), 1)[0]!);
    }
    expect([trial.size, trial.tree.isEmpty]).toEqual([0, true]);
    trial.check();
    for (const key of keys) trial.insert(key);
    trial.check();
    expect(trial.nodes.bytesTaken).toBeLessThan(bytesTaken * 1.5);
  });
});

test('the empty key, the longest ones and those between them', () => {
  const trial = new TreeTrial();
  const longest = new Uint8Array(65_535).fill(1);
  const other = longest.slice();
  other[65_534] = 2;
  const early = longest.slice();
  early[9] = 0;
  const keys = [
    new Uint8Array(),
    longest,
    longest.subarray(0, 65_534),
    other,
    early,
    longest.subarray(0, 8),
    Uint8Array.of(1),
  ];
  for (const key of keys) trial.insert(key);
  for (const reverse of [false, true]) {
    trial.check(EVERYTHING, reverse);
    for (const lower of keys) {
      for (const upper of keys) {
        trial.check({ lower, lowerInclusive: reverse, upper, upperInclusive: !reverse }, reverse);
      }
    }
  }
  for (const key of keys) {
    trial.remove(key);
    trial.check();
  }
});

test('keys of which each is the beginning of the next take little memory', () => {
  const trial = new TreeTrial(2 ** 22);
  const longest = new Uint8Array(12_000);
  for (let length = longest.length; length >= 0; length -= 1) trial.tree.insert(longest, length);
  const lengths = (reverse: boolean): number[] =>
    trial.range(EVERYTHING, reverse, 12_001).map((key) => key.length);
  const expected = Array.from({ length: 12_001 }, (_, length) => length);
  expect(lengths(false)).toEqual(expected);
  expect(lengths(true)).toEqual(expected.reverse());
});

test.for([
  ['random ones of 16 bytes', 28, (random: SeededRandom): Uint8Array => random.bytes(16)],
  [
    'of users',
    12,
    (random: SeededRandom): Uint8Array => utf8(`tenant:${random.below(50)}:user:${random.below(10 ** 7)}`),
  ],
] as const)('keys take little more than what they do not share: %s', ([, bytes, make]) => {
  const random = new SeededRandom('bytes per key');
  const trial = new TreeTrial(2 ** 25);
  let count = 0;
  while (count < 100_000) if (trial.tree.insert(make(random))) count += 1;
  expect(trial.nodes.bytesTaken / count).toBeLessThan(bytes);
});

test('a full tree reports that, and takes keys when there is space again', () => {
  const random = new SeededRandom('full tree');
  const trial = new TreeTrial(8192);
  const keys: Uint8Array[] = [];
  let failure: unknown;
  while (failure === undefined) {
    const key = random.bytes(4);
    try {
      trial.insert(key);
      keys.push(key);
    } catch (error) {
      failure = error;
    }
  }
  expect(errorCode(failure)).toBe('STORAGE_ORDER_FULL');
  trial.check();
  for (const key of keys) trial.remove(key);
  trial.check();
  for (const key of keys.slice(0, 10)) trial.insert(key);
  trial.check();
});
