/** A server that stops tells an idle watch its position, because compaction may have removed the last one that the client got. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { expect, test } from 'vitest';

test('the last event has the position after the writes to other keys', async () => {
  await using store = await SingleNodeEngine.open({
    dataDir: freshDirectory(),
    memoryBudget: 2 ** 20,
    historyMs: 0,
  });
  const server = await serveStore({ store, port: 0 });
  const watch = await fetch(`${server.url}/watch?key=quiet`);
  for (const value of ['1', '2']) await store.put('busy', value);
  await store.runCompactionNow({ whole: true });
  await server.close();
  expect(await watch.text()).toMatch(/id: 2\n\n$/);
});
