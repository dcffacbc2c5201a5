/**
 * Proves that segments end, and checkpoints and compaction run, beside writes that never pause, without a sync that the
 * event loop waits for; and that a power failure or a full device at any of those moments leaves exactly what the callers were told.
 */
import { forSeeds } from '@htkv/development/trials';
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { errorCode } from '@htkv/state';
import { SeededRandom, type FileCallKind } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG: StoreConfig = { maxSegmentSize: 2 ** 19, memoryBudget: 2 ** 23, historyMs: 0 };
const KEYS = 400;
const PUTS_PER_TURN = 4;
const TURNS = 500;
const FILLER = 'v'.repeat(1000);

/** Puts the numbers from 1 on, each under a random key, some in every turn of the event loop. */
class SteadyWriter {
  readonly machine: SimulatedMachine;
  readonly engine: SingleNodeEngine;
  /** By number, from 1 on. */
  readonly keys: string[] = [''];
  readonly outcomes = new Map<number, string>();
  lastAcknowledged = 0;
  onCall: (kind: FileCallKind) => void = () => undefined;
  readonly #random: SeededRandom;
  readonly #pending: Promise<unknown>[] = [];

  constructor(seed: string) {
    this.#random = new SeededRandom(seed);
    const concurrency = new SeededRandom(`${seed} machine`);
    this.machine = new SimulatedMachine({ isManual: true, concurrency, onCall: (kind) => this.onCall(kind) });
    this.engine = this.machine.open(CONFIG);
  }

  /** Time passes without writes while `isHeld` returns true. */
  async run(turns: number, isHeld = (): boolean => false): Promise<void> {
    const { engine } = this;
    for (let turn = 0; turn < turns; turn += 1) {
      while (isHeld()) await this.#turn();
      for (let put = 0; put < PUTS_PER_TURN; put += 1) this.#put();
      if (this.#random.chance(0.01)) this.#pending.push(engine.checkpoint().catch(errorCode));
      if (this.#random.chance(0.01)) this.#pending.push(engine.runCompactionNow().catch(errorCode));
      await this.#turn();
    }
  }

  async end(): Promise<void> {
    await this.machine.runUntil(Promise.all(this.#pending));
  }

  /** The entries after the puts with these numbers. */
  entriesAfter(isMade: (number: number) => boolean): Record<string, number> {
    const made = this.keys.flatMap((key, number) => (number > 0 && isMade(number) ? [[key, number]] : []));
    return Object.fromEntries(made) as Record<string, number>;
  }

  async #turn(): Promise<void> {
    await this.machine.turn();
    this.machine.advance(1);
  }

  #put(): void {
    const number = this.keys.length;
    const key = `key ${this.#random.word() % KEYS}`;
    this.keys.push(key);
    const acknowledge = (): void => {
      this.outcomes.set(number, 'made');
      this.lastAcknowledged = Math.max(this.lastAcknowledged, number);
    };
    const refuse = (error: unknown): void => void this.outcomes.set(number, errorCode(error)!);
    this.#pending.push(this.engine.put(key, `${number} ${FILLER}`).then(acknowledge, refuse));
  }
}

function entriesOf(engine: SingleNodeEngine): Record<string, number> {
  const keys = Array.from({ length: KEYS }, (_, key) => `key ${key}`).filter((key) => engine.has(key));
  return Object.fromEntries(keys.map((key) => [key, Number.parseInt(engine.getString(key)!)]));
}

test('no sync blocks the event loop', async () => {
  await forSeeds('steady writes', 8, async (seed) => {
    const writer = new SteadyWriter(seed);
    const { machine, engine } = writer;
    // Until the commit thread has taken over.
    while ((machine.thread?.jobs ?? 0) < 3 || machine.syncs!.dueAt < Infinity) await writer.run(1);
    const blocking: string[] = [];
    writer.onCall = (kind) => {
      if ((kind === 'sync' || kind === 'syncDirectory') && machine.isBlocked)
        blocking.push(new Error(kind).stack!);
    };
    // A write that finds the log at its limit has to compact. A series of stalled syncs can bring it there.
    const { store } = engine.parts;
    const isNearLimit = (): boolean => store.withLock(() => store.compactor.urgency) > 0.9;
    await writer.run(TURNS, () => machine.syncs!.dueAt < Infinity && isNearLimit());
    await machine.runUntil(engine.checkpoint());
    await writer.end();
    expect(blocking).toEqual([]);
    expect(engine.stats().compaction.segmentsRemoved).toBeGreaterThan(0);
    writer.onCall = () => undefined;
    engine.closeSync();
  });
});

test('a power failure leaves the puts up to one that is not before the last acknowledged, with its sequence and version', async () => {
  await forSeeds('steady writes and power', 8, async (seed) => {
    const writer = new SteadyWriter(seed);
    const random = new SeededRandom(`${seed} power`);
    const crashes: [SimulatedMachine, number][] = [];
    writer.onCall = (kind) => {
      // Most often where a manifest is being made durable.
      if (!random.chance(kind === 'syncDirectory' || kind === 'remove' ? 0.3 : kind === 'sync' ? 0.03 : 0))
        return;
      const keep = random.chance(0.5) ? 'none' : 'random';
      crashes.push([writer.machine.afterPowerLoss({ random, keep }), writer.lastAcknowledged]);
    };
    await writer.run(TURNS);
    writer.onCall = () => undefined;
    await writer.end();
    writer.engine.closeSync();
    expect(crashes.length).toBeGreaterThan(0);
    for (const [machine, acknowledged] of crashes) {
      const engine = machine.open(CONFIG);
      const entries = entriesOf(engine);
      const last = Math.max(0, ...Object.values(entries));
      expect(last).toBeGreaterThanOrEqual(acknowledged);
      expect(entries).toEqual(writer.entriesAfter((number) => number <= last));
      const { lastSequence, highestVersion } = engine.stats();
      expect([lastSequence, highestVersion]).toEqual([last, last]);
      engine.closeSync();
    }
  });
});

test('on a device that is full now and then, a put is there exactly if it was acknowledged', async () => {
  await forSeeds('steady writes and space', 10, writeOnFullDevice);
});

async function writeOnFullDevice(seed: string): Promise<void> {
  const writer = new SteadyWriter(seed);
  const { machine, engine } = writer;
  const random = new SeededRandom(`${seed} space`);
  await writer.run(20);
  for (let segments = 0; segments < 4; segments += 1) {
    // Until a segment has just ended, while callers wait for it and for the next one.
    const lastPath = (): string | undefined => engine.stats().segments.at(-1)?.path;
    for (const before = lastPath(); lastPath() === before;) await writer.run(1);
    machine.faults.plan({ at: 1 + (random.word() % 4), kinds: ['write'], code: 'ENOSPC', isSticky: true });
    await writer.run(10);
    machine.faults.heal();
    await machine.runFor(2000);
  }
  await writer.end();
  // Puts that share their promise with a flush of earlier writes are only told that their outcome is unknown.
  const known = [...writer.outcomes.values()].filter((outcome) => outcome !== 'ENGINE_COMMIT_UNKNOWN');
  expect(new Set(known)).toEqual(new Set(['made', 'STORAGE_NO_SPACE']));
  const expected = writer.entriesAfter((number) => writer.outcomes.get(number) === 'made');
  const restarted = machine.afterPowerLoss().open(CONFIG);
  expect([entriesOf(engine), entriesOf(restarted)]).toEqual([expected, expected]);
  restarted.closeSync();
  await machine.runUntil(engine.flush().catch(errorCode));
  engine.closeSync();
}
