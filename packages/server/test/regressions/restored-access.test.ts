/** Proves that a restore revives no access that has ended, and issues no version again. */
import { join } from 'node:path';

import { createArgon2AesGcmAuth } from '@htkv/auth';
import { continuousBackup, listBackups, restoreBackup, restoreFile, type RestoreOptions } from '@htkv/backup';
import { ClusterStore, leaveCluster } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { systemTime, until } from '@htkv/development/real-time';
import { CodedError, errorCode, prefixed, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';

type Store = KvStore & Parameters<typeof createArgon2AesGcmAuth>[0];

const SMALL = { memoryBudget: 2 ** 22, ballastBytes: 0 };
const KEY = new Uint8Array(32).fill(1);
const [OLD, NEW] = ['the first password', 'the second password'];
const open = (dataDir = freshDirectory()): Promise<SingleNodeEngine> =>
  SingleNodeEngine.open({ dataDir, ...SMALL });

async function restored(
  options: Omit<RestoreOptions, 'dataDir'>,
  isCluster = false,
): Promise<SingleNodeEngine> {
  const dataDir = freshDirectory();
  await restoreBackup({ ...options, dataDir });
  if (isCluster) await leaveCluster(dataDir);
  return open(dataDir);
}

/** Two users have an API key each. After `at`, one is deleted, and the other loses the key and the password. */
async function history(root: KvStore, store: Store) {
  const from = new MemoryObjects();
  await using backup = await continuousBackup(root, { to: from });
  const auth = createArgon2AesGcmAuth(store, KEY);
  const [gone, kept] = [await auth.createUser('gone', OLD), await auth.createUser('kept', OLD)];
  const keys = [await auth.createApiKey(gone.userId, 'a'), await auth.createApiKey(kept.userId, 'b')];
  await store.put('order', 'early');
  await backup.flush();
  const at = systemTime();
  await until(() => systemTime() > at + 1);
  await auth.deleteUser(gone.userId);
  await auth.revokeApiKey(keys[1]![0].keyId);
  await auth.changePassword('kept', OLD, NEW);
  await store.delete('order');
  const accessIn = async (other: Store): Promise<unknown[]> => {
    const service = createArgon2AesGcmAuth(other, KEY);
    const found = await Promise.all(keys.map(([, token]) => service.authenticateApiKey(token)));
    const logins = [await service.verifyPassword('gone', OLD), await service.verifyPassword('kept', NEW)];
    await service.settled();
    return [await other.has('order'), ...found.map(Boolean), ...logins];
  };
  return { from, at, accessIn };
}

test.for(['a store', 'a view', 'system keys', 'a cluster'])(
  'a point-in-time restore of %s keeps the latest users',
  async (kind) => {
    const isCluster = kind === 'a cluster';
    await using root = await (isCluster
      ? ClusterStore.open({
          dataDir: freshDirectory(),
          log: new MemoryLog(),
          node: 'a',
          create: {},
          copies: 1,
          timeoutMs: 600_000,
        })
      : open());
    const within = (store: SingleNodeEngine | ClusterStore): Store =>
      kind === 'a view'
        ? prefixed(store as SingleNodeEngine, 'app/')
        : kind === 'system keys'
          ? (store as SingleNodeEngine).system('app')
          : store;
    const { from, at, accessIn } = await history(root, within(root));
    await using asked = await restored({ from, at, restoreUsers: true }, isCluster);
    expect(await accessIn(within(asked))).toEqual([true, true, true, true, false]);
    await using engine = await restored({ from, at }, isCluster);
    // Its backup must have the changes too, even before it has a snapshot.
    const put = from.put.bind(from);
    from.put = (name, ...rest) =>
      name.endsWith('.part') && !isCluster
        ? Promise.reject(new CodedError('TIERING_DENIED', ''))
        : put(name, ...rest);
    await (await continuousBackup(engine, { to: from, onFailure: () => undefined })).close();
    await using next = await restored({ from });
    for (const store of [engine, next])
      expect(await accessIn(within(store))).toEqual([true, false, false, false, true]);
  },
);

test.for([true, false])(
  'a restore to a time before the first user gets the latest ones, if there are any: %s',
  async (hasUser) => {
    const from = new MemoryObjects();
    await using first = await open();
    const backup = await continuousBackup(first, { to: from });
    await first.put('order', 'early');
    await backup.flush();
    const at = systemTime();
    await until(() => systemTime() > at + 1);
    await first.delete('order');
    // Without users, this key is the application's.
    if (hasUser) await createArgon2AesGcmAuth(first, KEY).createUser('ada', NEW);
    else await first.put('auth/user/1', 'later');
    await backup.close();
    await using engine = await restored({ from, at });
    expect([engine.has('order'), engine.count({ prefix: 'auth/user/' })]).toEqual([true, Number(hasUser)]);
    expect(await createArgon2AesGcmAuth(engine, KEY).verifyPassword('ada', NEW)).toBe(hasUser);
  },
);

/** A time after all writes so far, and before all later ones. */
async function pointIn(backup: { flush(): Promise<unknown> }): Promise<number> {
  await backup.flush();
  const at = systemTime();
  await until(() => systemTime() > at + 1);
  return at;
}

test.for([true, false])(
  'a view gets its first user from a later time, beside other users: %s',
  async (hasOthers) => {
    const from = new MemoryObjects();
    await using first = await open();
    const backup = await continuousBackup(first, { to: from });
    if (hasOthers) await createArgon2AesGcmAuth(prefixed(first, 'a/'), KEY).createUser('bob', OLD);
    // The application's keys, which only resemble those of a view `o`.
    await first.put('oauth/secret', 'early');
    const at = await pointIn(backup);
    await first.putMany(['oauth/secret', 'oauth/attempts/1'].map((key) => [key, 'later']));
    const views = (engine: SingleNodeEngine): Store[] => [
      engine,
      prefixed(engine, 'b/auth/'),
      engine.system('app'),
    ];
    for (const view of views(first)) await createArgon2AesGcmAuth(view, KEY).createUser('ada', NEW);
    await backup.close();
    await using engine = await restored({ from, at });
    for (const view of views(engine)) {
      const auth = createArgon2AesGcmAuth(view, KEY);
      expect(await auth.verifyPassword('ada', NEW)).toBe(true);
      await auth.settled();
    }
    expect([Buffer.from(engine.get('oauth/secret')!).toString(), engine.has('oauth/attempts/1')]).toEqual([
      'early',
      false,
    ]);
  },
);

test.for(['kept', 'deleted', 'deleted with the namespace'])(
  'users that were copied into a namespace, and then %s, are not revived',
  async (fate) => {
    const from = new MemoryObjects();
    await using source = await open();
    await createArgon2AesGcmAuth(source, KEY).createUser('ada', OLD);
    await using first = await open();
    const backup = await continuousBackup(first, { to: from });
    await using manager = await StorageManager.open({ store: first });
    const { store } = await manager.createNamespace('shop');
    await store.putMany(source.entries().toArray());
    const at = await pointIn(backup);
    await store.put('order', 'later');
    if (fate === 'deleted') await store.clear({ prefix: 'auth/user/' });
    else if (fate !== 'kept') await manager.deleteNamespace('shop');
    await backup.close();
    const restore = (restoreUsers: boolean): Promise<unknown> =>
      restoreBackup({ from, at, restoreUsers, dataDir: freshDirectory() }).then(() => 'restored', errorCode);
    expect([await restore(false), await restore(true)]).toEqual([
      fate === 'kept' ? 'restored' : 'BACKUP_USERS_UNKNOWN',
      'restored',
    ]);
  },
);

test('a time before the first user is refused if the later part of the backup is unreadable', async () => {
  const from = new MemoryObjects();
  await using first = await open();
  const backup = await continuousBackup(first, { to: from });
  await first.put('order', 'early');
  const at = await pointIn(backup);
  await first.put('order', 'later');
  await backup.flush();
  const earlier = new Set(from.objects.keys());
  await createArgon2AesGcmAuth(first, KEY).createUser('ada', NEW);
  await backup.close();
  for (const [name, bytes] of from.objects) if (!earlier.has(name)) bytes.fill(0, 20, 30);
  await expect(restored({ from, at })).rejects.toMatchObject({ code: 'BACKUP_USERS_UNKNOWN' });
  await using asked = await restored({ from, at, restoreUsers: true });
  expect(asked.size).toBe(1);
});

test('a time before the first user is refused if the timelines that continue it conflict', async () => {
  const from = new MemoryObjects();
  // Without claims, two stores can ship side by side.
  const list = from.list.bind(from);
  from.list = async (...all) => (await list(...all)).filter(([name]) => !name.startsWith('shipping-'));
  await using first = await open();
  const backup = await continuousBackup(first, { to: from });
  const at = await pointIn(backup);
  const { userId } = await createArgon2AesGcmAuth(first, KEY).createUser('ada', OLD);
  await backup.close();
  await using one = await restored({ from });
  await using other = await restored({ from });
  for (const engine of [one, other]) {
    await using _ = await continuousBackup(engine, { to: from, onFailure: () => undefined });
    await createArgon2AesGcmAuth(engine, KEY).deleteUser(userId);
  }
  await expect(restored({ from, at })).rejects.toMatchObject({
    code: 'BACKUP_USERS_UNKNOWN',
    message: expect.stringContaining('conflict') as string,
  });
});

test('an earlier timeline gets the users of its successor, and is refused if those are unknown', async () => {
  await using first = await open();
  const { from, at, accessIn } = await history(first, first);
  await using second = await restored({ from });
  await second.clear();
  await (await continuousBackup(second, { to: from })).close();
  const { line } = (await listBackups({ from }))[0]!;
  await using engine = await restored({ from, at });
  expect(await accessIn(engine)).toEqual([true, false, false, false, false]);
  // The successor may be a staging copy, whose deletions must not lock the users of a chosen timeline out.
  await expect(restored({ from, line })).rejects.toMatchObject({ code: 'BACKUP_USERS_UNKNOWN' });
  await using asked = await restored({ from, line, restoreUsers: true });
  expect(await accessIn(asked)).toEqual([false, false, false, false, true]);
  for (const [name, bytes] of from.objects) if (!name.startsWith(line)) bytes.fill(0, 20, 30);
  await expect(restored({ from, at })).rejects.toMatchObject({ code: 'BACKUP_USERS_UNKNOWN' });
});

test.for(['before', 'after'])(
  'a timeline gets no access from a staging copy that was taken %s a revocation',
  async (when) => {
    const [from, file, dataDir] = [new MemoryObjects(), join(freshDirectory(), 'file'), freshDirectory()];
    await using production = await open();
    const backup = await continuousBackup(production, { to: from });
    const auth = createArgon2AesGcmAuth(production, KEY);
    const { userId } = await auth.createUser('admin', OLD);
    const [kept, leaked] = [await auth.createApiKey(userId, 'a'), await auth.createApiKey(userId, 'b')];
    await backup.flush();
    await production.backup(file);
    const at = systemTime();
    await until(() => systemTime() > at + 1);
    await auth.revokeApiKey(leaked[0].keyId);
    await backup.close();
    const { line } = (await listBackups({ from }))[0]!;
    await (when === 'before' ? restoreFile({ file, dataDir }) : restoreBackup({ from, dataDir }));
    await using staging = await open(dataDir);
    const stagingAuth = createArgon2AesGcmAuth(staging, KEY);
    const added = await stagingAuth.createApiKey(userId, 'c');
    await stagingAuth.authenticateApiKey(kept[1]);
    await stagingAuth.settled();
    await (await continuousBackup(staging, { to: from })).close();
    for (const point of [{ line }, { line, at }, ...(when === 'before' ? [{ at }] : [])]) {
      await using engine = await restored({ from, ...point });
      const service = createArgon2AesGcmAuth(engine, KEY);
      const found = await Promise.all(
        [kept, leaked, added].map(([, token]) => service.authenticateApiKey(token)),
      );
      await service.settled();
      expect([point, ...found.map(Boolean)]).toEqual([point, true, false, false]);
    }
    await stagingAuth.changePassword('admin', OLD, NEW);
    await (await continuousBackup(staging, { to: from })).close();
    await expect(restored({ from, line })).rejects.toMatchObject({ code: 'BACKUP_USERS_UNKNOWN' });
  },
);

test('each restore of a file continues above all earlier versions, and counts its users', async () => {
  await using engine = await open();
  await createArgon2AesGcmAuth(engine, KEY).createUser('kept', OLD);
  const file = join(freshDirectory(), 'kv.backup');
  await engine.backup(file);
  await engine.put('lock', '');
  let last = engine.latestVersion();
  for (let round = 0; round < 2; round += 1) {
    const dataDir = freshDirectory();
    expect(await restoreFile({ file, dataDir })).toMatchObject({ users: 1, apiKeys: 0 });
    await using store = await open(dataDir);
    await store.put('lock', '');
    expect(store.getEntry('lock')!.version).toBeGreaterThan(last);
    last = store.latestVersion();
  }
});
