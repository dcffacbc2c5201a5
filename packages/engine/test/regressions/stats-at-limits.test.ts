/** Proves that statistics show each refusal for space and its end without a write, and the large values of earlier sessions. */
import { resultOfSync } from '@htkv/development/results';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG = { maxSegmentSize: 4096, memoryBudget: 2 ** 20, tombstoneGraceMs: 10_000 };

test.for([
  { limit: 'the segments', valueBytes: 1500, code: 'STORAGE_FULL' },
  { limit: 'the index', valueBytes: 10, code: 'STORAGE_FULL', storeLimits: { indexBytesMax: 2 ** 15 } },
  { limit: 'a device without a ballast', valueBytes: 1000, code: 'STORAGE_NO_SPACE', capacity: 200_000 },
])('readOnlyReason follows $limit', async ({ valueBytes, code, storeLimits, capacity = Infinity }) => {
  const machine = new SimulatedMachine({ isManual: true, storeLimits });
  const engine = machine.open({ ...CONFIG, ballastBytes: 0 });
  machine.disk.capacity = capacity;
  const put = (key: number): unknown =>
    resultOfSync(() => engine.putSync(`${key}`, new Uint8Array(valueBytes), { durability: 'os' }));
  let keys = 0;
  while (put(keys) === 'applied') keys += 1;
  await machine.runFor(11_000);
  expect(engine.stats().readOnlyReason).toBe('noSpace');
  expect(put(keys)).toBe(code);
  if (capacity === Infinity) await machine.runUntil(engine.clear({ gte: '5' }));
  machine.disk.capacity = Infinity;
  await machine.runFor(30_000);
  expect([engine.stats().readOnlyReason, put(keys)]).toEqual([undefined, 'applied']);
});

test.for([false, true])(
  'valueBytes includes the values of earlier sessions; readOnly: %s',
  async (readOnly) => {
    const machine = new SimulatedMachine({ isManual: true });
    const first = machine.open(CONFIG);
    for (const bytes of [300_000, 450_000]) first.putSync(`${bytes}`, new Uint8Array(bytes));
    await machine.runUntil(first.close());
    const engine = machine.open({ ...CONFIG, readOnly });
    expect(engine.stats().valueBytes).toBe(750_000);
    if (readOnly) return;
    engine.putSync('300000', new Uint8Array(400_000));
    expect(engine.stats().valueBytes).toBe(1_150_000);
    await machine.runUntil(engine.runCompactionNow());
    expect(engine.stats().valueBytes).toBe(850_000);
  },
);
