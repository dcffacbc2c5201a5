/**
 * Proves that values can be offloaded from a store on a full device, with the system keys that a tier writes
 * for that, until the device has space again and takes writes. The device is simulated.
 */
import { resultOfSync } from '@htkv/development/results';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const MIB = 2 ** 20;

test.for([1000, 30_000, 300_000])('values of %i bytes', async (valueBytes) => {
  const disk = new MemoryFileSystem(4096);
  disk.capacity = 16 * MIB;
  const machine = new SimulatedMachine({ disk });
  const engine = machine.open({ memoryBudget: 2 ** 20 });
  const value = new Uint8Array(valueBytes).fill(1);
  let count = 0;
  const put = (key: string): unknown =>
    resultOfSync(() => engine.putSync(key, value, { durability: 'disk' }));
  while (count < 100_000 && put(`key ${count}`) === 'applied') count += 1;
  expect(engine.stats().readOnlyReason).toBe('noSpace');

  const note = { type: 'set', key: 'object', value: 'x'.repeat(100), system: 'tier' } as const;
  engine.commitSync([note], { durability: 'disk', freesRoom: true });
  const keys = engine.versions().toArray();
  for (let first = 0; first < keys.length / 2; first += 64) {
    const moves = keys
      .slice(first, first + 64)
      .map(([key, ifVersion]) => ({ type: 'set', key, value: 'place', ifVersion, move: 'outside' }) as const);
    expect(new Set(engine.submitBatchSync(moves, { durability: 'disk' }))).toEqual(new Set(['applied']));
  }
  await engine.runCompactionNow();
  // The engine probes for space now and then.
  for (let round = 0; round < 5; round += 1) machine.advance(5000);
  expect(put('another')).toBe('applied');
  const again = machine.afterPowerLoss().open();
  expect(again.size).toBe(keys.length + 1);
  expect(again.getHeld('key 0')?.outside).toBe(true);
});
