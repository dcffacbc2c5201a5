/**
 * Proves that a commit thread which wakes late writes nothing stale,
 * and that no awaited write depends on its message.
 */
import type { SingleNodeEngine } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG = { memoryBudget: 2 ** 20, maxSegmentSize: 2 ** 22 };
const SEEDS = [1, 2, 3, 4, 5, 6];

/** An engine whose commit thread is up and idle. */
async function started(seed: number): Promise<{ machine: SimulatedMachine; engine: SingleNodeEngine }> {
  const machine = new SimulatedMachine({ isManual: true, concurrency: new SeededRandom(seed) });
  const engine = machine.open(CONFIG);
  while ((machine.thread?.jobs ?? 0) === 0) await machine.runUntil(engine.put('warm', 'up'));
  await machine.settle();
  return { machine, engine };
}

/** Runs until the commit thread has claimed the job of a write, and leaves it there for `stallMs`. */
async function stallInJob(
  machine: SimulatedMachine,
  engine: SingleNodeEngine,
  stallMs: number,
): Promise<void> {
  const thread = machine.thread!;
  thread.nextStallMs = stallMs;
  thread.stallsOnlyInJobs = true;
  for (let turns = 1; thread.nextStallMs > 0; turns += 1) {
    await machine.turn();
    machine.advance(1);
    // The write may wait for a timer, or have been committed without the thread.
    if (turns % 20 === 0) void engine.put('warm', 'up');
  }
}

function valueOf(index: number): string {
  return String(index).padEnd(10_000, '.');
}

test.for(SEEDS)('a stall while the ring is written over damages nothing, seed %i', async (seed) => {
  const { machine, engine } = await started(seed);
  const first = engine.put('key:0', valueOf(0));
  await stallInJob(machine, engine, 6000);
  for (let index = 1; index < 200; index += 1) engine.putSync(`key:${index}`, valueOf(index));
  await machine.runUntil(Promise.all([first, engine.flush()]));
  await machine.runFor(10_000);
  expect(machine.thread!.timeOuts).toBeGreaterThan(0);
  expect((await machine.runUntil(engine.verify())).findings).toEqual([]);
  expect(engine.getString('key:0')).toBe(valueOf(0));
  engine.closeSync();
});

test('a thread that may be alive and never responds ends writing, and keeps the directory until it has', async () => {
  const { machine, engine } = await started(1);
  const stalled = engine.put('key', 'value').catch((error: unknown) => error);
  await stallInJob(machine, engine, 600_000);
  expect(() => engine.closeSync()).toThrow(expect.objectContaining({ code: 'ENGINE_COMMIT_UNKNOWN' }));
  expect(await stalled).toMatchObject({ code: 'ENGINE_COMMIT_UNKNOWN' });
  expect(() => machine.open(CONFIG)).toThrow(expect.objectContaining({ code: 'STORAGE_LOCKED' }));
  await machine.runFor(600_000);
  await machine.settle();
  await expect.poll(() => machine.disk.lockCount).toBe(0);
  const again = machine.open(CONFIG);
  expect(again.getString('warm')).toBe('up');
  again.closeSync();
});

test.for(SEEDS)('a write resolves although the message of its commit is lost, seed %i', async (seed) => {
  const { machine, engine } = await started(seed);
  machine.thread!.losesMessage = true;
  const before = machine.now;
  expect(await machine.runUntil(engine.put('key', 'value'))).toBe('applied');
  expect(machine.now - before).toBeLessThanOrEqual(1000);
  engine.closeSync();
});

test('a write resolves although the commit thread never begins its job', async () => {
  const { machine, engine } = await started(1);
  machine.thread!.step = () => undefined;
  expect(await machine.runUntil(engine.put('key', 'value'))).toBe('applied');
  expect(machine.afterPowerLoss().open(CONFIG).getString('key')).toBe('value');
  engine.closeSync();
});
