/** Proves that a batch has the same result as the first write of a millisecond and as a repeat, with and without a report. */
import { AT_MEMORY } from '@htkv/development/durability';
import { resultOf } from '@htkv/development/results';
import { scaled } from '@htkv/development/trials';
import type { SingleNodeEngine } from '@htkv/engine';
import type { KeyCondition, SingleCommand } from '@htkv/state';
import { SeededRandom } from '@htkv/storage/testing';
import type { SingleInput } from '@htkv/store';
import { expect, test } from 'vitest';

import { SimulatedThreads } from '../races/simulated-threads.ts';
import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const keyOf = (random: SeededRandom): Uint8Array => Uint8Array.of(random.below(12));

function commandOf(random: SeededRandom, engine: SingleNodeEngine, now: number): SingleCommand {
  const key = keyOf(random);
  const ifVersion = random.chance(0.2) ? (engine.getEntry(key)?.version ?? 1) : undefined;
  const ifPresent = random.chance(0.1);
  if (random.chance(0.3)) return { type: 'delete', key, ifVersion, ifPresent };
  const ifAbsent = ifVersion === undefined && !ifPresent && random.chance(0.2);
  const expiresAt = random.chance(0.3) ? now + random.below(3) : undefined;
  return {
    type: 'set',
    key,
    value: random.bytes(random.below(200)),
    ifVersion,
    ifPresent,
    ifAbsent,
    expiresAt,
  };
}

function conditionOf(random: SeededRandom, engine: SingleNodeEngine): KeyCondition {
  const key = keyOf(random);
  return { key, version: random.chance(0.9) ? engine.getEntry(key)?.version : undefined };
}

test.for(['one', 'two'])('seed %s: repeats and full writes agree', (seed) => {
  const random = new SeededRandom(`repeated batches ${seed}`);
  const machines = [0, 1, 2].map(() => new SimulatedMachine({ isManual: true }));
  // With a clock of its own, an engine never repeats.
  const full = machines[0]!.open({ clock: () => machines[0]!.now });
  const [reported, direct] = [machines[1]!.open(), machines[2]!.open()];
  const results = new Set<boolean>();
  for (let round = 0; round < scaled(2000); round += 1) {
    const commands = Array.from({ length: 1 + random.below(4) }, () =>
      commandOf(random, full, machines[0]!.now),
    );
    const conditions = Array.from({ length: random.below(3) }, () => conditionOf(random, full));
    const expected = full.commitSync(commands, { ...AT_MEMORY, atomic: 'allOrNothing', conditions });
    expect(reported.commitSync(commands, { ...AT_MEMORY, atomic: 'allOrNothing', conditions })).toEqual(
      expected,
    );
    const outcomes = direct.submitSync(
      { type: 'batch', commands, atomic: 'allOrNothing', conditions },
      AT_MEMORY,
    );
    expect(outcomes).toEqual(expected.outcomes);
    results.add(expected.applied);
    if (random.chance(0.1)) for (const machine of machines) machine.now += 1;
  }
  expect(results.size).toBe(2);
  for (const engine of [reported, direct]) expect([...engine.fullEntries()]).toEqual([...full.fullEntries()]);
});

test('each caller of a group has a promise of its own, with its own result', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  const done = [engine.put('a', '1'), engine.delete('a'), engine.put('b', '2')];
  expect(done[0]).not.toBe(done[1]);
  expect(await machine.runUntil(Promise.all(done))).toEqual(['applied', 'removed', 'applied']);
  expect(machine.afterPowerLoss().open().size).toBe(1);
});

const set = (key: string): SingleInput => ({ type: 'set', key, value: 'v' });

test('a repeat takes a key for absent from the moment that it expires', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  engine.putSync('key', 'v', { ...AT_MEMORY, ttl: 1 });
  const isAbsent = (): boolean => {
    engine.putSync('first of its millisecond', '', AT_MEMORY);
    return engine.commitSync([set('other')], { ...AT_MEMORY, conditions: [{ key: 'key' }] }).applied;
  };
  expect(isAbsent()).toBe(false);
  machine.now += 1;
  expect(isAbsent()).toBe(true);
});

test('the first system keys are announced by a manifest, also in a repeat', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  const manifests = (): string[] => machine.disk.list(DIRECTORY).filter((name) => /manifest/i.test(name));
  engine.submitBatchSync([set('a'), set('b')], AT_MEMORY);
  const before = manifests();
  engine.submitBatchSync([set('a'), set('b')], AT_MEMORY);
  expect(manifests()).toEqual(before);
  engine.submitBatchSync(
    ['a', 'b'].map((key) => ({ ...set(key), system: 'test' })),
    AT_MEMORY,
  );
  expect(manifests()).not.toEqual(before);
});

test('a repeat continues after the versions of other threads', () => {
  const threads = new SimulatedThreads();
  const main = threads.open({}).engine;
  const engines = [main, threads.attach(main.share()).engine];
  const versions = [0, 1, 0, 1, 0, 1].flatMap(
    (thread, round) => engines[thread]!.commitSync([set(`a${round}`), set(`b${round}`)], AT_MEMORY).versions,
  );
  expect(versions).toEqual(versions.map((_, index) => versions[0]! + index));
});

test('flush reports a lost write that only a refused repeat has waited for', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  for (const key of ['a', 'b', 'c']) engine.putSync(key, 'written', { durability: 'os' });
  engine.putSync('lost', 'v', AT_MEMORY);
  expect(engine.parts.committer.hasUnwatched).toBe(true);
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', effect: 'prefix' });
  const refused = engine.commit([set('other')], { conditions: [{ key: 'lost' }], durability: 'os' });
  expect(await machine.runUntil(resultOf(refused))).toBe('STORAGE_NO_SPACE');
  expect(await machine.runUntil(resultOf(engine.flush()))).toBe('STORAGE_NO_SPACE');
});
