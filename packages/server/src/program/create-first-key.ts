/** `htkv-server init`: makes the first user of a store or a cluster, with an API key that may do everything, or another such key. */
import { randomBytes } from 'node:crypto';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { createArgon2AesGcmAuth, type MasterKeys } from '@htkv/auth';
import type { ClusterStore } from '@htkv/cluster';
import { errorCode, SingleNodeEngine } from '@htkv/engine';
import { remove } from '@htkv/engine/internal';
import { AUTH_KEYS } from '@htkv/store/internal';

import type { ClusterSettings } from './cluster-settings.ts';
import type { Settings } from './environment.ts';
import { openOrRestore } from './open-backup.ts';
import { openCluster } from './open-cluster.ts';
import { stopRequestOf, warningsTo, type Surroundings } from './surroundings.ts';
import { configFailure } from './variables.ts';

/** Resolves with the token, which is stored nowhere. Rejects with `SERVER_CONFIG` if the store has users, unless the key `isAnother`. */
export async function createFirstKey(
  { store, cluster, backup }: Settings,
  masterKey: MasterKeys,
  isAnother: boolean,
  surroundings: Surroundings,
): Promise<string> {
  if (cluster !== undefined) return createInCluster(store, cluster, masterKey, isAnother, surroundings);
  const engine = await openOrRestore(store, { backup, masterKey, warn: warningsTo(surroundings) });
  return createAndClose(engine, engine, masterKey, isAnother);
}

/** Creates the key through a temporary non-member replica, which needs a running node only if the log lacks some data. */
async function createInCluster(
  { dataDir: ofNode, ...engine }: Settings['store'],
  settings: ClusterSettings,
  masterKey: MasterKeys,
  isAnother: boolean,
  surroundings: Surroundings,
): Promise<string> {
  const { signal } = stopRequestOf(surroundings);
  // Create no log if the directory has data: an empty log would lock that data out.
  const create = isAnother || (await hasData(ofNode)) ? undefined : settings.create;
  if (create === undefined && !isAnother)
    surroundings.stderr.write(
      `${ofNode} already contains data, so init connects to the existing cluster instead of ` +
        'creating a new one; see docs/operate/cluster-operations.md\n',
    );
  const dataDir = await mkdtemp(join(tmpdir(), 'htkv-init-'));
  try {
    const options = { ...settings, node: undefined, member: false, create, dataDir, engine, signal };
    const cluster = await openCluster(options, surroundings);
    return await createAndClose(cluster, cluster.replica, masterKey, isAnother);
  } finally {
    remove(dataDir);
  }
}

async function hasData(dataDir: string): Promise<boolean> {
  try {
    const engine = await SingleNodeEngine.open({ dataDir, readOnly: true, createIfMissing: false });
    const version = engine.latestVersion();
    await engine.close();
    return version > 0;
  } catch (error) {
    if (errorCode(error) === 'STORAGE_NOT_FOUND') return false;
    throw error;
  }
}

async function createAndClose(
  store: SingleNodeEngine | ClusterStore,
  reader: SingleNodeEngine,
  masterKey: MasterKeys,
  isAnother: boolean,
): Promise<string> {
  try {
    const auth = createArgon2AesGcmAuth(store, masterKey);
    await auth.check();
    if (!isAnother && reader.count({ prefix: AUTH_KEYS.users, limit: 1 }) > 0) {
      throw configFailure(
        'the store already has users; create another key with `htkvctl ' +
          'apikey create` or `init --another-key`',
      );
    }
    // The password is random and not kept: `htkvctl user passwd --reset` sets one.
    const { userId } = (await auth.findUser('admin')) ?? (await auth.createUser('admin', randomBytes(32)));
    const [, token] = await auth.createApiKey(userId, isAnother ? 'made by init' : 'first key', {
      scopes: ['admin'],
    });
    await auth.settled();
    return token;
  } finally {
    await store.close();
  }
}
