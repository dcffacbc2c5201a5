/** Proves that keys come out of the runs in order, each with its record, whatever they have in common. */
import { compareBytes } from '@htkv/base';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { KEY_HEADER, KEY_LENGTH } from '../../../src/index/ordered/key-run.ts';
import { KeyRuns } from '../../../src/index/ordered/key-runs.ts';

const KINDS: Readonly<Record<string, (random: SeededRandom) => Uint8Array>> = {
  random: (random) => random.bytes(16),
  short: (random) => random.bytes(random.below(4)),
  'beginnings of each other': (random) => new Uint8Array(random.below(400)).fill(random.pick([0, 0, 0, 1])),
  'with long parts in common': (random) =>
    Uint8Array.from([
      ...new Uint8Array(20).fill(7),
      random.below(3),
      ...new Uint8Array(9),
      ...random.bytes(2),
    ]),
  'of all lengths': (random) =>
    new Uint8Array(random.chance(0.001) ? 65_535 : random.below(40)).fill(random.below(9)),
};

test.for(Object.entries(KINDS))('keys %s', ([name, make]) => {
  const random = new SeededRandom(`key runs, ${name}`);
  const runs = new KeyRuns();
  const keys = Array.from({ length: 40_000 }, () => make(random));
  for (const [index, key] of keys.entries()) {
    const words = new Int32Array(Math.ceil(key.length / 4));
    new Uint8Array(words.buffer).set(key);
    runs.add(words, 0, key.length, index, -index);
  }
  runs.beginMerge();
  const found: Uint8Array[] = [];
  const records = new Set<number>();
  for (let run = runs.current; run !== undefined; run = runs.current) {
    const { at, words, bytes } = run;
    const start = (at + KEY_HEADER) * 4;
    const key = bytes.subarray(start, start + words[at + KEY_LENGTH]!);
    found.push(key);
    const record = words[at]!;
    records.add(record);
    if (compareBytes(key, keys[record]!) !== 0 || words[at + 1] !== -record)
      throw new Error('another record');
    runs.next();
  }
  expect(records.size).toBe(keys.length);
  expect(found.findIndex((key, index) => index > 0 && compareBytes(found[index - 1]!, key) > 0)).toBe(-1);
});

test('sorts that overlap in time keep their own keys', () => {
  // This one leaves its memory to the next.
  new KeyRuns().beginMerge();
  const sorts = new Map<KeyRuns, number[]>();
  const collecting = [new KeyRuns(), new KeyRuns(), new KeyRuns()];
  const random = new SeededRandom('overlapping sorts');
  for (let key = 0; key < 256; key += 1) {
    const index = random.below(collecting.length);
    const runs = collecting[index]!;
    runs.add(Int32Array.of(key), 0, 1, 0, 0);
    sorts.set(runs, [...(sorts.get(runs) ?? []), key]);
    if (random.chance(0.8)) continue;
    runs.beginMerge();
    collecting[index] = new KeyRuns();
  }
  for (const runs of collecting) runs.beginMerge();
  for (const [runs, keys] of sorts) {
    const found: number[] = [];
    for (; runs.current !== undefined; runs.next())
      found.push(runs.current.words[runs.current.at + KEY_HEADER]!);
    expect(found).toEqual(keys);
  }
});
