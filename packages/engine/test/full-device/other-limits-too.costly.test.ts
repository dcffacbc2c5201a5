/** Proves that a store finds its way out of a full device when tombstones fill it, and when another limit is reached too. */
import { resultOfSync } from '@htkv/development/results';
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG: StoreConfig = { maxSegmentSize: 4096, memoryBudget: 2 ** 20, tombstoneGraceMs: 10_000 };

function put(engine: SingleNodeEngine, key: string, bytes: number): string {
  return resultOfSync(() => engine.putSync(key, new Uint8Array(bytes), { durability: 'disk' }));
}

test('tombstones after lasting data are dropped when their grace has passed, with no write to advance the time', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ ...CONFIG, compactionIntervalMs: 0 });
  for (let key = 0; key < 100; key += 1) put(engine, `lasting ${key}`, 400);
  for (let job = 0; job < 500; job += 1) {
    const key = String(job).padStart(400);
    engine.putSync(key, '');
    engine.deleteSync(key);
  }
  await machine.runUntil(engine.runCompactionNow());
  machine.disk.capacity = machine.disk.usedBytes;
  expect(put(engine, 'new', 400)).toBe('STORAGE_NO_SPACE');
  await machine.runFor(5_000);
  expect(engine.stats().readOnlyReason).toBe('noSpace');
  await machine.runFor(10_000);
  expect(engine.stats().readOnlyReason).toBeUndefined();
  expect([put(engine, 'new', 400), engine.size]).toEqual(['applied', 101]);
});

test.for([
  { limit: 'the segments', valueBytes: 1500, storeLimits: undefined },
  { limit: 'the index', valueBytes: 400, storeLimits: { indexBytesMax: 2 ** 15 } },
])('with $limit full too, deletes free space', async ({ valueBytes, storeLimits }) => {
  const machine = new SimulatedMachine({ isManual: true, storeLimits });
  const engine = machine.open(CONFIG);
  let keys = 0;
  while (resultOfSync(() => engine.putSync(`${keys}`, new Uint8Array(valueBytes))) !== 'STORAGE_FULL')
    keys += 1;
  await machine.runFor(1_000);
  machine.disk.capacity = machine.disk.usedBytes;
  expect(put(engine, '1', valueBytes)).toBe('STORAGE_NO_SPACE');
  const deleted = Math.floor(200_000 / valueBytes);
  for (let key = 0; key < deleted; key += 1) engine.deleteSync(`${key + Math.floor(key / 3)}`);
  await machine.runFor(25_000);
  expect([put(engine, 'new', valueBytes), engine.size]).toEqual(['applied', keys - deleted + 1]);
  await machine.runUntil(engine.close());
});
