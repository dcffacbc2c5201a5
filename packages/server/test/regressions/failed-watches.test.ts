/** Proves that a failed watch inside the server or its namespaces neither locks clients out, nor hides an API key or a change. */
import { createArgon2AesGcmAuth, type AuthService } from '@htkv/auth';
import { ClusterStore } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { stallWatches } from '@htkv/development/failing-watches';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { StorageManager } from '@htkv/namespaces';
import { serveStore } from '@htkv/server';
import { openShared } from '@htkv/shared-store';
import { expect, onTestFinished, test, vi } from 'vitest';

import { request } from '../request.ts';
import { served } from '../served.ts';

const CODES = ['ENGINE_SEQUENCE_COMPACTED', 'STORAGE_IO'];

/** A node with one user and no API key. */
async function stalledNode(code: string) {
  const options = { dataDir: freshDirectory(), log: new MemoryLog(), node: 'a', create: {} };
  const store = await ClusterStore.open({ ...options, engine: { memoryBudget: 2 ** 26 } });
  const auth = createArgon2AesGcmAuth(store, new Uint8Array(32));
  const { userId } = await auth.createUser('ada', 'a long password');
  const fail = stallWatches(store.replica, code);
  const server = await serveStore({ store, auth, trustsLocal: true, port: 0, logLevel: 'silent' });
  onTestFinished(() => server.close().then(() => store.close()));
  const status = async (): Promise<number> => {
    await store.replica.flush();
    return (await request(`${server.url}/stats`)).status;
  };
  return { auth, userId, fail, status };
}

/** No request sees the key, so only the watch can. */
async function createAndRevoke(auth: AuthService, userId: string): Promise<void> {
  const [{ keyId }] = await auth.createApiKey(userId);
  await auth.revokeApiKey(keyId);
}

test.for(CODES)('after %s, access is unchanged, and a later API key is noticed', async (code) => {
  const { auth, userId, fail, status } = await stalledNode(code);
  await fail();
  expect(await status()).toBe(200);
  await createAndRevoke(auth, userId);
  await expect.poll(status).toBe(401);
});

test.for(CODES)('an API key that existed only before %s is noticed', async (code) => {
  const { auth, userId, fail, status } = await stalledNode(code);
  await createAndRevoke(auth, userId);
  expect(await status()).toBe(200);
  await fail();
  // A watch that resumes still has to read the key.
  if (code === 'STORAGE_IO') await until(async () => (await status()) !== 200);
  expect(await status()).toBe(401);
});

test.for(CODES)('a blocking read returns the value that was written before %s', async (code) => {
  await using server = await served();
  const fail = stallWatches(server.engine, code);
  const read = vi.spyOn(server.engine, 'getEntry');
  const response = request(`${server.url}/values/key?wait=300`);
  await until(() => read.mock.calls.length > 0);
  await server.engine.put('key', 'value');
  await fail();
  expect(await response).toMatchObject({ status: 200, text: 'value' });
});

test.for(CODES)('namespaces that were created or deleted before %s are noticed', async (code) => {
  await using store = await openShared({ dataDir: freshDirectory(), memoryBudget: 2 ** 22 });
  await using other = await StorageManager.open({ store });
  await other.createNamespace('old');
  const catalog = store.system('namespaces');
  vi.spyOn(store, 'system').mockReturnValue(catalog);
  const fail = stallWatches(catalog, code);
  await using storage = await StorageManager.open({ store });
  const change = storage.namespace('old').watch().next();
  await other.deleteNamespace('old');
  await other.createNamespace('new');
  await fail();
  expect(await change).toMatchObject({ done: true });
  await expect.poll(() => storage.listNamespaces()).toEqual(['new']);
});
