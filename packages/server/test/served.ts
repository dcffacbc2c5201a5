/** A server on a free loopback port, with a store of its own, for one test. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import type { AuthService } from '@htkv/auth';
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { serveStore, type ServerOptions } from '@htkv/server';

export interface Served extends AsyncDisposable {
  readonly url: string;
  readonly engine: SingleNodeEngine;
}

/** `prepare` fills the store before the server starts. */
export async function served(
  options: Omit<ServerOptions, 'store'> = {},
  config: StoreConfig = {},
  authOf?: (engine: SingleNodeEngine) => AuthService,
  prepare?: (engine: SingleNodeEngine) => Promise<unknown>,
): Promise<Served> {
  const dataDir = await mkdtemp(join(tmpdir(), 'htkv-server-'));
  const engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 32 * 2 ** 20, ...config });
  const end = async (): Promise<void> => {
    await engine.close();
    await rm(dataDir, { recursive: true });
  };
  try {
    await prepare?.(engine);
    const auth = authOf?.(engine);
    const server = await serveStore({ port: 0, logLevel: 'silent', ...options, auth, store: engine });
    return { url: server.url, engine, [Symbol.asyncDispose]: () => server.close().then(end) };
  } catch (error) {
    await end();
    throw error;
  }
}
