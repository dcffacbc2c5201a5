/** The program as a node of a cluster: listens at once, serves when it has caught up, and ends if the node does. */
import { createArgon2AesGcmAuth } from '@htkv/auth';
import type { ClusterStore } from '@htkv/cluster';
import { StorageManager } from '@htkv/namespaces';
import type { TieredStore } from '@htkv/tiering';

import { API_KEYS } from '../access/access-control.ts';
import { isLoopback } from '../access/request-source.ts';
import { DEFAULT_HOST } from '../base/server-options.ts';
import { onlyThread } from '../counts/thread-part.ts';
import { openTieredStore, probeBucket } from '../serve/open-tier.ts';
import { startServer } from '../serve/start-server.ts';
import type { ClusterSettings } from './cluster-settings.ts';
import type { Settings } from './environment.ts';
import { openCluster } from './open-cluster.ts';
import { listenWhileStarting } from './starting-server.ts';
import { stopRequestOf, type Surroundings } from './surroundings.ts';
import { configFailure } from './variables.ts';

/** Resolves after SIGINT or SIGTERM. Rejects with the reason if the node has ended by itself. */
export async function serveNode(
  { store: { dataDir, ...engine }, server, tier }: Settings,
  settings: ClusterSettings,
  masterKey: Uint8Array | undefined,
  surroundings: Surroundings,
): Promise<void> {
  const { host = DEFAULT_HOST, isOpen } = server;
  const needsKey = isOpen !== true && !isLoopback(host);
  if (needsKey && masterKey === undefined)
    throw configFailure(`expected a master key, or --open: a node on ${host} has to check API keys`);
  const { signal, stopped } = stopRequestOf(surroundings);
  const placeholder = await listenWhileStarting(server);
  let cluster: ClusterStore | undefined;
  let tiered: TieredStore | undefined;
  try {
    cluster = await openCluster({ ...settings, dataDir, engine, signal }, surroundings);
    const over = Promise.race([stopped, cluster.ended]);
    if (needsKey && !(await awaitFirstKey(cluster, over, surroundings))) return rethrow(await over);
    const auth = masterKey === undefined ? undefined : createArgon2AesGcmAuth(cluster, masterKey);
    if (tier !== undefined) {
      tiered = await openTieredStore(cluster, tier);
      probeBucket(tiered, (message) => surroundings.stderr.write(`warning: ${message}\n`));
    }
    // Local reads, because each request has passed a barrier or has asked for none.
    const namespaces = await StorageManager.open({ store: cluster.local });
    const options = { ...server, port: placeholder.port, store: cluster, tiered, auth, namespaces };
    const running = await startServer(options, onlyThread(), placeholder);
    surroundings.stdout.write(`${dataDir} is served at ${running.url}\n`);
    const failure = await over;
    await running.close();
    await namespaces.close();
    await auth?.settled();
    rethrow(failure);
  } catch (error) {
    if (cluster !== undefined || !signal.aborted) throw error;
  } finally {
    await placeholder[Symbol.asyncDispose]();
    await tiered?.close();
    await cluster?.close();
  }
}

/** Resolves with whether the cluster has an API key before `over` settles. */
async function awaitFirstKey(
  cluster: ClusterStore,
  over: Promise<unknown>,
  { stderr }: Surroundings,
): Promise<boolean> {
  if (cluster.replica.count({ prefix: API_KEYS, limit: 1 }) > 0) return true;
  stderr.write('waiting: the cluster has no API key; htkv-server init makes the first\n');
  const keys = cluster.replica.watch({ prefix: API_KEYS });
  try {
    return await Promise.race([keys.next().then(({ done }) => done !== true), over.then(() => false)]);
  } finally {
    await keys.return();
  }
}

function rethrow(failure: Error | void): void {
  if (failure !== undefined) throw failure;
}
