/** A device that refuses writes although it reports free space, as with a quota, once kept a store read-only for good. */
import { resultOfSync } from '@htkv/development/results';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

test('writes are accepted again when a quota is lifted, also if the ballast has to grow first', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  Object.assign(machine.disk, {
    room: () => ({ totalBytes: 2 ** 31, freeBytes: 2 ** 30, blockBytes: 4096 }),
  });
  const engine = machine.open({ maxSegmentSize: 2 ** 20, memoryBudget: 2 ** 20 });
  const put = (): string =>
    resultOfSync(() => engine.putSync('key', new Uint8Array(8000), { durability: 'disk' }));
  expect(put()).toBe('applied');
  machine.disk.capacity = machine.disk.usedBytes;
  expect(put()).toBe('STORAGE_NO_SPACE');
  await machine.runFor(3000);
  expect(engine.stats().readOnlyReason).toBe('noSpace');
  machine.disk.capacity = Number.POSITIVE_INFINITY;
  await machine.runFor(3000);
  expect(put()).toBe('applied');
  engine.closeSync();
});
