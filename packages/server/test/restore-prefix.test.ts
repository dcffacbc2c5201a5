/** Proves that `restorePrefix` through a client restores the keys of the namespace or view that the client addresses. */
import { continuousBackup, restorePrefix } from '@htkv/backup';
import { HttpStore } from '@htkv/client';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { prefixed, SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { serveStore } from '@htkv/server';
import { expect, test } from 'vitest';

test('clients of the root, of a namespace and of a view each get their own keys', async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 20 });
  await using namespaces = await StorageManager.open({ store: engine });
  await namespaces.createNamespace('a tenant');
  await using server = await serveStore({ store: engine, namespaces, port: 0 });
  await using root = new HttpStore(server.url);
  await using tenant = new HttpStore(new URL('ns/a tenant', server.url));
  const view = prefixed(root, 'view/');
  const targets = [root, tenant, prefixed(tenant, 'view/'), view];
  for (const [index, target] of targets.entries()) await target.put(`order/${index}`, '');
  const options = { from: freshDirectory(), prefix: 'order/', deleteOthers: true };
  await (await continuousBackup(engine, { to: options.from })).close();

  for (const [index, target] of targets.entries()) {
    await target.delete(`order/${index}`);
    expect(await restorePrefix(target, options)).toMatchObject({ written: 1, deleted: 0 });
    expect(await target.has(`order/${index}`)).toBe(true);
  }
});

test.for(['view', 'namespace'])('a client of a served %s is refused, and keeps its keys', async (kind) => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 20 });
  await using namespaces = await StorageManager.open({ store: engine });
  const store = kind === 'view' ? prefixed(engine, 'view/') : (await namespaces.createNamespace('app')).store;
  await store.put('order/1', '');
  const options = { from: freshDirectory(), prefix: 'order/', deleteOthers: true };
  await (await continuousBackup(engine, { to: options.from })).close();
  await using server = await serveStore({ store, port: 0 });
  for (const source of [undefined, 'own'] as const) {
    await using client = new HttpStore(server.url);
    await expect(restorePrefix(client, { ...options, source })).rejects.toMatchObject({
      code: 'BACKUP_UNSUPPORTED',
    });
  }
  expect(await store.has('order/1')).toBe(true);
});
