/**
 * Proves that it makes no difference by which call something is written: two stores get the same writes in
 * two ways, one by `putSync` and `putManySync`, the other by commands, with everything else that a store does
 * in between, and their files are the same to the last bit.
 */
import { crc32 } from 'node:zlib';

import type { SingleNodeEngine } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, onTestFinished, test, vi } from 'vitest';

import { Committer } from '../../src/commit/committer.ts';
import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

type Entries = [key: string, value: Uint8Array][];
type Step = (engine: SingleNodeEngine, put: (...entries: Entries) => unknown) => void;

const KEYS = 60;
const LARGE = 300_000;

/** Mostly puts; now and then something after which a put has more to look at. */
function step(random: SeededRandom): Step {
  const key = `${random.below(KEYS)}`.repeat(1 + random.below(3));
  const value = random.bytes(random.chance(0.05) ? random.below(20_000) : random.below(100));
  const kind = random.below(100);
  const ttl = random.below(50);
  if (kind < 60) return (_, put) => put([key, value]);
  if (kind < 80) {
    const entries = Array.from({ length: random.pick([1, 2, 9, 200]) }, (_, index): Entries[0] => {
      // Some keys are there twice.
      return index % 4 === 0 ? [key, value] : [`${random.below(KEYS)}`, random.bytes(random.below(100))];
    });
    return (_, put) => put(...entries);
  }
  if (kind < 85) return (engine) => engine.deleteSync(key);
  if (kind < 88) return (engine) => engine.putSync(key, value, { ttl });
  if (kind < 91) return (engine) => engine.submitSync({ type: 'set', key, value, version: 10_000 + kind });
  if (kind < 94)
    return (engine) =>
      engine.putManySync([
        [key, value],
        ['other', value],
      ]);
  if (kind < 96) return (engine) => engine.putSync(key, value, { durability: 'os' });
  if (kind < 97) return (_, put) => put([key, new Uint8Array(LARGE).fill(kind)]);
  return (engine) => engine.putSync(key, value, { durability: 'disk' });
}

/** Checksums of the files of a store by name. */
function filesOf(machine: SimulatedMachine): Record<string, number> {
  const names = machine.disk.list(DIRECTORY).toSorted();
  return Object.fromEntries(names.map((name) => [name, crc32(machine.disk.bytesOf(`${DIRECTORY}/${name}`))]));
}

test.for(['one', 'two', 'three', 'four', 'five', 'six'])('seed %s: the files are the same', (seed) => {
  const machines = [new SimulatedMachine({ isManual: true }), new SimulatedMachine({ isManual: true })];
  const engines = machines.map((machine) => machine.open({ maxSegmentSize: 2 ** 20, memoryBudget: 2 ** 21 }));
  const [one, other] = engines as [SingleNodeEngine, SingleNodeEngine];
  const random = new SeededRandom(`one path ${seed}`);
  for (let count = 0; count < 3000; count += 1) {
    const next = step(random);
    next(one, (...entries) => {
      if (entries.length === 1) one.putSync(...entries[0]!);
      else one.putManySync(entries);
    });
    next(other, (...entries) => {
      const commands = entries.map(([key, value]) => ({ type: 'set', key, value }) as const);
      if (commands.length === 1) other.submitSync(commands[0]!);
      else other.submitBatchSync(commands);
    });
    if (random.chance(0.02)) for (const machine of machines) machine.now += 1;
  }
  expect(one.latestSequence()).toBe(other.latestSequence());
  expect([...one.entries()]).toEqual([...other.entries()]);
  for (const engine of engines) engine.closeSync();
  expect(filesOf(machines[0]!)).toEqual(filesOf(machines[1]!));
});

test('nearly all puts and deletes of a loop only append', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ durability: 'memory' });
  const reachLevelNow = vi.spyOn(Committer.prototype, 'reachLevelNow');
  onTestFinished(() => reachLevelNow.mockRestore());
  for (let count = 0; count < 1000; count += 1) {
    if (count % 10 === 9) engine.deleteSync(`${count % 300}`);
    else engine.putSync(`${count % 300}`, 'value');
  }
  expect(reachLevelNow.mock.calls.length).toBeLessThan(50);
  reachLevelNow.mockClear();
  machine.now += 1;
  engine.putSync('1', 'value');
  expect(reachLevelNow).toHaveBeenCalledOnce();
});
