/**
 * Proves what level `os` promises to loops of awaited writes, which are committed within a turn and beside the syncs of the commit
 * thread, while segments end and that thread stalls: after a kill, a power failure, a failed sync, and on a full device.
 */
import { resultOf } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG: StoreConfig = {
  maxSegmentSize: 2 ** 16,
  memoryBudget: 2 ** 22,
  durability: 'os',
  inlineSync: true,
};
const INTERVAL_MS = 25;
const STALL_MS_MAX = 8;
/** The interval, and one sync: its stalls, and the turns that the seed lets it take. */
const UNDURABLE_MS_MAX = INTERVAL_MS + STALL_MS_MAX + 25;

/** Clients that put the numbers from 0 on, each under a key of its own. A turn of the event loop takes a millisecond. */
class Loops {
  readonly machine: SimulatedMachine;
  readonly engine: SingleNodeEngine;
  readonly random: SeededRandom;
  /** By number; undefined while the put is pending. */
  readonly results: unknown[] = [];
  /** The time of each acknowledgement, and the number of puts that it covers. */
  readonly #acknowledged: [at: number, count: number][] = [];
  readonly #clients: Promise<void>[];
  #jobs = 0;
  #writesBeside = 0;
  #isOver = false;
  #wake: (() => void)[] = [];

  constructor(seed: string) {
    this.random = new SeededRandom(seed);
    const onCall = (kind: string): void => {
      if (kind === 'write' && this.machine.thread?.isRunningBeside === false && this.#isJobStalled)
        this.#writesBeside += 1;
    };
    this.machine = new SimulatedMachine({
      isManual: true,
      concurrency: new SeededRandom(`${seed} machine`),
      onCall,
    });
    this.engine = this.machine.open(CONFIG);
    this.#clients = Array.from({ length: this.random.pick([1, 1, 3]) }, () => this.#loop());
  }

  async run(turns: number): Promise<void> {
    const { machine, random } = this;
    for (let turn = 0; turn < turns; turn += 1) {
      this.#planStall();
      await machine.turn();
      machine.advance(1);
      if (random.chance(0.9)) for (const wake of this.#wake.splice(0)) wake();
    }
  }

  /** Runs until a write was made while the commit thread stalls in a job that still runs. */
  async runUntilBeside(): Promise<void> {
    for (let turns = 0; turns < 2000; turns += 1) {
      const before = this.#writesBeside;
      await this.run(1);
      if (this.#writesBeside > before && this.#isJobStalled) return;
    }
    throw new Error('no write was made beside a sync');
  }

  async end(): Promise<void> {
    this.#isOver = true;
    for (const wake of this.#wake.splice(0)) wake();
    await this.machine.runUntil(Promise.all(this.#clients));
  }

  /** The number of puts that were acknowledged at least `ageMs` ago. */
  acknowledged(ageMs = 0): number {
    return this.#acknowledged.findLast(([at]) => at <= this.machine.now - ageMs)?.[1] ?? 0;
  }

  get #isJobStalled(): boolean {
    const dueAt = this.machine.thread?.dueAt ?? Infinity;
    return dueAt < Infinity && dueAt > this.machine.environment.monotonicTime();
  }

  /** Plans one stall for each job that has begun. It may fall into the next job, so a job has at most two. */
  #planStall(): void {
    const { thread } = this.machine;
    if (thread === undefined || thread.jobs === this.#jobs) return;
    this.#jobs = thread.jobs;
    thread.stallsOnlyInJobs = true;
    thread.nextStallMs = 1 + (this.random.word() % (STALL_MS_MAX / 2));
  }

  async #loop(): Promise<void> {
    while (!this.#isOver) {
      const number = this.results.push(undefined) - 1;
      const result = await resultOf(this.engine.put(`${number}`, 'value'));
      this.results[number] = result;
      if (result === 'applied') this.#acknowledged.push([this.machine.now, number + 1]);
      const pauses = result !== 'applied' || this.random.chance(0.4);
      if (pauses && !this.#isOver) await new Promise<void>((resolve) => void this.#wake.push(resolve));
    }
  }
}

/** The numbers that the store has after a crash, in ascending order. */
function numbersOn(machine: SimulatedMachine): number[] {
  const engine = machine.open(CONFIG);
  const numbers = [...engine.keys()].map((key) => Number(Buffer.from(key).toString()));
  engine.closeSync();
  return numbers.sort((left, right) => left - right);
}

function expectPrefix(machine: SimulatedMachine, countMin: number): void {
  const numbers = numbersOn(machine);
  expect(numbers.at(-1) ?? -1).toBe(numbers.length - 1);
  expect(numbers.length).toBeGreaterThanOrEqual(countMin);
}

test('a kill loses no acknowledged put, and a power failure only those of an interval and a sync', async () => {
  await forSeeds('loops at os and crashes', 10, async (seed) => {
    const loops = new Loops(seed);
    const { machine, engine, random } = loops;
    for (let crashes = 0; crashes < 6; crashes += 1) {
      await loops.runUntilBeside();
      await loops.run(random.pick([0, 0, 5, 30]));
      expectPrefix(machine.afterKill(), loops.acknowledged());
      const keep = random.pick(['none', 'random'] as const);
      const durable = Math.max(engine.commitLog.durableSequence, loops.acknowledged(UNDURABLE_MS_MAX));
      expectPrefix(machine.afterPowerLoss({ random, keep }), durable);
    }
    await loops.end();
    engine.closeSync();
    expectPrefix(machine.afterPowerLoss(), loops.results.length);
  });
});

test('after a failed sync, no put is acknowledged, and flush reports the loss', async () => {
  await forSeeds('loops at os and a failed sync', 10, async (seed) => {
    const loops = new Loops(seed);
    const { machine, engine, random } = loops;
    await loops.runUntilBeside();
    machine.faults.plan({ at: 1, kinds: ['sync'], path: (path) => path.includes('segment-') });
    await loops.run(2 * UNDURABLE_MS_MAX);
    const { durableSequence } = engine.commitLog;
    const acknowledged = loops.acknowledged();
    await loops.run(10);
    await loops.end();
    expect([loops.acknowledged(), loops.results.at(-1)]).toEqual([acknowledged, 'ENGINE_POISONED']);
    expect(await machine.runUntil(resultOf(engine.flush()))).toBe('ENGINE_COMMIT_UNKNOWN');
    expectPrefix(machine.afterPowerLoss({ random, keep: 'random' }), durableSequence);
    engine.closeSync();
  });
});

test('on a device that fills during a sync, a put is there exactly if it was acknowledged', async () => {
  await forSeeds('loops at os and space', 10, async (seed) => {
    const loops = new Loops(seed);
    const { machine, engine, random, results } = loops;
    for (let shortages = 0; shortages < 3; shortages += 1) {
      await loops.runUntilBeside();
      const effect = random.pick(['none', 'prefix'] as const);
      machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', effect, isSticky: true });
      await loops.run(20);
      machine.faults.heal();
      await machine.runFor(2000);
    }
    await loops.end();
    expect(new Set(results)).toEqual(new Set(['applied', 'STORAGE_NO_SPACE']));
    engine.closeSync();
    const applied = results.flatMap((result, number) => (result === 'applied' ? [number] : []));
    expect(numbersOn(machine.afterPowerLoss())).toEqual(applied);
  });
});
