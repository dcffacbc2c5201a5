/** A directory that an adapter has made refuses the positions of other stores. */
import { htkvDriver } from '@htkv/adapters/unstorage';
import { SingleNodeEngine } from '@htkv/engine';
import { createStorage } from 'unstorage';
import { expect, test } from 'vitest';

import { openEngine } from '../src/level/open-engine.ts';
import { freshDirectory } from './fresh-engine.ts';

const MAKERS: Record<string, (dataDir: string) => Promise<void>> = {
  level: async (dataDir) =>
    (await openEngine(dataDir, { createIfMissing: true, errorIfExists: false })).close(),
  async unstorage(dataDir) {
    const storage = createStorage({ driver: htkvDriver({ dataDir }) });
    await storage.setItem('key', 1);
    await storage.dispose();
  },
};

test.for(Object.keys(MAKERS))('of %s', async (name) => {
  const dataDir = freshDirectory();
  await MAKERS[name]!(dataDir);
  await using store = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 22 });
  await store.putMany(['a', 'b'].map((key) => [key, '']));
  await expect(store.watch({ since: 1 }).next()).rejects.toMatchObject({ code: 'ENGINE_SEQUENCE_COMPACTED' });
});
