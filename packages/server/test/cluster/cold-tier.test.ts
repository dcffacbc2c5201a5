/** Proves that the routes of the cold tier work on the nodes of a cluster, whichever node has moved the values. */
import { MemoryLog } from '@htkv/cluster/testing';
import { until } from '@htkv/development/real-time';
import { restoreSnapshot } from '@htkv/engine';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

import { servedNode } from './served-cluster.ts';

test('one node moves a value, and another reads, checks and backs it up', async () => {
  const [log, objects] = [new MemoryLog(), new MemoryObjects()];
  const tier = { objects, migrationAgeMs: 0, intervalMs: 0, returnAtRead: 0, cacheBytes: 0 };
  const [a, b] = [await servedNode(log, 'a', {}, tier), await servedNode(log, 'b', {}, tier)];
  const value = 'v'.repeat(1000);
  await a.send('PUT /values/old', value);
  await until(async () => (await a.send('POST /admin/tier/migrate')).text.includes('"values":1'));

  expect((await b.send('GET /kv/old')).json).toMatchObject({ value, tier: 'object' });
  expect((await b.send('GET /admin/tier')).json).toMatchObject({ values: 1, objects: 1, failures: 0 });
  expect((await b.send('POST /admin/tier/verify')).json).toMatchObject({ values: 1, damages: [] });
  const valuesOutside = async (query: string): Promise<number> => {
    const { body } = await fetch(`${b.url}/admin/backup${query}`);
    return (await restoreSnapshot(body!, { put: () => undefined })).valuesOutside ?? 0;
  };
  expect([await valuesOutside('?withValues=false'), await valuesOutside('')]).toEqual([1, 0]);

  objects.fault = 'busy';
  expect([(await b.send('HEAD /values/old')).status, (await b.send('GET /values/old')).status]).toEqual([
    200, 503,
  ]);
  const withoutTier = await servedNode(log, 'c');
  expect((await withoutTier.send('GET /admin/backup')).status).toBe(501);
  expect((await withoutTier.send('GET /admin/backup?withvalues=true')).status).toBe(400);
});
