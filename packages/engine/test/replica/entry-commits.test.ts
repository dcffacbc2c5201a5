/**
 * Proves what a replica needs beyond `applyEntry`: commits that are stamped and decided at the time of the log, snapshots whose
 * values are replaced, and a directory that only a follower opens.
 */
import type { BatchInput, SingleInput, TakeSnapshotOptions } from '@htkv/engine';
import { utf8 } from '@htkv/state';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const FOLLOWER = { follower: true, tombstoneGraceBy: 'commands', clock: () => 0 } as const;

function batch(...commands: SingleInput[]): BatchInput {
  return { type: 'batch', commands };
}

test('each batch gets its result, and sees those before it; what is refused or deletes nothing takes no version', async () => {
  await using engine = new SimulatedMachine().open(FOLLOWER);
  const commits = engine.applyCommitsSync(
    [
      batch({ type: 'set', key: 'a', value: '1' }, { type: 'delete', key: 'absent' }),
      {
        ...batch({ type: 'set', key: 'b', value: '' }, { type: 'set', key: 'a', value: '', ifAbsent: true }),
        atomic: 'allOrNothing',
      },
      { ...batch({ type: 'delete', key: 'a' }), conditions: [{ key: utf8('a'), version: 9 }] },
      batch({ type: 'set', key: 'a', value: '2', ifVersion: 1 }),
    ],
    {
      now: 5,
      extraWrites: (results) => [{ type: 'set', system: 'log', key: 'count', value: `${results.length}` }],
    },
  );
  expect(commits).toEqual([
    {
      applied: true,
      outcomes: ['applied', 'removed'],
      existed: [false, false],
      versions: [1, undefined],
      sequence: 1,
    },
    {
      applied: false,
      outcomes: ['applied', 'conflict'],
      existed: [false, true],
      versions: [undefined, undefined],
      sequence: 1,
    },
    { applied: false, outcomes: ['conflict'], existed: [true], versions: [undefined], sequence: 1 },
    { applied: true, outcomes: ['applied'], existed: [true], versions: [2], sequence: 2 },
  ]);
  expect(engine.getEntry('a')).toEqual({ value: utf8('2'), version: 2, timestamp: 5 });
  expect([engine.system('log').getString('count'), engine.latestSequence()]).toEqual(['4', 3]);
});

test("`now` decides, and a command's own timestamp is only stored", async () => {
  await using engine = new SimulatedMachine().open(FOLLOWER);
  const apply = (now: number, command: SingleInput) =>
    engine.applyCommitsSync([batch(command)], { now })[0]!.outcomes[0];
  apply(1, { type: 'set', key: 'k', value: 'v', expiresAt: 10 });
  expect(apply(9, { type: 'set', key: 'k', value: 'v', ifAbsent: true, timestamp: 99 })).toBe('conflict');
  expect(apply(10, { type: 'set', key: 'k', value: 'v', ifAbsent: true, timestamp: 1 })).toBe('applied');
  expect(engine.getEntry('k')?.timestamp).toBe(1);
});

test('a move takes no version and no sequence, and keeps the header of its entry', async () => {
  await using engine = new SimulatedMachine().open(FOLLOWER);
  const move = { type: 'set', key: 'k', value: 'pointer', move: 'outside', ifVersion: 1 } as const;
  const set = batch({ type: 'set', key: 'k', value: 'v', expiresAt: 10 });
  const other = batch({ type: 'set', key: 'other', value: 'v' });
  const commits = engine.applyCommitsSync(
    [set, { ...batch(move, { ...move, ifVersion: 2 }), atomic: 'perItem' }, other],
    { now: 1 },
  );
  expect(commits.map(({ outcomes, versions, sequence }) => [outcomes, versions, sequence])).toEqual([
    [['applied'], [1], 1],
    [['applied', 'conflict'], [1, undefined], 1],
    [['applied'], [2], 2],
  ]);
  expect([engine.latestSequence(), engine.getHeld('k')]).toEqual([
    2,
    { value: utf8('pointer'), version: 1, timestamp: 1, expiresAt: 10, outside: true },
  ]);
});

test('a wrong entry changes nothing', async () => {
  await using engine = new SimulatedMachine().open(FOLLOWER);
  const set = { type: 'set', key: 'k', value: 'v' } as const;
  expect(() => engine.applyCommitsSync([batch(set)], { now: -1 })).toThrow(RangeError);
  expect(() => engine.applyCommitsSync([batch(set)], { now: 1, durability: 'disk' } as never)).toThrow(
    'durability',
  );
  expect(() => engine.applyCommitsSync([set] as never, { now: 1 })).toThrow('a batch');
  expect(() => engine.applyCommitsSync([batch(set)], { now: 1, extraWrites: () => [{}] as never })).toThrow(
    TypeError,
  );
  expect(engine.latestSequence()).toBe(0);
});

test('a snapshot has what `valueOf` resolves to, however long the values are', async () => {
  await using source = new SimulatedMachine().open();
  const lengths = Array.from({ length: 5_000 }, (_, index) => (index % 1_000 === 7 ? 200_000 : index % 3));
  source.putManySync(lengths.map((_, index) => [`${index}`, 'old']));
  source.deleteSync('0');
  const copy = async (options: TakeSnapshotOptions) => {
    const machine = new SimulatedMachine();
    const target = machine.open();
    using snapshot = await source.takeSnapshot(options);
    await machine.runUntil(target.installSnapshot(snapshot));
    return target;
  };
  await using fetched = await copy({
    valueOf: async (key) => ({ value: new Uint8Array(lengths[Number(new TextDecoder().decode(key))]!) }),
  });
  expect(lengths.map((_, index) => fetched.get(`${index}`)?.length)).toEqual([
    undefined,
    ...lengths.slice(1),
  ]);

  const valueOf = () => ({ value: utf8('there'), outside: true }) as const;
  const statedPosition = { lastSequence: 7_000, latestVersion: 8_000 };
  await using referring = await copy({ valueOf, hasValuesOutside: true, statedPosition });
  expect(referring.getHeld('1')).toMatchObject({ ...valueOf(), version: source.getEntry('1')!.version });
  expect([referring.latestSequence(), referring.latestVersion()]).toEqual([7_000, 8_000]);
  await expect(copy({ valueOf })).rejects.toMatchObject({ code: 'STORAGE_VALUE_OUTSIDE' });
  await expect(copy({} as never)).rejects.toThrow('valueOf');
});

test('a store that a follower has claimed opens only as one, or for reading, until the claim is deleted', async () => {
  const machine = new SimulatedMachine();
  const claim = { system: 'follower', key: 'only' };
  const apply = async (command: SingleInput): Promise<void> => {
    await using engine = machine.open(FOLLOWER);
    engine.applyCommitsSync([batch(command)], { now: 1 });
  };
  await apply({ type: 'set', ...claim, value: '' });
  expect(() => machine.open()).toThrow(expect.objectContaining({ code: 'ENGINE_FOLLOWER' }));
  await machine.open({ readOnly: true }).close();
  await apply({ type: 'delete', ...claim });
  await using engine = machine.open();
  expect(engine.putSync('k', 'v')).toBe('applied');
});
