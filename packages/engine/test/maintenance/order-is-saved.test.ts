/**
 * Proves that the ordered index is saved: the first range after opening then reads a block of its file,
 * instead of the whole log.
 */
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const KEYS = 6_000;
/** The log is then long enough for a checkpoint, and takes several reads. */
const VALUE = new Uint8Array(1_000);

function load(machine: SimulatedMachine, config?: StoreConfig): SingleNodeEngine {
  const engine = machine.open(config);
  for (let index = 0; index < KEYS; index += 1) engine.putSync(`key ${(index * 7_919) % KEYS}`, VALUE);
  return engine;
}

/** Whether the first range of the store reads any segment. */
function firstRangeReadsLog(before: SimulatedMachine): boolean {
  const machine = before.afterKill();
  const engine = machine.open({ readOnly: true });
  const first = machine.faults.log.length;
  // A range without keys looks no record up.
  expect(engine.count({ prefix: 'none' })).toBe(0);
  const calls = machine.faults.log.slice(first);
  expect(engine.count()).toBe(KEYS);
  engine.closeSync();
  return calls.some(({ kind, path }) => kind === 'read' && path.includes('segment-'));
}

/** A closed store that has a checkpoint, but no saved ordered index. */
function withoutOrderedIndex(): SimulatedMachine {
  const machine = new SimulatedMachine({ isManual: true });
  load(machine, { ordered: false }).closeSync();
  expect(firstRangeReadsLog(machine)).toBe(true);
  return machine;
}

test('checkpoint() builds the ordered index first', async () => {
  const machine = new SimulatedMachine();
  const engine = load(machine);
  await engine.checkpoint();
  expect(firstRangeReadsLog(machine)).toBe(false);
  engine.closeSync();
});

test('closing after a load completes the ordered index, and saves it', () => {
  const machine = new SimulatedMachine({ isManual: true });
  load(machine).closeSync();
  expect(firstRangeReadsLog(machine)).toBe(false);
});

test('closing saves an ordered index that was built, also if nothing was written', () => {
  const machine = withoutOrderedIndex();
  const engine = machine.open();
  engine.count();
  engine.closeSync();
  expect(firstRangeReadsLog(machine)).toBe(false);
  // Once it is saved, reading writes nothing.
  const again = machine.open();
  again.count();
  expect(machine.callsDuring('write', () => again.closeSync())).toBe(0);
});

test('an ordered index that was built in the background is saved without a close', async () => {
  const machine = withoutOrderedIndex();
  const engine = machine.open();
  for (let step = 0; step < 200; step += 1) {
    machine.advance(1);
    await machine.settle();
  }
  expect(firstRangeReadsLog(machine)).toBe(false);
  engine.closeSync();
});

test('checkpoint() ends beside writes that the ordered index cannot keep up with', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = load(machine);
  let isDone = false;
  const checkpoint = engine.checkpoint().finally(() => (isDone = true));
  for (let turn = 0; turn < 100; turn += 1) {
    if (isDone) break;
    engine.putManySync(Array.from({ length: 2_000 }, (_, index) => [`more ${turn} ${index}`, '']));
    await machine.turn();
  }
  expect(isDone).toBe(true);
  expect((await checkpoint).keys).toBeGreaterThanOrEqual(KEYS);
  engine.closeSync();
});
