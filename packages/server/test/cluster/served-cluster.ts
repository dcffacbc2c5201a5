/** Nodes of one cluster on a log in memory, each behind a server on a free loopback port, for one test. */
import { createArgon2AesGcmAuth, type AuthService } from '@htkv/auth';
import { ClusterStore, type ClusterEnvironment, type ClusterOptions } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { StorageManager } from '@htkv/namespaces';
import { serveStore } from '@htkv/server';
import { TieredStore, type TieringOptions } from '@htkv/tiering';
import { onTestFinished } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import type { ErrorResponse } from '../request.ts';
import { send } from '../with-keys.ts';

export interface ServedNode {
  readonly url: string;
  readonly cluster: ClusterStore;
  readonly auth: AuthService;
  /** `line` is method and path. An object as `body` is sent as JSON. */
  send(line: string, body?: string | object, headers?: Record<string, string>): Promise<ErrorResponse>;
  readonly stop: () => Promise<void>;
}

export const LOCAL = { 'htkv-consistency': 'local' };

export async function servedNode(
  log: MemoryLog,
  node: string,
  options: Partial<ClusterOptions> = {},
  tier?: TieringOptions,
  environment?: ClusterEnvironment,
): Promise<ServedNode> {
  const engine = { memoryBudget: 2 ** 26 };
  const cluster = await ClusterStore.open(
    {
      dataDir: freshDirectory(),
      log,
      node,
      create: {},
      engine,
      ...options,
    },
    environment,
  );
  const auth = createArgon2AesGcmAuth(cluster, new Uint8Array(32));
  const tiered = tier && (await TieredStore.open(cluster, tier));
  const namespaces = await StorageManager.open({ store: cluster.local });
  const server = await serveStore({
    store: cluster,
    tiered,
    auth,
    namespaces,
    trustsLocal: true,
    port: 0,
    logLevel: 'silent',
  });
  const stop = async (): Promise<void> => {
    await server.close();
    await auth.settled();
    await tiered?.close();
    await cluster.close();
  };
  onTestFinished(async () => {
    log.rejoin(node);
    await stop();
  });
  return { url: server.url, cluster, auth, stop, send: (...request) => send(server.url, ...request) };
}

/** The nodes `a` and `b`. No call of theirs times out. */
export async function servedPair(
  options: Partial<ClusterOptions> = {},
): Promise<{ readonly log: MemoryLog; readonly a: ServedNode; readonly b: ServedNode }> {
  const log = new MemoryLog();
  const patient = { timeoutMs: 600_000, ...options };
  return { log, a: await servedNode(log, 'a', patient), b: await servedNode(log, 'b', patient) };
}

/** Makes an API key at `node`. */
export async function keyAt(
  { auth }: ServedNode,
  ...scopes: string[]
): Promise<{ readonly keyId: string; readonly token: string; readonly headers: Record<string, string> }> {
  const { userId } = (await auth.findUser('ada')) ?? (await auth.createUser('ada', 'a long password'));
  const [{ keyId }, token] = await auth.createApiKey(userId, 'test', { scopes });
  return { keyId, token, headers: { authorization: `Bearer ${token}` } };
}
