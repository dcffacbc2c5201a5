/** Proves what `reorder` refuses, that closing ends it, and that it works in memory. Its model is in the storage tests. */
import { resultOf } from '@htkv/development/results';
import { openInMemory } from '@htkv/engine/internal';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG = { memoryBudget: 2 ** 20, maxSegmentSize: 2 ** 16 };
const KEYS = Array.from({ length: 500 }, (_, index) => `key ${999 - index}`);

test.for([
  [{ ordered: false }, true, 'ordered: true'],
  [{ ordered: true, indexMemoryBudget: 2 ** 20 }, true, 'indexMemoryBudget'],
  [{}, 'yes', 'reorder must be a boolean'],
] as const)(
  'with %j, reorder: %j is refused, and compaction still works',
  async ([config, reorder, message]) => {
    const engine = new SimulatedMachine().open({ ...CONFIG, ...config });
    await expect(engine.runCompactionNow({ reorder: reorder as boolean })).rejects.toThrow(message);
    expect(await engine.runCompactionNow()).not.toHaveProperty('isReordered');
    await engine.close();
  },
);

test('closing the engine ends it, and one that waits for its turn', async () => {
  const engine = new SimulatedMachine().open(CONFIG);
  for (const key of KEYS) engine.putSync(key, key);
  const results = [1, 2].map(() => resultOf(engine.runCompactionNow({ reorder: true })));
  await engine.close();
  expect(await Promise.all(results)).toEqual(['ENGINE_CLOSED', 'ENGINE_CLOSED']);
});

test('a store in memory is reordered too', async () => {
  const engine = openInMemory();
  for (const key of KEYS) engine.putSync(key, key);
  const report = await engine.runCompactionNow({ reorder: true });
  expect(report).toMatchObject({ isReordered: true, recordsRelocated: KEYS.length });
  expect(KEYS.map((key) => engine.getString(key))).toEqual(KEYS);
  await engine.close();
});
