/** Proves that a node of a cluster is refused as a shard: other nodes would write past the gates of this process. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { prefixed, SingleNodeEngine } from '@htkv/engine';
import { DistantStore } from '@htkv/engine/testing';
import { ShardedStore } from '@htkv/sharding';
import { expect, onTestFinished, test } from 'vitest';

test('a replicated store cannot be a shard, nor can a prefixed view of one', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'htkv-replicated-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  await using engine = await SingleNodeEngine.open({ dataDir, workerThreads: 0, memoryBudget: 1 << 20 });
  const node = new DistantStore(engine);
  Object.defineProperty(node, 'supports', { value: { ...node.supports, replicated: true } });
  for (const shard of [node, prefixed(node, 'part/')]) {
    await expect(ShardedStore.open([shard])).rejects.toThrow('a cluster node cannot be used as a shard');
  }
  expect(engine.latestSequence()).toBe(0);
});
