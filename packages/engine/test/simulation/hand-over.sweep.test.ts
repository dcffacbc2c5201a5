/**
 * Proves what each level promises while a store of `open` syncs its own writes, starts its commit thread, and hands its commits over
 * to it: after a crash before any write or sync, after a failed sync, and whenever a caller blocks the event loop.
 */
import { resultOf } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG: StoreConfig = { maxSegmentSize: 2 ** 12, memoryBudget: 2 ** 20, ballastBytes: 0 };
const LEVELS = ['disk', 'os', 'memory'] as const;
type Level = (typeof LEVELS)[number];
/** The interval, and the steps of a commit thread's job with a manifest. */
const BLOCKED_MS = 25 + 35;
const PUTS = 70;

/** One process, whose clients put the numbers from `count` on, each under a key of its own. */
class Process {
  readonly machine: SimulatedMachine;
  readonly engine: SingleNodeEngine;
  /** How many puts a crash has to leave. */
  readonly promised: { power: number; kill: number };
  /** The images of crashes, each with the number of puts that it has to have. */
  readonly crashes: [SimulatedMachine, number][] = [];
  readonly failures: unknown[] = [];
  putsWithoutThread = 0;
  readonly #random: SeededRandom;
  #count: number;
  #isRunning = false;

  constructor(random: SeededRandom, before?: SimulatedMachine) {
    this.#random = random;
    this.machine = new SimulatedMachine({
      ...(before && { disk: before.disk }),
      isManual: true,
      concurrency: new SeededRandom(random.word()),
      onDemand: random.pick(['alone', 'beside many threads', 'beside many threads'] as const),
      onCall: (kind) => {
        if (!this.#isRunning || (kind !== 'write' && kind !== 'sync')) return;
        // Most crashes fall between the start of the thread and its second job.
        const jobs = this.machine.thread?.jobs ?? Infinity;
        if (random.chance(jobs < 2 ? 0.2 : 0.02)) this.crash();
      },
    });
    this.engine = this.machine.open(CONFIG);
    this.#count = this.engine.size;
    this.promised = { power: this.#count, kill: this.#count };
  }

  async run(): Promise<void> {
    const { machine } = this;
    const random = this.#random;
    const levels = random.pick<readonly Level[]>([
      ['disk'],
      ['os'],
      ['os'],
      ['memory'],
      ['disk', 'os'],
      LEVELS,
    ]);
    const end = this.#count + PUTS;
    machine.syncMs = random.pick([0.1, 3, 3, 8]);
    this.#isRunning = true;
    const clients = Array.from({ length: random.pick([1, 1, 4]) }, () => this.#loop(levels, end));
    await machine.runUntil(Promise.all(clients));
    this.#isRunning = false;
    this.crash();
  }

  crash(): void {
    const { machine, promised } = this;
    const random = this.#random;
    const keep = random.pick(['none', 'none', 'random'] as const);
    if (random.chance(0.3)) this.crashes.push([machine.afterKill(), promised.kill]);
    else this.crashes.push([machine.afterPowerLoss({ random, keep }), promised.power]);
  }

  async #loop(levels: readonly Level[], end: number): Promise<void> {
    const { machine, promised } = this;
    const random = this.#random;
    while (this.#count < end) {
      const durability = random.pick(levels);
      const count = (this.#count += 1);
      if (random.chance(0.01)) machine.syncMs = 12;
      const result = await resultOf(this.engine.put(`${count - 1}`, 'v'.repeat(100), { durability }));
      if (result !== 'applied') return void this.failures.push(result);
      if (machine.thread === undefined) this.putsWithoutThread += 1;
      if (durability !== 'memory') promised.kill = Math.max(promised.kill, count);
      const blocks = machine.faults.strikes === 0 && random.chance(machine.thread?.jobs ? 0.02 : 0.15);
      if (blocks) machine.compute(BLOCKED_MS);
      if (durability === 'disk' || (blocks && machine.faults.strikes === 0))
        promised.power = Math.max(promised.power, count);
      promised.kill = Math.max(promised.kill, promised.power);
    }
  }
}

function expectPrefix(machine: SimulatedMachine, countMin: number): void {
  const engine = machine.open({ ...CONFIG, readOnly: true });
  const numbers = [...engine.keys()].map((key) => Number(Buffer.from(key).toString()));
  engine.closeSync();
  expect(Math.max(-1, ...numbers)).toBe(numbers.length - 1);
  expect(numbers.length).toBeGreaterThanOrEqual(countMin);
}

test('a crash loses no put that has reached the disk by its level, or by the interval', async () => {
  let handOvers = 0;
  const seeds = await forSeeds('hand-over and crashes', 40, async (seed) => {
    const random = new SeededRandom(seed);
    let before: SimulatedMachine | undefined;
    for (let starts = 0; starts < 3; starts += 1) {
      const process = new Process(random, before);
      await process.run();
      expect(process.failures).toEqual([]);
      if (process.putsWithoutThread > 1 && (process.machine.thread?.jobs ?? 0) > 0) handOvers += 1;
      for (const [machine, countMin] of process.crashes) expectPrefix(machine, countMin);
      process.engine.closeSync();
      before = random.chance(0.5) ? process.machine : random.pick(process.crashes)[0];
    }
  });
  if (seeds >= 20) expect(handOvers).toBeGreaterThan(seeds / 2);
});

test('a failed sync loses no put that was acknowledged as durable, whichever thread makes it', async () => {
  await forSeeds('hand-over and a failed sync', 40, async (seed) => {
    const random = new SeededRandom(seed);
    const process = new Process(random);
    const at = random.between(2, 25);
    process.machine.faults.plan({ at, kinds: ['sync'], path: (path) => path.includes('segment-') });
    await process.run();
    for (const failure of process.failures) expect(failure).toMatch(/^ENGINE_(COMMIT_UNKNOWN|POISONED)$/);
    for (const [machine, countMin] of process.crashes) expectPrefix(machine, countMin);
    await process.machine.runUntil(resultOf(process.engine.close()));
  });
});
