/** Proves that a batch of deletes does not wait for one read after the other, each of which may be a request to a busy owner. */
import { SingleNodeEngine, type KvStore } from '@htkv/engine';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { MediaTypes } from '../../src/data/media-types.ts';

test('the media types of deleted keys are read concurrently', async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 22 });
  const commands = [1, 2, 3].map((byte) => ({ type: 'delete', key: Uint8Array.of(byte) }) as const);
  await engine.putMany(commands.map(({ key }) => [key, '']));
  let [pending, pendingMax] = [0, 0];
  const getEntry = async (): Promise<undefined> => {
    pendingMax = Math.max(pendingMax, (pending += 1));
    await Promise.resolve();
    pending -= 1;
  };
  const store = { supports: {}, system: () => ({ getEntry }) } as unknown as KvStore;
  await new MediaTypes(store).remove(commands, await engine.commit(commands));
  expect(pendingMax).toBe(3);
});
