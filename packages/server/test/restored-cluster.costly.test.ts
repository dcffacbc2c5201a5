/** Proves that a cluster which is founded from a backed-up state ships its writes before it has a snapshot. */
import { continuousBackup, restoreBackup } from '@htkv/backup';
import { ClusterStore, leaveCluster } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { CodedError, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

const ENGINE = { memoryBudget: 2 ** 26, ballastBytes: 0 };

function openNode(log: MemoryLog, node: string, dataDir: string): Promise<ClusterStore> {
  return ClusterStore.open({
    dataDir,
    log,
    node,
    create: {},
    copies: 1,
    engine: ENGINE,
    timeoutMs: 600_000,
    onWarning: () => undefined,
  });
}

/** Adds one entry before the backup starts, and one after. */
async function run(store: KvStore, to: MemoryObjects): Promise<void> {
  const add = async (): Promise<unknown> => store.put(String(await store.count()), 'x'.repeat(2000));
  await add();
  await using backup = await continuousBackup(store, { to, onFailure: () => undefined });
  await add();
  await backup.flush();
}

test('restored clusters that never finish a snapshot lose nothing', async () => {
  const from = new MemoryObjects();
  let dataDir = freshDirectory();
  for (const [index, kind] of ['plain', 'cluster', 'cluster', 'plain', 'cluster', 'plain'].entries()) {
    {
      const log = new MemoryLog();
      await using store = await (kind === 'plain'
        ? SingleNodeEngine.open({ dataDir, ...ENGINE })
        : openNode(log, 'a', dataDir));
      await using other = kind === 'plain' ? undefined : await openNode(log, 'b', freshDirectory());
      expect(await (other ?? store).values().toArray()).toHaveLength(2 * index);
      await run(store, from);
    }
    from.put = async (name, ...rest) => {
      if (name.endsWith('.part')) throw new CodedError('TIERING_DENIED', 'refused');
      return MemoryObjects.prototype.put.call(from, name, ...rest);
    };
    // The first cluster is founded in the directory of the original.
    if (index === 0) continue;
    await restoreBackup({ from, dataDir: (dataDir = freshDirectory()) });
    if (kind === 'cluster') await leaveCluster(dataDir);
  }
});
