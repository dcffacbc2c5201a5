/** The rows of the table. Each uses its own keys before and after `maintain()`, and waits for the effect of its own timers. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

import { HtkvKeyv } from '@htkv/adapters/keyv';
import { HtkvLevel } from '@htkv/adapters/level';
import { htkvDriver } from '@htkv/adapters/unstorage';
import { createArgon2AesGcmAuth } from '@htkv/auth';
import { continuousBackup, restoreBackup, restorePrefix, type BackupStats } from '@htkv/backup';
import { HttpStore } from '@htkv/client';
import { acquireLock, openQueue } from '@htkv/coordination';
import { until } from '@htkv/development/real-time';
import { collection } from '@htkv/documents';
import { CodedError, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { serveStore, type KvServer, type ServerOptions } from '@htkv/server';
import { Keyv } from 'keyv';
import { createStorage } from 'unstorage';

import type { Cell } from './cell.ts';

export const FEATURES = {
  collections,
  queues,
  locks,
  watches,
  transactions,
  namespaces,
  users,
  '`serveStore`': server,
  adapters,
  'backup files': backupFiles,
  'continuous backups': continuousBackups,
  'prefix restores': prefixRestores,
};

const HOUR_MS = 3_600_000;
const IDLE_BACKUP = {
  isShipping: true,
  lagMs: 0,
  failures: 0,
  objects: 0,
  bytes: 0,
  snapshots: 0,
  gaps: 0,
} as BackupStats;
const ROUTES = [
  'GET /metrics',
  'GET /console/session',
  'GET /tree',
  'GET /export',
  'GET /kv/served%2Fa',
  'POST /admin/flush',
  'POST /admin/migrate',
];
/** A server refuses these if its store has no such call. */
const ENGINE_ROUTES = ['GET /stats', 'POST /admin/compact', 'POST /admin/checkpoint'];

async function collections({ store, peer = store, start, maintain, use }: Cell): Promise<void> {
  const shops = [await start(() => openShop(store)), await openShop(peer)];
  const { stock, orders } = shops[0]!;
  const changes = use(stock.watch());
  await stock.add({ sku: 'tea', left: 4 });
  assert.equal((await changes.next()).value?.key, 'tea');
  const ids = await Promise.all(shops.map((shop) => shop.sell()));
  const first = await orders.by.day.page({ eq: new Date(0), limit: 1 });
  await maintain();
  const second = await orders.by.day.page({ eq: new Date(0), cursor: first.cursor, limit: 1 });
  assert.deepEqual([[...first.keys, ...second.keys], second.cursor], [ids.toSorted(), undefined]);
  await Promise.all(shops.map((shop) => shop.sell()));
  await Promise.all(
    shops.map((shop) => shop.stock.update('tea', (item) => ({ ...item, left: item.left + 1 }))),
  );
  assert.deepEqual(await stock.get('tea'), { sku: 'tea', left: 2 });
  await assert.rejects(orders.put({ serial: 3 }), { code: 'DOCUMENTS_NOT_UNIQUE' });
  assert.deepEqual([await orders.by.serial.count({ lt: 3 }), await orders.verify()], [3, []]);
  assert.deepEqual(
    [await orders.delete(ids[0]!), await orders.clear(), await orders.by.day.count()],
    [true, 3, 0],
  );
}

async function queues({ store, peer = store, start, maintain, use }: Cell): Promise<void> {
  const rules = { backoffMs: 5, leaseMs: HOUR_MS };
  const queue = await start(() => openQueue<string>(store, 'mail', rules));
  const [done, errors] = [[] as string[], [] as string[]];
  const maintained = Promise.withResolvers<void>();
  const worker = queue.work(
    async (job, { attempt }) => {
      if (job === 'running') await maintained.promise;
      if (job === 'retried' && attempt === 1) throw new Error('first attempt');
      done.push(job);
    },
    { concurrency: 2, onError: (error) => void errors.push(String(error)) },
  );
  use(worker);
  await store.transaction((tx) => queue.in(tx).add('running'));
  await until(async () => (await queue.counts()).running === 1);
  await maintain().finally(maintained.resolve);
  // Only the worker's watch sees the job of another queue object, and only timers start its attempts.
  await openQueue<string>(peer, 'mail', rules).add('retried', { delay: 5 });
  await until(() => done.length === 2);
  await worker.close();
  assert.deepEqual([done, errors], [['running', 'retried'], ['Error: first attempt']]);
  assert.deepEqual(await queue.counts(), { waiting: 0, delayed: 0, running: 0, dead: 0 });
}

