/**
 * Proves that a store opens whose log has more keys than its index may take. A crash leaves such a log when a full
 * index has dropped keys and taken new ones before the segment of the dropped ones was removed.
 */
import { resultOfSync } from '@htkv/development/results';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

test('it takes overwrites and deletes, and new keys again once it is below the limit', async () => {
  const keys = Array.from({ length: 1000 }, (_, index) => `key:${index}`);
  const before = new SimulatedMachine();
  before.open().putManySync(
    keys.map((key) => [key, 'first']),
    { durability: 'disk' },
  );
  // Tables of 1,024 cells, for 819 keys.
  const storeLimits = { indexBytesMax: 16 * 1024 };
  const machine = new SimulatedMachine({ disk: before.disk.killed(), isManual: true, storeLimits });
  const engine = machine.open({ tombstoneGraceMs: 0 });
  expect([engine.size, resultOfSync(() => engine.putSync('new', ''))]).toEqual([1000, 'STORAGE_FULL']);
  for (const key of keys) engine.putSync(key, 'second');
  for (const key of keys.slice(100)) engine.deleteSync(key);
  await machine.runFor(600_000);
  expect([engine.putSync('new', ''), engine.size, engine.getString('key:0')]).toEqual([
    'applied',
    101,
    'second',
  ]);
  engine.closeSync();
});
