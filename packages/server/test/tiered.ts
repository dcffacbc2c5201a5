/** A server with a cold tier. Values move only on request, and reads never bring them back. */
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { serveStore } from '@htkv/server';
import type { ObjectStore } from '@htkv/tiering';

import { openTier } from '../src/serve/open-tier.ts';
import type { Served } from './served.ts';

export async function servedOver(
  objects: ObjectStore,
  dataDir: string,
  config: StoreConfig = {},
): Promise<Served> {
  const engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 32 * 2 ** 20, ...config });
  const store = await openTier(engine, {
    objects,
    migrationAgeMs: 0,
    intervalMs: 0,
    returnAtRead: 0,
    cacheBytes: 0,
  });
  const namespaces = await StorageManager.open({ store });
  const server = await serveStore({ port: 0, logLevel: 'silent', store, namespaces });
  const close = async (): Promise<void> => {
    await server.close();
    await namespaces.close();
    await store.close();
    await engine.close();
  };
  return { url: server.url, engine, [Symbol.asyncDispose]: close };
}