async function locks({ store, peer = store, start, maintain, use }: Cell): Promise<void> {
  const first = await start(() => acquireLock(peer, 'job', { ttl: HOUR_MS }));
  const waiting = acquireLock(store, 'job', { ttl: HOUR_MS });
  await until(async () => (await store.count({ prefix: 'locks/.waiting/' })) === 1);
  await maintain();
  const write = [{ type: 'set', key: 'locked', value: 'yes' }] as const;
  assert.ok((await first.commit(write)).applied);
  await first.release();
  const second = use(await waiting);
  assert.ok(second.token > first.token);
  await assert.rejects(first.commit(write), { code: 'COORDINATION_LOCK_LOST' });
  // A busy machine may lose a short lock before its renewal.
  for (let ttl = 300, wasRenewed = false; !wasRenewed; ttl *= 2) {
    const { signal, token } = use(await acquireLock(store, `${ttl}`, { ttl }));
    const isRenewed = async (): Promise<boolean> =>
      ((await store.getEntry(`locks/${ttl}`))?.version ?? 0) > token;
    await until(async () => signal.aborted || isRenewed());
    wasRenewed = !signal.aborted;
  }
}

async function watches({ store, peer = store, start, maintain, use }: Cell): Promise<void> {
  const plain = use(await start(() => store.watch({ prefix: 'watched/' })));
  const expiring = use(store.watch({ prefix: 'watched/', expiry: true }));
  const nextTypes = (): Promise<unknown[]> =>
    Promise.all([plain, expiring].map(async (watch) => (await watch.next()).value?.type));
  await store.put('watched/a', 'first');
  assert.deepEqual(await nextTypes(), ['set', 'set']);
  const [types] = await Promise.all([nextTypes(), maintain().then(() => peer.delete('watched/a'))]);
  assert.deepEqual(types, ['delete', 'delete']);
  await peer.put('watched/b', 'lease', { ttl: 20 });
  const [set, expiry] = [(await expiring.next()).value, (await expiring.next()).value];
  assert.ok(set?.type === 'set' && expiry?.type === 'expire');
  assert.deepEqual(
    [text(expiry.key), expiry.version, expiry.timestamp],
    ['watched/b', set.version, set.expiresAt],
  );
  assert.equal(await store.has('watched/b'), false);
  await peer.put('watched/b', 'again');
  assert.deepEqual([(await plain.next()).value?.type, (await plain.next()).value?.type], ['set', 'set']);
}

async function transactions({ store, peer = store, start, maintain }: Cell): Promise<void> {
  await start(() =>
    store.transaction((tx) => ['a', 'b', 'c'].forEach((name) => tx.put(`account/${name}`, '1'))),
  );
  await store.transaction(async (tx) => {
    let sum = 0;
    for await (const [, value] of tx.entries({ prefix: 'account/' })) sum += Number(text(value));
    // The compaction must not hide the conflict.
    if (tx.attempt === 1) await peer.delete('account/b').then(maintain);
    tx.put('sum', `${sum}`);
  });
  assert.equal(text(await store.get('sum')), '2');
}

async function namespaces({ store, directory, start, maintain, use }: Cell): Promise<void> {
  const storage = use(await start(() => StorageManager.open({ store, snapshotDir: directory })));
  const app = await storage.createNamespace('app', { maxKeys: 2 });
  await app.set('a', 'before');
  const changes = use(app.watch());
  const [change] = await Promise.all([changes.next(), maintain().then(() => app.set('b', 'after'))]);
  assert.equal(text(change.value?.key), 'b');
  await assert.rejects(app.set('c', 'too many'), { code: 'NAMESPACES_FULL' });
  await storage.addNamespaceAutosaveTask({
    namespaceName: 'app',
    intervalMs: 20,
    filenamePattern: '{ns}.snapshot',
  });
  await until(() => {
    const { savedAt, failure } = storage.listRunningAutosaveTasks().namespaces['app']!;
    assert.ifError(failure);
    return savedAt !== undefined;
  });
  await storage.deleteNamespace('app');
  assert.ok((await changes.next()).done);
  await storage.loadNamespace('app.snapshot', 'copy');
  assert.deepEqual(await storage.namespace('copy').stats(), { keyCount: 2, totalSize: 11 });
}

