/** All replicas of a cluster begin at the same sequence, whatever their unused directories have counted. */
import { MemoryLog } from '@htkv/cluster/testing';
import { ClusterStore } from '@htkv/cluster';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { openWithOrigin } from '@htkv/engine/internal';
import { expect, test } from 'vitest';

const engine = { memoryBudget: 2 ** 26 };

test.for(['with', 'without'])('in a log %s an origin', async (kind) => {
  const log = new MemoryLog();
  if (kind === 'without') {
    const connection = await log.connect('htkv', 'creator');
    await connection.create({ id: 'id', copies: 3, founder: '', bytesMax: 2 ** 25 }, 1);
    connection.close();
  }
  const unused = freshDirectory();
  await (await openWithOrigin({ ...engine, dataDir: unused })).close();
  await using a = await ClusterStore.open({ log, engine, node: 'a', dataDir: freshDirectory(), create: {} });
  await using b = await ClusterStore.open({ log, engine, node: 'b', dataDir: unused });
  const { sequence } = await b.commit([{ type: 'set', key: 'key', value: '' }]);
  expect(sequence >= 1e9).toBe(kind === 'with');
  await using watch = a.watch({ since: 0 });
  expect((await watch.next()).value).toMatchObject({ sequence });
});
