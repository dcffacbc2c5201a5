/** The store below the views that are tested: an engine whose files are in memory. */
import { nodeEnvironment, SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { onTestFinished } from 'vitest';

/** An empty engine, which is closed after the test that asks for it. */
export function openEngine(config: StoreConfig = {}): SingleNodeEngine {
  const engine = SingleNodeEngine.openSync(
    { dataDir: '/store', memoryBudget: 16 * 2 ** 20, ...config },
    { ...nodeEnvironment(), fileSystem: new MemoryFileSystem(), startCommitThread: undefined },
  );
  onTestFinished(() => engine.close());
  return engine;
}