async function users({ store, start, maintain }: Cell): Promise<void> {
  const auth = await start(() => createArgon2AesGcmAuth(store as SingleNodeEngine, new Uint8Array(32)));
  const { userId } = await auth.createUser('ada', 'a long password');
  const [[kept, token], [revoked, revokedToken]] = [
    await auth.createApiKey(userId),
    await auth.createApiKey(userId),
  ];
  await auth.revokeApiKey(revoked.keyId);
  await maintain();
  assert.ok(await auth.verifyPassword('ada', 'a long password'));
  assert.equal((await auth.authenticateApiKey(token))?.keyId, kept.keyId);
  assert.equal(await auth.authenticateApiKey(revokedToken), undefined);
  await auth.deleteUser(userId);
  assert.equal(await auth.authenticateApiKey(token), undefined);
  await auth.settled();
}

async function server({ store, start, maintain, use }: Cell): Promise<void> {
  let polls = 0;
  // The server polls its backup last, so each call shows that the other pollers have started too.
  const stats = (): BackupStats => ((polls += 1), IDLE_BACKUP);
  const { url } = use(await start(() => serve({ store, backup: { stats } })));
  const pollsAtStart = polls;
  const client = use(new HttpStore(url));
  const changes = use(client.watch({ key: 'served/b' }));
  await client.put('served/a', 'before');
  const [change, blocked] = await Promise.all([
    changes.next(),
    send(url, 'GET /values/served/b?wait=300'),
    maintain().then(() => client.put('served/b', 'after')),
    until(() => polls > pollsAtStart),
  ]);
  assert.deepEqual([change.value?.type, text(blocked)], ['set', 'after']);
  assert.deepEqual((await client.values({ prefix: 'served/' }).toArray()).map(text), ['before', 'after']);
  assert.equal(await client.increment('served/count'), 1);
  assert.match(text(await send(url, 'GET /health')), /"healthy"/);
  for (const line of ROUTES) await send(url, line);
  for (const line of ENGINE_ROUTES)
    await send(url, line).catch(({ details, message }: CodedError) =>
      assert.equal(details['status'], 501, message),
    );
}

async function adapters({ store, start, maintain, use }: Cell): Promise<void> {
  const level = use(await start(() => new HtkvLevel(store)));
  const keyv = new Keyv({ store: new HtkvKeyv(store), throwOnErrors: true });
  const items = createStorage({ driver: htkvDriver({ store, base: 'items' }) });
  use({ [Symbol.asyncDispose]: () => items.dispose() });
  const events: string[] = [];
  await items.watch((event, key) => events.push(`${event} ${key}`));
  await Promise.all([
    level.put('level/a', 'one'),
    keyv.set('a', 'two', HOUR_MS),
    items.setItem('a', 'three'),
  ]);
  await until(() => events.length === 1);
  const values = level.values({ gt: 'level/', lt: 'level0' });
  await maintain();
  assert.deepEqual(
    [await values.all(), await keyv.get('a'), await items.getItem('a')],
    [['one'], 'two', 'three'],
  );
  await Promise.all([level.del('level/a'), keyv.clear(), items.removeItem('a')]);
  await until(() => events.length === 2);
  assert.deepEqual(
    [await level.has('level/a'), await keyv.has('a'), events],
    [false, false, ['update a', 'remove a']],
  );
}

/** An engine has `backup()`. Any other store is backed up through a server. */
async function backupFiles({ store, directory, start, maintain, use }: Cell): Promise<void> {
  const url = store instanceof SingleNodeEngine ? '' : use(await start(() => serve({ store }))).url;
  const backUp = (path: string): Promise<Uint8Array> =>
    store instanceof SingleNodeEngine
      ? store.backup(path).then(() => readFile(path))
      : send(url, 'GET /admin/backup');
  await start(() => backUp(join(directory, 'first')));
  await store.put('filed', 'value');
  await maintain();
  const restored = use(await openScratch(directory));
  await restored.installSnapshot([await backUp(join(directory, 'second'))]);
  assert.equal(restored.getString('filed'), 'value');
}

