/** Proves that `put` and `delete` repair a damaged key. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { damage } from '../damaged-store.ts';

test.for([
  ['put key new', 0],
  ['delete key', 3],
  ['delete --prefix k --yes', 3],
] as const)('after %s, get exits with %i', async ([words, code]) => {
  const dataDir = freshDirectory();
  {
    await using engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 20, workerThreads: 0 });
    await engine.put('key', 'victim');
    await engine.checkpoint();
  }
  damage(dataDir, 'victim');
  expect(await runCommand([...words.split(' '), '-d', dataDir])).toMatchObject({ code: 0 });
  expect(await runCommand(['get', 'key', '-d', dataDir])).toMatchObject({ code });
});
