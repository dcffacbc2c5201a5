/** The program as a node of a cluster: listens at once, serves when it has caught up, and ends if the node does. */
import { createArgon2AesGcmAuth, type AuthService, type MasterKeys } from '@htkv/auth';
import type { ContinuousBackup } from '@htkv/backup';
import type { ClusterStore } from '@htkv/cluster';
import { errorCode, type RangeOptions, type SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { AUTH_KEYS, ResumingWatch } from '@htkv/store/internal';
import type { TieredStore } from '@htkv/tiering';

import { checkMasterKey, masterKeyNeeded } from '../access/master-key-check.ts';
import { isLoopback } from '../access/request-source.ts';
import { DEFAULT_HOST } from '../base/server-options.ts';
import { onlyThread } from '../counts/thread-part.ts';
import { openTieredStore, probeBucket } from '../serve/open-tier.ts';
import { startServer } from '../serve/start-server.ts';
import type { ClusterSettings } from './cluster-settings.ts';
import type { Settings } from './environment.ts';
import { LAST_SHIPPING, startShipping } from './open-backup.ts';
import { openCluster } from './open-cluster.ts';
import { listenWhileStarting } from './starting-server.ts';
import { stopRequestOf, warningsTo, type Surroundings } from './surroundings.ts';
import { configFailure } from './variables.ts';

type KeyRange = Pick<RangeOptions, 'prefix' | 'gte' | 'lte'>;

const ANY_API_KEY: KeyRange = { prefix: AUTH_KEYS.apiKeys };

/** Resolves after SIGINT or SIGTERM. Rejects with the reason if the node has ended by itself. */
export async function serveNode(
  { store: { dataDir, ...engine }, server, tier, backup: wanted }: Settings,
  settings: ClusterSettings,
  masterKey: MasterKeys | undefined,
  surroundings: Surroundings,
): Promise<void> {
  const { host = DEFAULT_HOST, isOpen } = server;
  const needsKey = isOpen !== true && !isLoopback(host);
  if (needsKey && masterKey === undefined)
    throw configFailure(
      `a node on ${host} requires a master key to check API keys; set HTKV_MASTER_KEY or --master-key-file, or disable authentication with --open`,
    );
  // A node that could not serve must not become an owner of shards.
  const beforeJoin = async (replica: SingleNodeEngine): Promise<void> => {
    if (needsKey && !hasKey(replica, ANY_API_KEY)) {
      surroundings.stderr.write(
        hasKey(replica, { gte: AUTH_KEYS.secret, lte: AUTH_KEYS.secret })
          ? 'waiting: the cluster has no API key; run htkv-server init --another-key to create one\n'
          : 'waiting: the cluster has no API key; run htkv-server init to create one\n',
      );
      await awaitKey(replica, ANY_API_KEY);
    }
    if (masterKey !== undefined) await checkMasterKey(createArgon2AesGcmAuth(replica, masterKey));
    else if (isOpen !== true && hasKey(replica, ANY_API_KEY)) throw masterKeyNeeded();
  };
  const { signal, stopped } = stopRequestOf(surroundings);
  const warn = warningsTo(surroundings);
  const placeholder = await listenWhileStarting(server);
  let cluster: ClusterStore | undefined;
  let tiered: TieredStore | undefined;
  let backup: ContinuousBackup | undefined;
  try {
    cluster = await openCluster({ ...settings, dataDir, engine, signal, beforeJoin }, surroundings);
    const auth = masterKey === undefined ? undefined : createArgon2AesGcmAuth(cluster, masterKey);
    const over = Promise.race([stopped, cluster.ended, leaveIfKeyIsWrong(cluster, auth)]);
    if (tier !== undefined) {
      tiered = await openTieredStore(cluster, tier);
      probeBucket(tiered, warn);
    }
    // Local reads, because each request has passed a barrier or has asked for none.
    const namespaces = await StorageManager.open({ store: cluster.local });
    backup = await startShipping(cluster, { backup: wanted, masterKey, warn });
    const options = { ...server, port: placeholder.port, store: cluster, tiered, auth, namespaces, backup };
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
    // The cluster has the writes, and another node ships them.
    await backup?.close(LAST_SHIPPING).catch(({ message }: Error) => warn(message));
    await cluster?.close();
  }
}

/** A node that joined before the first user learns only then whether its master key is right. Resolves only if it is not. */
async function leaveIfKeyIsWrong(cluster: ClusterStore, auth: AuthService | undefined): Promise<Error> {
  const failure = await awaitKey(cluster.replica, { gte: AUTH_KEYS.secret, lte: AUTH_KEYS.secret })
    .then(() => checkMasterKey(auth))
    .catch((error: unknown) => error as Error);
  if (errorCode(failure) !== 'AUTH_MASTER_KEY_WRONG') return new Promise(() => {});
  // The last member cannot be removed, and the others remove an absent one in time.
  await cluster.removeNode(cluster.node).catch(() => {});
  return failure!;
}

function hasKey(replica: SingleNodeEngine, range: KeyRange): boolean {
  return replica.count({ ...range, limit: 1 }) > 0;
}

/** Resolves when the replica has a key in the range, or is closed. */
async function awaitKey(replica: SingleNodeEngine, range: KeyRange): Promise<void> {
  if (hasKey(replica, range)) return;
  const watch: ResumingWatch = new ResumingWatch(replica, range, {
    onChange: () => watch.stop(),
    onGap: () => hasKey(replica, range) && watch.stop(),
  });
  await watch.ended;
}

function rethrow(failure: Error | void): void {
  if (failure !== undefined) throw failure;
}
