/** Proves that a restore has what the layers keep in a store, and that a cold tier and the nodes of a cluster lose nothing. */
import { createArgon2AesGcmAuth } from '@htkv/auth';
import { listBackups, restorePrefix, verifyBackup, type ContinuousBackup } from '@htkv/backup';
import { startBackup } from '@htkv/backup/internal';
import { collection } from '@htkv/documents';
import type { KvStore, SingleInput, SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { utf8 } from '@htkv/state';
import { systemKey } from '@htkv/state/internal';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

import { DAY_MS, MANUAL, stateOf, Trial } from './trial.ts';

const VALUE = new Uint8Array(1000).fill(7);

test('users, namespaces and indexes are as they were, in a snapshot and in changes', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  const masterKey = new Uint8Array(32);
  const schema = {
    key: (user: { id: string; email: string }) => user.id,
    indexes: { email: { of: (user: { email: string }) => user.email } },
  };
  const auth = createArgon2AesGcmAuth(engine, masterKey);
  const storage = await StorageManager.open({ store: engine });
  const users = await collection(engine, 'users', schema);
  const { userId } = await auth.createUser('captain', 'it-doesnt-take-much');
  await storage.createNamespace('early');
  await users.put({ id: 'ada', email: 'ada@example.com' });
  await using backup = await trial.start(engine);
  const [{ keyId }, token] = await auth.createApiKey(userId, 'deploy');
  await storage.createNamespace('late');
  await storage.namespace('late').set('key', 'value');
  await users.put({ id: 'ada', email: 'lovelace@example.com' });
  const [state, at] = [await stateOf(engine), trial.now++];
  await auth.revokeApiKey(keyId);
  await storage.deleteNamespace('late');
  await backup.flush();
  await storage.close();

  const restored = await trial.restore({ at, restoreUsers: true });
  expect(await stateOf(restored)).toEqual(state);
  const restoredAuth = createArgon2AesGcmAuth(restored, masterKey);
  expect(await restoredAuth.authenticateApiKey(token)).toMatchObject({ ownerId: userId });
  await restoredAuth.settled();
  const restoredUsers = await collection(restored, 'users', schema);
  expect(await restoredUsers.by.email.keys({ startsWith: 'love' }).toArray()).toEqual(['ada']);
  await using restoredStorage = await StorageManager.open({ store: restored });
  expect(await restoredStorage.namespace('late').stats()).toMatchObject({ keyCount: 1 });
});

test('every kept time of a tiered store has all its values, while the tier rewrites, removes and erases objects', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  const tier = { objects: new MemoryObjects(), intervalMs: 0, returnAtRead: 0, now: () => trial.now };
  await using tiered = await TieredStore.open(engine, { ...tier, keepGarbageMs: 10 * DAY_MS });
  const keys = ['a', 'b', 'c', 'd', 'e'];
  await tiered.putMany(keys.map((key) => [key, VALUE]));
  await tiered.tier.migrate(0);
  await expect(trial.start(tiered, { keepMs: 9 * DAY_MS })).rejects.toThrow('keepGarbageMs');
  let backup = await trial.start(tiered);
  const valuesAt = async (at?: number): Promise<unknown[]> => {
    await using restored = await TieredStore.open(await trial.restore({ at }), tier);
    const values = await restored.values().toArray();
    return values;
  };
  await backup.flush();
  await expect(restorePrefix(trial.open(), { from: trial.objects, prefix: '' })).rejects.toMatchObject({
    code: 'STORAGE_VALUE_OUTSIDE',
  });
  expect(await restorePrefix(trial.open(), { from: trial.objects, prefix: '', tier })).toMatchObject({
    written: 5,
  });

  // Two values move to a new object. The store is then idle until the old one is removed.
  await tiered.clear({ lte: 'c' });
  for (let day = 0; day <= 10; day += 1) {
    if (day % 10 === 0) await tiered.tier.collectGarbage();
    await backup.close();
    backup = await trial.start(tiered);
    trial.now += DAY_MS;
  }
  expect(tier.objects.removals).toBe(1);
  expect(await valuesAt(trial.now - 7 * DAY_MS)).toEqual([VALUE, VALUE]);

  await tiered.delete('d');
  await backup.flush();
  trial.now += 1;
  await tiered.tier.erase();
  await backup.flush();
  expect(await valuesAt()).toEqual([VALUE]);
  await backup.close();
});

test('the next node of a cluster continues the line without a snapshot, and a late upload of the last does no harm', async () => {
  await using trial = new Trial();
  const nodes = [trial.open({ follower: true }), trial.open({ follower: true })];
  const commit = (command: SingleInput, to = nodes): void => {
    for (const node of to)
      node.applyCommitsSync([{ type: 'batch', commands: [command] }], { now: trial.now });
  };
  const system = (name: string): unknown => ({
    put: (key: string, value: string) =>
      commit({ type: 'set', key: systemKey(name, utf8(key)), value, system: true }),
  });
  const start = (node: SingleNodeEngine): Promise<ContinuousBackup> =>
    startBackup(
      node,
      { to: trial.objects, ...MANUAL, onFailure: () => undefined },
      {
        logId: 'log',
        replica: node,
        store: { system } as KvStore,
        takeSnapshot: () => node.takeSnapshot(),
        requireTurn: () => undefined,
      },
    );
  const write = (key: string, to = nodes): void => commit({ type: 'set', key, value: '' }, to);

  await using first = await start(nodes[0]!);
  write('a', nodes.slice(0, 1));
  await first.flush();
  await using second = await start(nodes[1]!);
  await expect(second.flush()).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE' });
  write('a', nodes.slice(1));
  await second.flush();
  write('b');
  await first.close();
  for (const key of ['c', 'd']) {
    trial.now += 1;
    write(key);
    await second.flush();
  }
  expect(second.stats()).toMatchObject({ snapshots: 0, line: first.stats().line });
  expect(nodes[0]!.latestSequence()).toBe(nodes[1]!.latestSequence());
  expect(await listBackups({ from: trial.objects })).toHaveLength(1);
  expect(await verifyBackup({ from: trial.objects })).toMatchObject({ entries: 4 });
});