/** The cells of a column share their store, which would warn if each gave it a new, empty location. */
function backupLocation(directory: string): string {
  return join(directory, '../backup');
}

async function continuousBackups({ store, peer, directory, start, maintain, use }: Cell): Promise<void> {
  const errors: Error[] = [];
  const options = {
    to: backupLocation(directory),
    intervalMs: 20,
    onFailure: (error: Error) => void errors.push(error),
  };
  // Every process of a store makes the call, and one of them ships.
  if (peer !== undefined) use(await start(() => continuousBackup(peer, options)));
  const backup = use(await start(() => continuousBackup(store, options)));
  await backup.flush();
  const { objects } = backup.stats();
  await store.put('shipped/a', 'before');
  await until(() => backup.stats().objects > objects);
  await maintain();
  await store.put('shipped/b', 'after');
  await backup.flush();
  await restoreBackup({ from: options.to, dataDir: join(directory, 'scratch') });
  const restored = use(await openScratch(directory, true));
  const range = { prefix: 'shipped/' };
  assert.deepEqual(restored.versions(range).toArray(), await store.versions(range).toArray());
  assert.deepEqual(errors, []);
}

async function prefixRestores({ store, root, tier, directory, start, maintain, use }: Cell): Promise<void> {
  const from = backupLocation(directory);
  // A store without a continuous backup can still restore from that of another.
  const source = root ?? use(await openScratch(directory));
  await (root === undefined ? source : store).putMany([
    ['undo/a', 'one'],
    ['undo/b', 'two'],
  ]);
  const backup = use(await continuousBackup(source, { to: from }));
  await backup.flush();
  await backup.close();
  const options = {
    from,
    prefix: 'undo/',
    deleteOthers: true,
    tier,
    ...(root === undefined && { source: 'root' as const }),
  };
  await start(() => restorePrefix(store, options));
  await store.putMany([
    ['undo/a', 'wrong'],
    ['undo/c', 'extra'],
    ['undone', 'kept'],
  ]);
  await store.delete('undo/b');
  await maintain();
  await restorePrefix(store, options);
  assert.deepEqual((await store.values({ prefix: 'undo' }).toArray()).map(text), ['one', 'two', 'kept']);
}

async function openShop(store: KvStore) {
  const stock = await collection(store, 'stock', { key: (item: { sku: string; left: number }) => item.sku });
  const orders = await collection(store, 'orders', {
    indexes: {
      serial: { of: (order: { serial: number }) => order.serial, unique: true },
      day: () => new Date(0),
    },
  });
  const sell = (): Promise<string> =>
    orders.transaction(async (tx) => {
      const { left } = await stock.in(tx).update('tea', (item) => ({ ...item, left: item.left - 1 }));
      return tx.add({ serial: left });
    });
  return { stock, orders, sell };
}

/** `trustsLocal`, because the store may have had a user. */
function serve(options: ServerOptions): Promise<KvServer> {
  return serveStore({ ...options, port: 0, trustsLocal: true, logLevel: 'warn' });
}

/** Resolves with the body, or rejects with the server's error. */
async function send(url: string, line: string): Promise<Uint8Array> {
  const [method, path] = line.split(' ') as [string, string];
  const response = await fetch(url + path, { method });
  if (response.ok) return new Uint8Array(await response.arrayBuffer());
  const { code, error } = (await response.json()) as { code: string; error: string };
  throw new CodedError(code, `${line}: ${error}`, { details: { status: response.status } });
}

function openScratch(directory: string, readOnly = false): Promise<SingleNodeEngine> {
  return SingleNodeEngine.open({
    dataDir: join(directory, 'scratch'),
    memoryBudget: 2 ** 22,
    workerThreads: 0,
    readOnly,
  });
}

function text(bytes: Uint8Array | undefined): string {
  return new TextDecoder().decode(bytes);
}
