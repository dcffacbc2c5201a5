/**
 * Proves what `commit` returns about each command beyond its outcome: whether its key was there, the version
 * that was written, whether anything was applied, and the sequence.
 */
import { errorOf } from '@htkv/development/results';
import type { SingleNodeEngine } from '@htkv/engine';
import { beforeEach, expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

let machine: SimulatedMachine;
let engine: SingleNodeEngine;

beforeEach(() => {
  machine = new SimulatedMachine({ now: 1_000 });
  engine = machine.open();
});

const set = (key: string, value = 'v') => ({ type: 'set', key, value }) as const;
const remove = (key: string) => ({ type: 'delete', key }) as const;

test('it returns which keys were there, in the order of the commands', async () => {
  await engine.put('a', '1');
  const commit = await engine.commit([set('a'), set('b'), remove('b'), remove('b'), remove('never')]);
  expect(commit.outcomes).toEqual(['applied', 'applied', 'removed', 'removed', 'removed']);
  expect(commit.existed).toEqual([true, false, true, false, false]);
  expect(commit.applied).toBe(true);
});

test('the versions are those of the records, and none where nothing was written', async () => {
  const { versions } = await engine.commit([set('a'), set('b'), remove('never')]);
  expect(versions).toEqual([engine.getEntry('a')!.version, engine.getEntry('b')!.version, undefined]);
  expect(await engine.put('a', '2', { ifVersion: versions[0] })).toBe('applied');
  const removed = engine.commitSync([remove('a')]);
  expect(removed.versions[0]).toBeGreaterThan(versions[0]!);
});

test('the sequence is that of the last write', async () => {
  const first = await engine.commit([set('a'), set('b')]);
  expect(first.sequence).toBe(engine.latestSequence());
  engine.putSync('c', '1');
  const idle = engine.commitSync([remove('never')]);
  expect(idle.sequence).toBe(engine.latestSequence());
  expect(idle.sequence).toBe(first.sequence + 1);
  const watch = engine.watch({ since: first.sequence });
  await engine.flush();
  expect((await watch.next()).value).toMatchObject({ type: 'set', sequence: first.sequence + 1 });
  await watch.return();
});

test('a refused all-or-nothing batch says that nothing was applied', async () => {
  await engine.put('a', '1');
  const { sequence } = await engine.commit([]);
  const refused = await engine.commit([set('b'), { ...set('a'), ifAbsent: true }], {
    atomic: 'allOrNothing',
  });
  expect(refused).toEqual({
    applied: false,
    outcomes: ['applied', 'conflict'],
    existed: [false, true],
    versions: [undefined, undefined],
    sequence,
  });
  expect(engine.has('b')).toBe(false);
});

test('a batch that skips a command was applied, unless it skips all', () => {
  engine.putSync('a', '1');
  const conflict = { ...set('a'), ifAbsent: true } as const;
  expect(engine.commitSync([conflict, set('b')], { atomic: 'perItem' })).toMatchObject({
    applied: true,
    outcomes: ['conflict', 'applied'],
    versions: [undefined, expect.any(Number)],
  });
  expect(engine.commitSync([conflict])).toMatchObject({ applied: false, existed: [true] });
});

test('conditions on other keys take text, and are checked even without commands', () => {
  const { version } = (engine.putSync('a', '1'), engine.getEntry('a')!);
  expect(engine.commitSync([], { conditions: [{ key: 'a', version }] }).applied).toBe(true);
  expect(engine.commitSync([], { conditions: [{ key: 'a' }] }).applied).toBe(false);
  expect(engine.commitSync([set('a'), set('b')], { conditions: [{ key: 'b', version: 1 }] })).toMatchObject({
    applied: false,
    outcomes: ['conflict', 'conflict'],
    existed: [true, false],
    versions: [undefined, undefined],
  });
});

test('a range that was read must have the same keys and versions', () => {
  engine.putManySync([
    ['a1', '1'],
    ['a2', '2'],
  ]);
  const read = { prefix: 'a', versions: engine.versions({ prefix: 'a' }).toArray() };
  const reversed = { gte: 'a', lt: 'b', versions: read.versions.toReversed() };
  expect(engine.commitSync([set('b')], { ranges: [read, reversed] }).applied).toBe(true);
  expect(engine.commitSync([set('a3')], { ranges: [read] }).applied).toBe(true);
  expect(engine.commitSync([set('c')], { ranges: [read] }).applied).toBe(false);
  expect(engine.commitSync([set('c')], { ranges: [{ prefix: 'd', versions: [] }] }).applied).toBe(true);
});

test('an entry that has expired was not there', () => {
  engine.putSync('a', '1', { ttl: 10 });
  machine.advance(10);
  expect(engine.commitSync([remove('a')]).existed).toEqual([false]);
});

test('an unknown option is refused, with nothing written', () => {
  const refused: readonly object[] = [
    { ifAbsent: true },
    { conditions: [{ key: 5 }] },
    { atomic: 'no' },
    { ranges: [{ prefix: 'a' }] },
    { ranges: [{ versions: ['a'] }] },
    { ranges: [{ versions: [['a', '1']] }] },
    { ranges: [{ limit: 5, versions: [] }] },
  ];
  for (const options of refused) {
    const error = errorOf(() => engine.commitSync([set('a')], options));
    expect(error).toMatchObject({ code: 'VALIDATION_TYPE' });
  }
  expect(engine.size).toBe(0);
});
