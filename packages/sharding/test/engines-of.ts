/** Opens engines side by side in one directory, as shards. */
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import type { OpenShard } from '@htkv/sharding';
import { onTestFinished } from 'vitest';

export function opener(directory: string, config: StoreConfig = {}): OpenShard {
  return (index) =>
    SingleNodeEngine.open({
      dataDir: `${directory}/${index}`,
      memoryBudget: 4 * 1024 * 1024,
      workerThreads: 0,
      durability: 'memory',
      ...config,
    });
}

export async function enginesOf(
  directory: string,
  count: number,
  config?: StoreConfig,
): Promise<SingleNodeEngine[]> {
  const open = opener(directory, config);
  const engines = await Promise.all(
    Array.from({ length: count }, async (_, index) => (await open(index)) as SingleNodeEngine),
  );
  // Closing a prefixed view of an engine leaves it open.
  onTestFinished(async () => {
    for (const engine of engines) await engine.close();
  });
  return engines;
}
