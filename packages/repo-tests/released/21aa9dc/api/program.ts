/** A program that uses what 21aa9dc added, as a user of `hightower-kv` would. `program.mjs` runs it, and `types.mjs` compiles it. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

import { encoded, json, prefixed, tuple, type BackupReport, type KvStore } from 'hightower-kv';
import { continuousBackup, listBackups, restoreBackup, restorePrefix, verifyBackup, type BackupStats } from 'hightower-kv/backup';
import { HttpStore } from 'hightower-kv/client';
import { ClusterStore } from 'hightower-kv/cluster';
import { MemoryLog } from 'hightower-kv/cluster/testing';
import { openQueue, type JobContext, type Queue } from 'hightower-kv/coordination';
import { collection, indexed, type Collection, type DocumentPage, type IndexedDocuments } from 'hightower-kv/documents';
import { StorageManager } from 'hightower-kv/namespaces';
import { serveStore } from 'hightower-kv/server';
import { openShared, type SharedStore } from 'hightower-kv/shared-store';

import { codeOf, counts, FAR, freshPath, holds, is, openEngine, text } from '../../5900646/api/parts/harness.ts';
import { createDamagedStore } from '../data/damaged-store.ts';

const SMALL = { workerThreads: 0, ballastBytes: 0 };
const masterKey = new Uint8Array(32).fill(1);

interface User {
  id: number;
  email: string;
  tags: string[];
}

const user = (id: number): User => ({ id, email: `${id}@example.com`, tags: ['a', 'b'] });

async function useCollections(store: KvStore): Promise<void> {
  const users = await collection(store, 'users', {
    key: ({ id }: User) => id,
    indexes: { email: { of: ({ email }) => email, unique: true }, tag: { each: ({ tags }) => tags }, pair: ({ tags, id }) => [tags.join(), id] },
  });
  await users.ready();
  assert.deepEqual([await users.add(user(1)), await users.put(user(2), { expiresAt: FAR }), await users.putMany([user(3)])], [1, 2, [3]]);
  assert.equal(await codeOf(() => users.add(user(1))), 'DOCUMENTS_EXISTS');
  assert.equal(await codeOf(() => users.update(9, (found) => found)), 'ENGINE_KEY_ABSENT');
  await assert.rejects(users.put({ ...user(1), id: 9 }), { code: 'DOCUMENTS_NOT_UNIQUE', index: 'email' });
  assert.deepEqual([await users.getMany([1, 9]), await users.has(2), await users.by.email.get('3@example.com')], [[user(1), undefined], true, user(3)]);

  const first: DocumentPage<number, User> = await users.by.tag.page({ eq: 'a', limit: 2 });
  const last = await users.by.tag.page({ eq: 'a', limit: 2, cursor: first.cursor });
  assert.deepEqual([first.keys, last.items, last.cursor], [[1, 2], [user(3)], undefined]);
  assert.deepEqual(await users.by.pair.keys({ prefix: ['a,b'], gte: ['a,b', 2], reverse: true }).toArray(), [3, 2]);
  assert.equal(await users.by.email.count({ startsWith: '1@' }), 1);

  await users.transaction(async (transaction) => {
    await transaction.update(1, (found) => ({ ...found, tags: ['c'] }));
    assert.equal(await transaction.by.tag.count({ eq: 'c' }), 1);
  });
  await store.transaction((transaction) => users.in(transaction).add(user(4)));
  assert.deepEqual([await users.delete(2), await users.delete(2), await users.clear({ gt: 1 }), await users.count(), await users.verify()], [true, false, 2, 1, []]);
}

async function useQueues(store: KvStore): Promise<void> {
  const mails: Queue<{ to: string }> = openQueue(store, 'mails', { attempts: 2, backoffMs: 1, leaseMs: 600_000, encoding: 'json' });
  await store.transaction((transaction) => mails.in(transaction).add({ to: 'ada' }, { id: 'first' }));
  assert.deepEqual([(await mails.add({ to: 'bob' }, { id: 'first' })).added, (await mails.add({ to: 'eve' }, { delay: 3_600_000 })).added], [false, true]);
  const failed = Promise.withResolvers<void>();
  const onError = (_: unknown, job?: JobContext) => void (job?.attempt === 2 && failed.resolve());
  const worker = mails.work((_, { signal }) => once(signal, 'abort'), { concurrency: 2, timeoutMs: 10, onError });
  await failed.promise;
  await worker.close();
  const [job] = await mails.deadJobs({ limit: 1, after: 'a' });
  assert.deepEqual([job?.id, job?.data.to, job?.attempts, job?.code], ['first', 'ada', 2, 'COORDINATION_JOB_TIMEOUT']);
  assert.deepEqual([await mails.retry('first'), await mails.discard('unknown')], [true, false]);
  const { waiting, delayed, running, dead } = await mails.counts();
  assert.deepEqual([waiting, delayed, running, dead], [1, 1, 0, 0]);
}

await holds('collections and queues on an engine, a view, a namespace and a server', async () => {
  await using engine = await openEngine({ inlineSync: false });
  await using storage = await StorageManager.open({ store: engine });
  await using served = await openEngine();
  await using server = await serveStore({ store: served, host: '127.0.0.1', port: 0, logLevel: 'silent' });
  await using client = new HttpStore(server.url);
  for (const store of [engine, prefixed(engine, 'app/'), (await storage.createNamespace('shop')).store, client]) {
    for (const use of [useCollections, useQueues]) await use(store);
  }
});

await holds('options of collections', async () => {
  let now = Date.now();
  await using engine = await openEngine({ clock: () => now });
  const old: Collection<{ text: string }> = await collection<{ text: string }>(engine, 'notes');
  const key: string = await old.add({ text: 'old' });
  const validate = (value: unknown) => {
    const title = (value as { title: string }).title.trim();
    return title === '' ? { issues: [{ message: 'is empty', path: ['title'] }] } : { value: { title } };
  };
  const notes = await collection<{ title: string }>(engine, 'notes', {
    schema: { '~standard': { version: 1, validate } },
    version: 1,
    migrate: (note) => ({ title: (note as { text: string }).text }),
    ttl: 60_000,
    compression: true,
    encryption: { masterKey, required: false },
  });
  assert.deepEqual([await notes.get(key), await notes.reencode()], [{ title: 'old' }, 1]);
  assert.equal(await codeOf(() => notes.add({ title: ' ' })), 'DOCUMENTS_INVALID');
  assert.equal(await notes.add({ title: 'again' }, { key }).then(() => 'added', (error) => notes.keyOf(error)), key);
  await using watch = notes.watch({ key });
  await notes.add({ title: 'expires' });
  await notes.put({ title: ' new ' }, { key, ttl: Infinity, durability: 'disk' });
  assert.equal((await watch.next()).value?.key, key);
  now += 120_000;
  assert.deepEqual(await notes.values().toArray(), [{ title: 'new' }]);
});

await holds('indexed documents', async () => {
  await using engine = await openEngine();
  const plain = encoded(prefixed(engine, 'user/'), { key: tuple<[number]>(), value: json<User>() });
  const email = { of: (found: User) => [found.email] };
  const standby = await indexed(plain, { email: { ...email, standby: true } });
  const users: IndexedDocuments<[number], User, 'email'> = await indexed(plain, { email });
  await users.ready();
  await standby.put([1], user(1));
  await plain.put([2], user(2));
  assert.deepEqual((await users.verify()).map(({ kind, index, key }) => [kind, index, key]), [['missing', 'email', [2]]]);
  assert.equal((await users.repair()).repaired, 1);
  await users.transaction((transaction) => transaction.update([1], () => user(3)));
  assert.deepEqual((await users.by.email.page({ distinct: true })).keys, [[2], [1]]);
});

await holds('a continuous backup', async () => {
  const [from, dataDir] = [freshPath(), freshPath()];
  await using engine = await openEngine();
  await engine.putMany([['order/1', 'a book'], ['other', '1']]);
  const backup = await continuousBackup(engine, { to: pathToFileURL(from), intervalMs: 100, keepMs: 3_600_000, masterKey, onFailure: () => {} });
  await backup.flush();
  assert.equal(await codeOf(() => continuousBackup(engine, { to: from, masterKey })), 'BACKUP_RUNNING');
  const at = new Date();
  while (Date.now() < at.getTime() + 2) await setImmediate();
  await engine.putMany([['order/1', 'a mistake'], ['order/2', 'a pen'], ['other', '2']]);
  await backup.flush();
  const { isShipping, line, failures } = is<BackupStats>(backup.stats());
  assert.deepEqual([isShipping, failures], [true, 0]);
  await (await serveStore({ store: engine, backup, host: '127.0.0.1', port: 0, logLevel: 'silent' })).close();
  await backup.close({ timeoutMs: 60_000 });
  assert.equal(await codeOf(() => backup.flush()), 'BACKUP_CLOSED');

  assert.deepEqual((await listBackups({ from })).map((found) => [found.line, found.ranges.some((range) => range.from <= at && at <= range.to)]), [[line, true]]);
  assert.equal((await verifyBackup({ from, masterKey, signal: new AbortController().signal })).entries, 3);
  assert.equal((await restoreBackup({ from, masterKey, at: at.toISOString(), line, dataDir, maxLogSize: 2 ** 37 })).entries, 2);
  assert.equal(await codeOf(() => restoreBackup({ from, masterKey, dataDir })), 'BACKUP_TARGET_TAKEN');
  assert.equal(await codeOf(() => verifyBackup({ from, masterKey, at: Date.UTC(2020, 0) })), 'BACKUP_OUT_OF_RANGE');
  const { written, deleted } = await restorePrefix(engine, { from, masterKey, at, prefix: 'order/', deleteOthers: true });
  assert.deepEqual([written, deleted, engine.values().toArray().map(text)], [1, 1, ['a book', '2']]);
  // An empty view serves as a scratch area.
  await restorePrefix(prefixed(engine, 'scratch/'), { from, masterKey, prefix: 'order/' });
  assert.equal(engine.getString('scratch/order/2'), 'a pen');
});

await holds('a damaged store', async () => {
  await using engine = await openEngine({ dataDir: await createDamagedStore(freshPath()), tolerateDamage: true });
  assert.equal(await codeOf(() => engine.get('b')), 'STORAGE_CORRUPT');
  await engine.verify();
  assert.ok(engine.stats().damage?.findings.some(({ affectedKeys }) => affectedKeys === 1));
  const { entries, skipped } = is<BackupReport>(await engine.backup(freshPath(), { skipDamaged: true }));
  assert.deepEqual([entries, skipped?.keys.map(({ key }) => text(key))], [2, ['b']]);
  await using copy = await openEngine();
  using snapshot = await engine.takeSnapshot({ skipDamaged: true });
  await copy.installSnapshot(snapshot, { skipDamaged: true });
  await engine.put('b', 'replaced');
  assert.deepEqual([copy.size, engine.getString('b')], [2, 'replaced']);
});

await holds('a shared store', async () => {
  const [options, to] = [{ dataDir: freshPath(), timeoutMs: 60_000, callTimeoutMs: 60_000, ...SMALL }, freshPath()];
  await using owner = await openShared(options);
  await using guest: SharedStore = await openShared(options);
  for (const use of [useCollections, useQueues]) await use(guest);
  is<number>((await guest.runCompactionNow()).bytesReclaimed);
  assert.deepEqual((await guest.stats()).damage?.findings, []);
  await using shipping = await continuousBackup(owner, { to });
  await using relayed = await continuousBackup(guest, { to });
  await guest.put('a', '1');
  await relayed.flush();
  assert.deepEqual([shipping.stats().isShipping, (await restorePrefix(guest, { from: to, prefix: 'a' })).written], [true, 1]);
});

await holds('a cluster', async () => {
  let isCalled = false;
  const beforeJoin = async () => void (isCalled = true);
  await using node = await ClusterStore.open({ log: new MemoryLog(), dataDir: freshPath(), node: 'one', create: {}, engine: SMALL, timeoutMs: 60_000, readLeases: true, beforeJoin });
  for (const use of [useCollections, useQueues]) await use(node);
  await node.put('a', '1');
  assert.deepEqual((await node.getEntries(['a', 'b'], { onBytes: () => {} })).map((entry) => text(entry?.value)), ['1', undefined]);
  const { valuesMissing, copiesMissing, membersAbsent, membersDiffering, keysMended } = node.stats();
  assert.deepEqual([isCalled, node.isReady, valuesMissing + copiesMissing + membersAbsent + membersDiffering + keysMended, typeof (await node.resetClock())], [true, true, 0, 'number']);
});

console.log(`${counts.passed} passed, ${counts.failed} failed`);
// A failed check may leave a thread or a worker that keeps the process alive.
process.exit(counts.failed > 0 || counts.passed === 0 ? 1 : 0);
