/**
 * Proves that an engine applies the entries of a log as a replica has to: many commands in one atomic unit end as they do one by
 * one, with what is written beside them, and nothing else changes the store.
 */
import { errorOf, resultOf } from '@htkv/development/results';
import { text, texts } from '@htkv/development/text';
import { scaled } from '@htkv/development/trials';
import type { SingleNodeEngine } from '@htkv/engine';
import { decodeCommand, digestState, digestVersions } from '@htkv/state';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

import { submissions } from '../random-submissions.ts';
import { ReplicatedLog } from '../replicated-log.ts';
import { SimulatedMachine } from '../simulated-machine.ts';

const REMEMBERING = { tombstoneGraceMs: Number.MAX_SAFE_INTEGER };

const digest = (engine: SingleNodeEngine): string =>
  digestState(engine.snapshotState(), { tombstones: true });

const set = (key: string, value: string, version: number) =>
  ({ type: 'set', key, value, version, timestamp: 1_000 + version }) as const;

test('commands in groups of any size end as they do one by one', async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.array(submissions, { minLength: 1, maxLength: 40 }),
      fc.integer({ min: 1, max: 9 }),
      async (all, size) => {
        const single = new SimulatedMachine({ now: 1_000 }).open(REMEMBERING);
        const log = new ReplicatedLog([single]);
        const outcomes: unknown[] = [];
        for (const submit of all) outcomes.push(await submit(log, single, log.now));
        const follower = new SimulatedMachine().open({ ...REMEMBERING, follower: true });
        const applied: unknown[] = [];
        for (let at = 0; at < log.entries.length; at += size) {
          const commands = log.entries.slice(at, at + size).map((entry) => decodeCommand(entry));
          applied.push(...(await follower.applyEntry(commands)).outcomes);
        }
        expect(applied).toEqual(outcomes);
        expect(digest(follower)).toBe(digest(single));
        await single.close();
        await follower.close();
      },
    ),
    { numRuns: scaled(40) },
  );
});

test('each command of an entry is decided by itself, after those before it', async () => {
  const engine = new SimulatedMachine().open({ follower: true });
  const refused = {
    type: 'batch',
    atomic: 'allOrNothing',
    commands: [set('b', '1', 2), set('a', '0', 1)],
  } as const;
  const conditional = {
    type: 'batch',
    commands: [set('c', '1', 3)],
    conditions: [{ key: new TextEncoder().encode('a'), version: 1 }, { key: new TextEncoder().encode('b') }],
    timestamp: 1_003,
  } as const;
  const { outcomes, sequence } = await engine.applyEntry(
    [set('a', '1', 1), refused, conditional],
    (decided) => [{ ...set('position', JSON.stringify(decided), 7), ifAbsent: true }],
  );
  expect(outcomes).toEqual(['applied', ['applied', 'ignoredStale'], ['applied']]);
  expect(texts(engine.keys())).toEqual(['a', 'c', 'position']);
  expect(JSON.parse(engine.getString('position')!)).toEqual(outcomes);
  expect(sequence).toBe(engine.latestSequence());
});

test('a range that an entry has changed is seen by its later commands', async () => {
  const engine = new SimulatedMachine().open();
  engine.putManySync([
    ['a1', '1'],
    ['a3', '3'],
  ]);
  const [gte, lt] = [new TextEncoder().encode('a'), new TextEncoder().encode('b')];
  const range = { gte, lt, digest: digestVersions(engine.versions({ gte, lt })) };
  const check = {
    type: 'batch',
    commands: [set('ok', '1', 900)],
    ranges: [range],
    timestamp: 2_000,
  } as const;
  expect((await engine.applyEntry([check, set('a2', '2', 901), check])).outcomes).toEqual([
    ['applied'],
    'applied',
    ['conflict'],
  ]);
});

test('an entry is there as a whole or not at all', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ follower: true });
  await engine.applyEntry([set('a', '1', 1)], () => [set('position', '1', 1)], { durability: 'memory' });
  engine.closeSync();
  const again = machine.open({ follower: true });
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', effect: 'prefix' });
  const lost = resultOf(
    again.applyEntry([set('a', '2', 2), set('b', '2', 2)], () => [set('position', '2', 2)]),
  );
  await machine.turn();
  expect(await lost).toBe('STORAGE_NO_SPACE');
  expect([again.getString('a'), again.has('b'), again.getString('position')]).toEqual(['1', false, '1']);
  const thrown = again.applyEntry([set('c', '3', 3)], () => {
    throw new Error('of the caller');
  });
  await expect(thrown).rejects.toThrow('of the caller');
  expect(again.has('c')).toBe(false);
});

test('a follower takes no other writes, and reads as ever', async () => {
  const engine = new SimulatedMachine().open({ follower: true });
  // After several entries the store appends without further checks, which must not let a single write in.
  for (const version of [1, 2, 3]) await engine.applyEntry([set('a', '1', version)]);
  expect(engine.supports.writes).toBe(false);
  for (const write of [
    () => engine.putSync('a', '2'),
    () => engine.deleteSync('a'),
    () => engine.incrementSync('a'),
    () => engine.clearSync(),
    () => engine.commitSync([set('a', '2', 9)]),
    () => engine.transactionSync((transaction) => transaction.put('a', '2')),
  ]) {
    expect(errorOf(write)).toMatchObject({ code: 'ENGINE_FOLLOWER' });
  }
  expect(await resultOf(engine.put('a', '2'))).toBe('ENGINE_FOLLOWER');
  expect(await resultOf(engine.transaction((transaction) => transaction.put('a', '2')))).toBe(
    'ENGINE_FOLLOWER',
  );
  expect(engine.transactionSync((transaction) => text(transaction.get('a')))).toBe('1');
});

test('a command without version or timestamp is refused', async () => {
  const engine = new SimulatedMachine().open();
  const bare = { type: 'set', key: 'a', value: '1' } as const;
  expect(await resultOf(engine.applyEntry([bare]))).toBe('VALIDATION_TYPE');
  expect(await resultOf(engine.applyEntry([], () => [bare]))).toBe('VALIDATION_TYPE');
  expect(await resultOf(engine.applyEntry(bare as never))).toBe('VALIDATION_TYPE');
  expect(await resultOf(engine.applyEntry([], 5 as never))).toBe('VALIDATION_TYPE');
  expect(engine.size).toBe(0);
});

test('a snapshot shows how far the log was applied, while more of it is', async () => {
  const engine = new SimulatedMachine().open({ follower: true });
  const apply = (place: number): Promise<unknown> =>
    engine.applyEntry([set('k', String(place), place)], () => [
      { type: 'set', key: 'place', value: String(place), system: 'log', version: place, timestamp: place },
    ]);
  await apply(1);
  await apply(2);
  const taking = engine.takeSnapshot();
  await apply(3);
  using snapshot = await taking;
  expect(text(snapshot.record('log', 'place'))).toBe('2');
  expect(snapshot.record('log', 'other')).toBeUndefined();
  expect(errorOf(() => snapshot.record('two words', 'place'))).toMatchObject({ code: 'VALIDATION_TYPE' });
  const copy = new SimulatedMachine().open();
  await copy.installSnapshot(snapshot);
  expect([copy.getString('k'), copy.system('log').getString('place')]).toEqual(['2', '2']);
});
