/** Proves that a write of the console joins an application that has locked the store, but does not listen yet. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { Membership } from '@htkv/shared-store/internal';
import { realTime } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { DirectoryAccess } from '../../src/console/directory-access.ts';

test('a write waits for a starting owner, and is applied once', async () => {
  const dataDir = freshDirectory();
  const engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 24 });
  const owner = new Membership({
    dataDir,
    open: async () => engine,
    timeoutMs: 0,
    callTimeoutMs: undefined,
    askBackup: async () => undefined,
  });
  const access = new DirectoryAccess(dataDir);
  // The owner starts to listen when the console first pauses.
  const sleep = vi.spyOn(realTime, 'sleep').mockImplementationOnce(async () => void (await owner.link()));
  onTestFinished(async () => {
    sleep.mockRestore();
    await access.close();
    await owner.close();
    await engine.close();
  });
  let calls = 0;
  await access.write(async (store) => store.put('calls', String(++calls)));
  expect([calls, engine.has('calls'), await access.mode()]).toEqual([1, true, 'joined']);
});
