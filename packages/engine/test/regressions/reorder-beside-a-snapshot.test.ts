/** Proves that large values which only an open snapshot keeps do not stop reordering. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

test('the store is reordered, and the snapshot still reads them', async () => {
  const config = { maxSegmentSize: 2 ** 14, memoryBudget: 2 ** 22, historyMs: 0, ballastBytes: 0 };
  await using engine = await SingleNodeEngine.open({ ...config, dataDir: freshDirectory() });
  await engine.putMany([
    ['small', 'a'],
    ['large', new Uint8Array(400_000)],
  ]);
  using snapshot = engine.snapshot();
  await engine.delete('large');
  const { isReordered } = await engine.runCompactionNow({ reorder: true });
  expect([isReordered, snapshot.get('large')?.length]).toEqual([true, 400_000]);
});
