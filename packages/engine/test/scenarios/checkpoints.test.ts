/**
 * Proves what an engine does with checkpoints: one that is asked for resolves when it is durable, and covers
 * what was written before; one is taken by itself when much was written; reads and writes continue meanwhile;
 * a failure is reported to the caller that asked and to no other; and a closed engine leaves none half done.
 */
import { resultOf } from '@htkv/development/results';
import type { SingleNodeEngine } from '@htkv/engine';
import { beforeEach, expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

let machine: SimulatedMachine;
let engine: SingleNodeEngine;

beforeEach(() => {
  machine = new SimulatedMachine({ isManual: true });
  engine = machine.open();
});

/** Lets the event loop turn until `promise` has settled. */
async function settled<Value>(promise: Promise<Value>): Promise<Value> {
  let isSettled = false;
  void resultOf(promise).then(() => (isSettled = true));
  for (let turns = 0; turns < 1000 && !isSettled; turns += 1) await machine.turn();
  return promise;
}

test('one that is asked for is durable when it resolves, and the next opening begins with it', async () => {
  for (let index = 0; index < 100; index += 1) engine.putSync(`key ${index}`, 'value');
  engine.deleteSync('key 7');
  const { checkpointId, keys, bytes } = await settled(engine.checkpoint());
  expect(keys).toBe(100);
  expect(bytes).toBeGreaterThan(100 * 8);
  const recovered = machine.afterPowerLoss().open();
  expect(recovered.stats().recovery).toMatchObject({ checkpointId, checkpointKeys: 100, records: 0 });
  expect(recovered.size).toBe(99);
  expect(recovered.has('key 7')).toBe(false);
  expect(recovered.has('key 8')).toBe(true);
});

test('nothing is read again of what was written before one was asked for', async () => {
  await settled(engine.put('in the file', '1'));
  for (let index = 0; index < 100; index += 1) engine.putSync(`in memory ${index}`, 'value');
  await settled(engine.checkpoint());
  const recovered = machine.afterPowerLoss().open();
  expect(recovered.stats().recovery).toMatchObject({ checkpointKeys: 101, records: 0 });
  expect(recovered.size).toBe(101);
});

test('reads and writes continue while one is written', async () => {
  engine.putSync('before', '1');
  const promised = engine.checkpoint();
  const written = engine.put('meanwhile', '2');
  engine.putSync('before', '3');
  await settled(promised);
  await settled(written);
  const recovered = machine.afterPowerLoss().open();
  expect(recovered.stats().recovery.checkpointKeys).toBe(2);
  expect(Array.from(recovered.get('before')!)).toEqual([0x33]);
});

test('an engine that holds nothing has nothing to save', async () => {
  expect(await settled(engine.checkpoint())).toEqual({ checkpointId: 0, keys: 0, bytes: 0 });
});

test('one is taken when much was written since the last one', async () => {
  const value = new Uint8Array(4096);
  for (let index = 0; index < 3 * 1024; index += 1) engine.putSync(`key ${index}`, value);
  for (let turns = 0; turns < 100; turns += 1) await machine.turn();
  engine.closeSync();
  const { recovery } = machine.open().stats();
  expect(recovery.checkpointId).toBeGreaterThan(0);
  expect(recovery.records).toBeLessThan(3 * 1024);
});

/** Writes so many values in 50 ms. */
async function burst(valueBytes: number, count = 5000): Promise<void> {
  const value = new Uint8Array(valueBytes);
  for (let index = 0; index < count; index += 1) engine.putSync(`key ${index}`, value);
  await pass(50);
}

async function pass(milliseconds: number): Promise<void> {
  machine.advance(milliseconds);
  for (let turns = 0; turns < 50; turns += 1) await machine.turn();
}

function hasCheckpoint(): boolean {
  return machine.afterKill().open().stats().recovery.checkpointId > 0;
}

test.for([5000, 625])('one that is due waits for the end of a burst of %i writes in 50 ms', async (count) => {
  for (let bursts = 0; bursts < 20_000 / count; bursts += 1) await burst(1000, count);
  expect(hasCheckpoint()).toBe(false);
  for (let pauses = 0; pauses < 3; pauses += 1) await pass(50);
  expect(hasCheckpoint()).toBe(true);
});

test('a burst of writes that does not end puts it off by 64 MiB at most', async () => {
  engine.closeSync();
  engine = machine.open({ compactionIntervalMs: 0, emitSnapshotAfterCompaction: false });
  for (let bursts = 0; bursts < 5; bursts += 1) await burst(2000);
  expect(hasCheckpoint()).toBe(false);
  for (let bursts = 0; bursts < 4; bursts += 1) await burst(2000);
  expect(hasCheckpoint()).toBe(true);
});

test.for(['a close', 'a rest'])(
  'one that compaction for writes has outdated is replaced at %s',
  async (end) => {
    engine.closeSync();
    const config = { maxSegmentSize: 2 ** 16, historyMs: 0 };
    engine = machine.open(config);
    const overwrite = async (): Promise<void> => {
      for (let index = 0; index < 500; index += 1) engine.putSync(`key ${index}`, new Uint8Array(500));
      await settled(engine.flush());
    };
    await overwrite();
    await settled(engine.checkpoint());
    for (let round = 0; round < 4; round += 1) await overwrite();
    expect(engine.stats().compaction.segmentsRemoved).toBeGreaterThan(0);
    if (end === 'a close') engine.closeSync();
    else for (let pauses = 0; pauses < 40; pauses += 1) await pass(100);
    expect(machine.afterKill().open(config).stats().recovery).toMatchObject({
      checkpointKeys: 500,
      checkpointRefusal: undefined,
    });
  },
);

test('a failure is reported to the caller that asked, and the engine stays usable', async () => {
  await settled(engine.put('key', '1'));
  machine.faults.plan({ at: 1, kinds: ['create'], code: 'ENOSPC' });
  expect(await resultOf(settled(engine.checkpoint()))).toBe('STORAGE_NO_SPACE');
  await settled(engine.put('key', '2'));
  expect((await settled(engine.checkpoint())).keys).toBe(1);
});

test('an engine that is closed meanwhile says so, and leaves no file', async () => {
  engine.putSync('key', '1');
  const promised = resultOf(engine.checkpoint());
  await machine.turn();
  engine.closeSync();
  expect(await promised).toBe('ENGINE_CLOSED');
  expect(await resultOf(engine.checkpoint())).toBe('ENGINE_CLOSED');
  expect(machine.open().stats().recovery).toMatchObject({ clean: true, orphans: 0, checkpointId: 0 });
});

test('an engine that only reads makes none', async () => {
  engine.putSync('key', '1');
  engine.closeSync();
  const reader = machine.open({ readOnly: true });
  expect(await resultOf(reader.checkpoint())).toBe('STORAGE_READ_ONLY');
});
