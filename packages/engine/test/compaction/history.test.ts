/** Proves how long, and how much of, the log stays for watchers that resume, and what ends that sooner. */
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { ShippingPort } from '@htkv/engine/internal';
import { expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';
import { comeToRest } from './at-rest.ts';

const SEGMENT_BYTES = 64 * 1024;
const CONFIG: StoreConfig = { maxSegmentSize: SEGMENT_BYTES, memoryBudget: 2 ** 20 };
/** Records of 4 KiB. */
const VALUE = new Uint8Array(4096 - 64);

/** Writes about `segments` segments of garbage. */
function churn(engine: SingleNodeEngine, segments: number): void {
  for (let write = 0; write < 15 * segments; write += 1) engine.putSync('key', VALUE, { durability: 'disk' });
}

test.for(['stays open', 'is closed', 'is killed'])(
  'changes stay for five minutes if the engine %s',
  async (how) => {
    let machine = new SimulatedMachine({ isManual: true });
    // The engine's clock counts, not the system's.
    const config = { ...CONFIG, clock: () => machine.now + 1e10 };
    let engine = machine.open(config);
    churn(engine, 10);
    await machine.runFor(200_000);
    if (how === 'is closed') await machine.runUntil(engine.close());
    if (how === 'is killed') machine = machine.afterKill();
    if (how !== 'stays open') engine = machine.open(config);
    churn(engine, 1);
    await machine.runFor(99_000);
    expect(engine.commitLog.oldestSequence).toBe(1);
    await machine.runFor(62_000);
    expect(engine.commitLog.oldestSequence).toBeGreaterThan(15 * 8);
    expect(engine.commitLog.oldestSequence).toBeLessThanOrEqual(15 * 10 + 1);
  },
);

test('a segment leaves the history although recovery has rewritten a tombstone with its last sequence', async () => {
  let machine = new SimulatedMachine({ isManual: true });
  const config = { ...CONFIG, tombstoneGraceMs: 0, expirySweepIntervalMs: 1_000 };
  const killed = machine.open(config);
  for (let write = 0; write < 10; write += 1) killed.putSync('key', VALUE, { durability: 'disk' });
  killed.putSync('session', '', { ttl: 100, durability: 'disk' });
  await machine.runFor(2_000);
  await machine.runUntil(killed.flush());
  expect(killed.stats().sweep.keysSwept).toBe(1);
  machine = machine.afterKill();
  const engine = machine.open(config);
  await machine.runFor(290_000);
  expect(engine.commitLog.oldestSequence).toBe(1);
  await comeToRest(machine);
  expect(engine.stats().logBytes).toBeLessThan(3 * VALUE.length);
});

test('changes in the newest historyBytes stay, and the log is within its bound', () => {
  const historyBytes = 5 * SEGMENT_BYTES;
  const engine = new SimulatedMachine({ isManual: true }).open({ ...CONFIG, historyBytes });
  churn(engine, 5);
  for (let round = 0; round < 20; round += 1) {
    churn(engine, 1);
    expect(engine.latestSequence() - engine.commitLog.oldestSequence).toBeGreaterThanOrEqual(5 * 15);
    expect(engine.stats().logBytes).toBeLessThanOrEqual(historyBytes + 3 * SEGMENT_BYTES);
  }
});

test('no single write pays for all the history that has grown old', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ ...CONFIG, compactionIntervalMs: 0 });
  churn(engine, 15);
  machine.now += 600_000;
  for (let write = 0; write < 75; write += 1) {
    const before = engine.stats().compaction.segmentsRemoved;
    engine.putSync('key', VALUE);
    expect(engine.stats().compaction.segmentsRemoved - before).toBeLessThanOrEqual(3);
  }
  expect(engine.stats().segments.length).toBeLessThanOrEqual(8);
});

test('a requested pass ignores the history', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open(CONFIG);
  churn(engine, 5);
  await machine.runUntil(engine.runCompactionNow());
  expect(engine.stats().logBytes).toBeLessThan(SEGMENT_BYTES);
});

test('history is dropped before the device is full, so no write is refused', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open(CONFIG);
  machine.disk.capacity = 10 * SEGMENT_BYTES;
  churn(engine, 30);
  expect(engine.stats()).toMatchObject({ readOnlyReason: undefined, rollbacks: 0 });
});

test('replaced values that have files of their own stay as long', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open(CONFIG);
  const files = (): number => machine.disk.list(DIRECTORY).filter((name) => name.startsWith('value')).length;
  for (let write = 0; write < 15; write += 1) engine.putSync('document', new Uint8Array(50_000));
  await machine.runFor(299_000);
  expect([files(), engine.commitLog.oldestSequence]).toEqual([15, 1]);
  await comeToRest(machine);
  expect(files()).toBe(2);
});

/** The sequences that a backup would ship after `since`, up to the batch that begins with `stop`. */
function shipped(engine: SingleNodeEngine, since: number, stop = Infinity): number[] {
  const sequences: number[] = [];
  const feed = new ShippingPort(engine).feed(since);
  while (
    feed.read({ takes: (sequence) => sequence < stop, add: ({ sequence }) => sequences.push(sequence) })
  );
  return sequences;
}

test.for([VALUE, new Uint8Array(100_000)])(
  'what a backup has not shipped outlasts a kill, its age and a forced pass: values %#',
  async (value) => {
    let machine = new SimulatedMachine({ isManual: true });
    const config = { ...CONFIG, historyMs: 0, historyBytes: 2 ** 23 };
    const killed = machine.open(config);
    churn(killed, 2);
    new ShippingPort(killed).save(30, 'note');
    for (let write = 0; write < 50; write += 1) killed.putSync('key', value, { durability: 'disk' });
    machine = machine.afterKill();
    const engine = machine.open(config);
    await machine.runFor(600_000);
    await machine.runUntil(engine.runCompactionNow());
    expect(new ShippingPort(engine).record()).toEqual({
      isOwn: true,
      sequence: 31,
      heldAfter: 31,
      note: 'note',
    });
    expect(engine.commitLog.oldestSequence).toBeGreaterThan(1);
    expect(shipped(engine, 31)).toEqual(Array.from({ length: 50 }, (_, index) => 32 + index));
    expect(shipped(engine, 31, 34)).toEqual([32, 33]);
    await machine.runUntil(engine.runCompactionNow({ whole: true }));
    expect(() => shipped(engine, 31)).toThrow(expect.objectContaining({ code: 'ENGINE_SEQUENCE_COMPACTED' }));
  },
);

test('a backup that does not run holds nothing once historyBytes is exceeded', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ ...CONFIG, historyMs: 0, historyBytes: 5 * SEGMENT_BYTES });
  new ShippingPort(engine).save(0, undefined);
  churn(engine, 4);
  expect(engine.commitLog.oldestSequence).toBe(1);
  churn(engine, 6);
  await comeToRest(machine);
  expect(engine.stats().logBytes).toBeLessThan(2 * SEGMENT_BYTES);
});
