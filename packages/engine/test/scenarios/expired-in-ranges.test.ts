/** Proves that ranges pass expired entries once, and still show everything that is written among them. */
import { AT_MEMORY } from '@htkv/development/durability';
import { scaled } from '@htkv/development/trials';
import { prefixed, type RangeOptions, type SingleNodeEngine } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const text = new TextDecoder();

function keyOf(index: number): string {
  return `job ${String(index).padStart(5, '0')}`;
}

function texts(keys: Iterable<Uint8Array>): string[] {
  return Array.from(keys, (key) => text.decode(key));
}

test.for([false, true])('a queue does not pass its expired jobs again; reverse: %s', (reverse) => {
  const machine = new SimulatedMachine({ isManual: true });
  let looks = 0;
  // The clock is read for each entry with an expiry time that a range looks at.
  const engine = machine.open({ clock: () => ((looks += 1), machine.now) });
  const job = (index: number): string => keyOf(reverse ? 9_999 - index : index);
  for (let index = 0; index < 5_000; index += 1) engine.putSync(job(index), '', { ttl: 1_000 });
  for (let index = 5_000; index < 5_100; index += 1) engine.putSync(job(index), '');
  machine.now += 1_000;
  const take = (): string[] => {
    const keys = texts(engine.keys({ prefix: 'job ', limit: 1, reverse }));
    engine.deleteSync(keys[0]!);
    return keys;
  };
  expect(take()).toEqual([job(5_000)]);
  looks = 0;
  for (let index = 5_001; index < 5_100; index += 1) expect(take()).toEqual([job(index)]);
  expect(looks).toBeLessThan(1_000);
  engine.putSync(job(2_500), 'again');
  expect(take()).toEqual([job(2_500)]);
  engine.closeSync();
});

test('an expiry time of 0 has passed, in memory and after opening', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const check = (engine: SingleNodeEngine): void => {
    expect(texts(engine.keys())).toEqual(['a', 'c']);
    expect(Array.from(engine.fullEntries(), ([, entry]) => entry.expiresAt)).toEqual([undefined, undefined]);
    expect([engine.count(), engine.size]).toEqual([2, 2]);
    engine.closeSync();
  };
  const engine = machine.open();
  engine.putSync('a', '');
  engine.putSync('b', '', { expiresAt: 0 });
  engine.putSync('c', '');
  check(engine);
  check(machine.open());
});

test('a snapshot shows what had not expired at its time', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  for (let index = 0; index < 100; index += 1) engine.putSync(keyOf(index), '', { ttl: 1_000 });
  using snapshot = engine.snapshot();
  machine.now += 1_000;
  expect([engine.count(), snapshot.count(), engine.count()]).toEqual([0, 100, 0]);
});

test('an entry that a rollback brings back is shown', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  for (let index = 0; index < 100; index += 1) engine.putSync(keyOf(index), '', { ...AT_MEMORY, ttl: 1_000 });
  engine.putSync(keyOf(50), 'lasting', { durability: 'disk' });
  engine.putSync(keyOf(50), 'brief', { ...AT_MEMORY, ttl: 1_000 });
  machine.now += 1_000;
  expect(engine.count()).toBe(0);
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
  expect(() => engine.putSync('other', '', { durability: 'disk' })).toThrow('space');
  expect(texts(engine.keys())).toEqual([keyOf(50)]);
});

function randomRange(random: SeededRandom, key: () => string): RangeOptions {
  return {
    ...random.pick([{}, { gt: key() }, { gte: key() }]),
    ...random.pick([{}, { lt: key() }, { lte: key() }]),
    reverse: random.pick([false, true]),
    limit: random.pick([1, 3, 1_000]),
  };
}

/** By point reads. */
function expected(engine: SingleNodeEngine, all: readonly string[], range: RangeOptions): string[] {
  const { gt = '', gte = '', lt = '~', lte = '~', reverse, limit } = range;
  const keys = all.filter((key) => key > gt && key >= gte && key < lt && key <= lte && engine.has(key));
  return (reverse === true ? keys.toReversed() : keys).slice(0, limit);
}

test.for(['a', 'b', 'c'])(
  'ranges agree with point reads while most entries expire; seed %s',
  async (seed) => {
    const random = new SeededRandom(seed);
    const machine = new SimulatedMachine();
    const engine = machine.open({ maxSegmentSize: 2 ** 16 });
    const part = prefixed(engine, 'job ');
    const all = Array.from({ length: 120 }, (_, index) => keyOf(index));
    const key = (): string => random.pick(all);
    for (let step = 1; step <= scaled(3_000, 600); step += 1) {
      const ttl = random.pick([1, 2, 5, 20, 200, 0]);
      if (ttl === 0) engine.deleteSync(key());
      else engine.putSync(key(), '', step % 97 === 0 ? {} : { ttl });
      // System keys are another key space.
      engine.submitSync({ type: 'set', system: 'other', key: key(), value: '', expiresAt: machine.now + 1 });
      machine.now += 1;
      if (step % 500 === 0) await engine.runCompactionNow();
      const range = randomRange(random, key);
      expect(texts(engine.keys(range))).toEqual(expected(engine, all, range));
      const first = { reverse: range.reverse, limit: 1 };
      expect(texts(part.keys(first)).map((rest) => `job ${rest}`)).toEqual(expected(engine, all, first));
    }
    engine.closeSync();
  },
);
