/** Proves that every way of deleting works in a cluster that is short of space, also with an `Idempotency-Key`. */
import { renameSync, rmdirSync } from 'node:fs';

import { HttpStore } from '@htkv/client';
import { MemoryLog } from '@htkv/cluster/testing';
import { acquireLock } from '@htkv/coordination';
import { until } from '@htkv/development/real-time';
import { nodeEnvironment } from '@htkv/engine';
import { expect, onTestFinished, test, vi } from 'vitest';

import { keyAt, servedNode } from './served-cluster.ts';

test('a cluster that refuses sets takes every kind of deletion', async () => {
  const environment = { ...nodeEnvironment(), moveFile: renameSync, removeDirectory: rmdirSync };
  const room = vi.spyOn(environment.fileSystem, 'room');
  onTestFinished(() => room.mockRestore());
  const node = await servedNode(new MemoryLog(), 'a', {}, undefined, environment);
  const { headers, token } = await keyAt(node, 'admin');
  const users = await Promise.all(
    ['grace', 'linus'].map((name) => node.auth.createUser(name, 'a long password')),
  );
  const keys = await Promise.all([...users, ...users].map(({ userId }) => node.auth.createApiKey(userId)));
  await node.send('PUT /ns/shop', { maxKeys: 10 }, headers);
  for (const space of ['', '/ns/shop']) {
    for (const key of ['a', 'b', 'c', 'd/1', 'e', 'f/1'])
      await node.send(`PUT ${space}/values/${key}`, 'v', { ...headers, 'content-type': 'text/csv' });
  }
  await using store = new HttpStore(node.url, { token });
  const lock = await acquireLock(store, 'lock', { ttl: 600_000 });
  room.mockReturnValue({ totalBytes: 2 ** 40, freeBytes: 2 ** 29, blockBytes: 4096 });
  await until(() => node.cluster.stats().isShortOfSpace);

  let count = 0;
  const once = async (line: string, body?: string | object, more = {}): Promise<number> =>
    (await node.send(line, body, { ...headers, ...more, 'idempotency-key': `${(count += 1)}` })).status;
  for (const space of ['', '/ns/shop']) {
    expect([
      await once(`PUT ${space}/values/new`, 'v'),
      await once(`DELETE ${space}/values/a`, undefined, { 'if-match': '"1"' }),
      await once(`DELETE ${space}/values/a`),
      await once(`DELETE ${space}/kv/b`),
      await once(`POST ${space}/batch`, { commands: [{ type: 'delete', key: 'c' }] }),
      await once(`DELETE ${space}/entries?prefix=d/`),
      await once(`DELETE ${space}/entries?prefix=none`),
    ]).toEqual([507, 412, 204, 200, 200, 200, 200]);
  }
  await store.delete('e');
  await store.clear({ prefix: 'f/' });
  await lock.release();
  expect(await store.count()).toBe(0);
  for (const path of [
    '/ns/shop',
    `/admin/keys/${keys[0]![0].keyId}`,
    `/admin/users/${users[0]!.userId}/keys`,
    `/admin/users/${users[1]!.userId}`,
  ]) {
    expect((await node.send(`DELETE ${path}`, undefined, headers)).status, path).toBeLessThan(300);
  }
});
