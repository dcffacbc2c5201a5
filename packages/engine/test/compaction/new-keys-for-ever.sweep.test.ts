/**
 * Proves the bounds of docs/internals/compaction.md for a service that never uses a key twice: a queue, sessions and lasting data,
 * with keys of any length, beside overlapping snapshots and over restarts. No deleted key comes back, and moving the
 * lasting data costs no more than the tombstones pay for.
 */
import { AT_MEMORY } from '@htkv/development/durability';
import { forSeeds } from '@htkv/development/trials';
import type { KvSnapshot, SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { assert, expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';
import { comeToRest } from './at-rest.ts';

const SEGMENT_BYTES = 16 * 1024;
const MINUTE = 60_000;
const GRACE_MS = MINUTE;
const ROUNDS = 24;
const TRAILER_BYTES = 64;
/** The bytes of a lasting entry: key and value. */
const LASTING_BYTES = 8 + 100;

class Service {
  machine: SimulatedMachine = new SimulatedMachine({ isManual: true });
  engine: SingleNodeEngine;
  readonly lasting: string[] = [];
  readonly #deleted: string[] = [];
  /** What callers have written, and what the tombstones among it may cost in copies. */
  writtenBytes = 0;
  paidBytes = 0;
  relocatedBytes = 0;
  readonly #random: SeededRandom;
  readonly #config: StoreConfig;
  readonly #keyBytes: number;
  readonly #isBatched: boolean;
  #snapshot: KvSnapshot | undefined;
  #keys = 0;

  constructor(random: SeededRandom) {
    this.#random = random;
    this.#keyBytes = random.pick([8, 40, 1000]);
    this.#isBatched = random.chance(0.5);
    this.#config = {
      maxSegmentSize: SEGMENT_BYTES,
      memoryBudget: 2 ** 20,
      ballastBytes: 0,
      tombstoneGraceMs: GRACE_MS,
      tombstoneGraceBy: random.pick(['clock', 'commands'] as const),
      historyMs: random.pick([0, MINUTE]),
      expirySweepIntervalMs: random.pick([0, MINUTE]),
      ...(random.chance(0.3) ? { indexMemoryBudget: 2 ** 20, indexLoadFactor: 0.1 } : {}),
    };
    this.engine = this.machine.open(this.#config);
    this.keep(400);
  }

  keep(count: number): void {
    for (const key of this.#newKeys(count, 8)) {
      this.engine.putSync(key, new Uint8Array(100), AT_MEMORY);
      this.lasting.push(key);
      this.#noteRecord(LASTING_BYTES);
    }
  }

  get lastingBytes(): number {
    return this.lasting.length * (48 + LASTING_BYTES + 4);
  }

  async round(): Promise<void> {
    const random = this.#random;
    const count = this.#keyBytes > 100 ? 10 : 60;
    const options = { durability: this.#isBatched ? 'memory' : 'disk' } as const;
    this.keep(2);
    // Its value stays in a segment that is not worth compacting.
    const [old] = this.lasting.splice(random.below(this.lasting.length), 1);
    this.engine.deleteSync(old!, options);
    this.#deleted.push(old!);
    this.paidBytes += this.#noteRecord(8) + 192;
    for (const key of this.#newKeys(count, this.#keyBytes)) {
      const isSession = random.chance(0.5);
      this.engine.putSync(key, '', isSession ? { ...options, ttl: MINUTE } : options);
      if (!isSession) this.engine.deleteSync(key, options);
      this.#noteRecord(this.#keyBytes + 8);
      this.paidBytes += this.#noteRecord(this.#keyBytes) + 192;
    }
    const next = random.chance(0.7) ? this.engine.snapshot() : undefined;
    this.release();
    this.#snapshot = next;
    // Some restarts come in the middle of a pass.
    await this.machine.runFor(random.pick([MINUTE, MINUTE + random.below(20)]));
    if (random.chance(0.15)) await this.#restart();
  }

  release(): void {
    this.#snapshot?.[Symbol.dispose]();
    this.#snapshot = undefined;
  }

  async #restart(): Promise<void> {
    this.release();
    this.relocatedBytes += this.engine.stats().compaction.bytesRelocated;
    if (this.#random.chance(0.5)) await this.machine.runUntil(this.engine.close());
    else this.machine = this.machine.afterPowerLoss({ random: this.#random, keep: 'random' });
    // A checkpoint would hide what the log brings back.
    const { disk } = this.machine;
    const checkpoints = disk.list(DIRECTORY).filter((name) => name.startsWith('checkpoint'));
    if (this.#random.chance(0.5)) for (const name of checkpoints) disk.remove(`${DIRECTORY}/${name}`);
    this.engine = this.machine.open(this.#config);
    assert.isEmpty(
      this.#deleted.filter((key) => this.engine.has(key)),
      'deleted keys that came back',
    );
  }

  #newKeys(count: number, bytes: number): string[] {
    return Array.from({ length: count }, () => String((this.#keys += 1)).padStart(bytes, '0'));
  }

  #noteRecord(payloadBytes: number): number {
    const bytes = 16 * Math.ceil((48 + payloadBytes) / 16) + (this.#isBatched ? 1 : TRAILER_BYTES);
    this.writtenBytes += bytes;
    return bytes;
  }
}

test('log and index stay within their bounds, and no key comes back', () =>
  forSeeds('new keys for ever', 60, async (seed) => {
    const service = new Service(new SeededRandom(seed));
    for (let round = 0; round < ROUNDS; round += 1) await service.round();
    service.release();
    await comeToRest(service.machine);
    // The time of commands moves with writes only.
    service.keep(1);
    await comeToRest(service.machine);
    const { engine, lasting, lastingBytes } = service;
    const { logBytes, indexedKeys, segments, compaction, background } = engine.stats();
    expect(background.lastFailure).toBeUndefined();
    expect([engine.size, lasting.filter((key) => !engine.has(key))]).toEqual([lasting.length, []]);
    const active = segments.find(({ state }) => state === 'active');
    expect(logBytes).toBeLessThanOrEqual(2 * lastingBytes + 2 * SEGMENT_BYTES);
    expect(indexedKeys).toBeLessThanOrEqual(lasting.length + lastingBytes / 240 + (active?.records ?? 0));
    const relocatedBytes = service.relocatedBytes + compaction.bytesRelocated;
    expect(relocatedBytes).toBeLessThanOrEqual(service.writtenBytes + service.paidBytes);
  }));

test.for([8, 1000])(
  'with keys of %i bytes, the bound holds although the event loop never runs',
  (keyBytes) => {
    const machine = new SimulatedMachine({ isManual: true });
    const engine = machine.open({ maxSegmentSize: SEGMENT_BYTES, tombstoneGraceMs: 0, historyMs: 0 });
    for (let job = 1; job <= 12_000 / Math.sqrt(keyBytes); job += 1) {
      const key = String(job).padStart(keyBytes, '0');
      engine.putSync(key, '', AT_MEMORY);
      engine.deleteSync(key, AT_MEMORY);
      // Many short records hide a long tombstone from an estimate by the mean.
      const count = keyBytes > 100 ? 4 : Number(job < 300);
      for (let each = 0; each < count; each += 1) engine.putSync(`${job} ${each}`, '', AT_MEMORY);
      if (job % 50 === 0)
        expect(engine.stats().logBytes).toBeLessThanOrEqual(2 * 64 * engine.size + 3 * SEGMENT_BYTES);
    }
  },
);

test('garbage that is mostly trailers is compacted', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ maxSegmentSize: SEGMENT_BYTES, historyMs: 0 });
  for (let write = 0; write < 1000; write += 1) {
    engine.putSync(write % 50 === 0 ? `${write}` : 'counter', '', { durability: 'disk' });
  }
  await comeToRest(machine);
  expect(engine.stats().segments.length).toBeLessThanOrEqual(2);
});
