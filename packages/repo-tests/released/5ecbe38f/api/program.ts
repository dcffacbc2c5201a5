/** A program that uses what 5ecbe38f added, as a user of `hightower-kv` would. `program.mjs` runs it, and `types.mjs` compiles it. */
import assert from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

import { open, prefixed, type Database, type DatabaseTransaction, type KvStore, type OpenOptions } from 'hightower-kv';
import { continuousBackup, listBackups, pruneBackups, restoreFile, restorePrefix, type FileRestoreReport, type PruneReport } from 'hightower-kv/backup';
import { ClusterStore } from 'hightower-kv/cluster';
import { MemoryLog } from 'hightower-kv/cluster/testing';
import { isDocumentError, type CollectionIndex, type QueryResults } from 'hightower-kv/documents';
import { StorageManager } from 'hightower-kv/namespaces';
import { serveStore } from 'hightower-kv/server';
import { openShared } from 'hightower-kv/shared-store';

import { codeOf, counts, FAR, freshPath, holds, is, openEngine, text } from '../../5900646/api/parts/harness.ts';
import { ENTRIES } from '../data/values.ts';

const SMALL = { workerThreads: 0, ballastBytes: 0 };
const LOOPBACK = { host: '127.0.0.1', port: 0, logLevel: 'silent' } as const;
const HOUR = 3_600_000;
const masterKey = new Uint8Array(32).fill(1);

const warnings = new Set<unknown>();
process.removeAllListeners('warning').on('warning', (warning) => warnings.add((warning as { code?: string }).code));

async function assertWarned(...codes: string[]): Promise<void> {
  await setImmediate();
  assert.deepEqual(codes.filter((code) => !warnings.has(code)), []);
}

interface User {
  id: number;
  email: string;
  tags: string[];
}

const user = (id: number): User => ({ id, email: `${id}@example.com`, tags: ['a', `t${id % 2}`] });
const usersOf = (db: Database) => db.collection('users', { key: ({ id }: User) => id, indexes: { email: { of: ({ email }) => email, unique: true }, tag: { each: ({ tags }) => tags } } });
const keysOf = async (entries: QueryResults<[unknown, unknown]>) => (await entries.toArray()).map(([key]) => key);

async function useValues(db: Database): Promise<void> {
  await db.putMany(ENTRIES, { durability: 'os' });
  assert.deepEqual(await db.entries().toArray(), ENTRIES);
  assert.deepEqual([await db.get<number>(1), await db.get('1'), await db.getMany<string>(['absent', 2n ** 64n])], [0, null, [undefined, 'a bigint key']]);
  assert.deepEqual(await keysOf(db.entries({ prefix: ['session'], reverse: true, offset: 1, limit: 1 })), [['session', 'a']]);
  assert.deepEqual([await keysOf(db.entries({ gt: 'bytes', lte: 'nested' })), await keysOf(db.entries({ startsWith: 'n' }))], [['long', 'nested'], ['nested', 'numbers']]);
  const first = await db.page({ prefix: ['session'], limit: 2 });
  const last = await db.page<object>({ prefix: ['session'], limit: 2, cursor: first.cursor });
  assert.deepEqual([first.keys, last.items, last.cursor], [[['session', 7], ['session', 'a']], [ENTRIES.at(-1)?.[1]], undefined]);

  await db.put('buffer', Buffer.from('ab'), { ttl: HOUR, durability: 'disk' });
  assert.deepEqual(await db.get('buffer'), Uint8Array.of(97, 98));
  assert.deepEqual([await db.update<number>('visits', (visits = 0) => visits + 1), await db.delete('visits'), await db.delete('visits', { durability: 'os' })], [1, true, false]);
  assert.equal(await codeOf(() => db.putMany([['whole', 1], ['refused', () => {}]])), 'DOCUMENTS_INVALID');
  assert.equal(await codeOf(() => db.update<unknown>('nested', () => 1)), 'DOCUMENTS_INVALID');
  await assert.rejects(db.put('whole', undefined));
  await assert.rejects(db.clear({ prefix: undefined }), TypeError);
  assert.deepEqual([await db.get('whole'), await db.clear({ prefix: ['session'] }), await db.clear()], [undefined, 3, ENTRIES.length - 2]);
}

async function useWatches(db: Database): Promise<void> {
  await using watch = db.watch<string>({ prefix: ['news'], signal: new AbortController().signal });
  await db.put('other', 1);
  await db.put(['news', 1], 'first', { expiresAt: FAR });
  await db.update<string>(['news', 1], (news) => `${news}, updated`);
  await db.delete(['news', 1]);
  const changes = [];
  for await (const change of watch) if (changes.push(change) === 3) break;
  assert.deepEqual(changes.map((change) => (change.type === 'set' ? [change.value, change.expiresAt] : change.key)), [['first', FAR], ['first, updated', FAR], ['news', 1]]);
  await using resumed = db.watch({ key: ['news', 1], since: changes[1]?.sequence, expiry: true });
  assert.equal((await resumed.next()).value?.type, 'delete');
}

async function useTransactions(db: Database): Promise<void> {
  const [users, mails] = [await usersOf(db), db.queue<number>('welcome')];
  await using lock = await db.lock('signup', { ttl: HOUR, wait: false, value: 'me' });
  assert.equal(await codeOf(() => db.lock('signup', { wait: false })), 'COORDINATION_LOCK_TAKEN');
  const signUp = async (tx: DatabaseTransaction) => {
    await lock.check(tx);
    const id = await tx.update<number>(['signup', 'last'], (last = 0) => last + 1);
    await tx.put(['signup', id], 'pending', { ttl: HOUR });
    await users.in(tx).add(user(id));
    await mails.in(tx).add(id, { id: 'next', replace: true });
    return [await tx.get<string>(['signup', id]), await tx.delete(['signup', id]), await tx.entries({ prefix: ['signup'] }).toArray()];
  };
  assert.deepEqual(await db.transaction(signUp, { attempts: 5 }), ['pending', true, [[['signup', 'last'], 1]]]);
  await assert.rejects(db.transaction(async (tx) => (await signUp(tx), Promise.reject(new RangeError('rolled back')))), RangeError);
  assert.equal(await db.get(['signup', 'last']), 1);

  // The calls for plain values leave collections, queues and locks alone.
  await db.clear();
  assert.deepEqual([await users.count(), await db.transaction((tx) => mails.in(tx).cancel('next')), lock.signal.aborted], [1, true, false]);
  await assert.rejects(db.collection('htkv.values'), RangeError);
}

async function useCollections(db: Database): Promise<void> {
  const users = await usersOf(db);
  await users.putMany([1, 2, 3].map(user));
  const byTag: CollectionIndex<User, number, string> = users.by.tag;
  assert.deepEqual([await byTag.terms().toArray(), await byTag.keys({ eq: 'a', offset: 1 }).toArray(), (await users.page({ offset: 2 })).keys], [['a', 't0', 't1'], [2, 3], [3]]);
  const error: unknown = await users.add({ ...user(1), id: 9 }).catch((thrown: unknown) => thrown);
  assert.deepEqual([isDocumentError(error) && error.code === 'DOCUMENTS_NOT_UNIQUE' && error.index, isDocumentError(new Error('other'))], ['email', false]);
  const seen = await users.transaction(async (tx) => [await tx.clear({ gt: 1 }), await tx.count(), await tx.keys().toArray(), await tx.values().toArray()]);
  assert.deepEqual([seen, await users.verify()], [[2, 1, [1], [user(1)]], []]);
}

async function useQueues(db: Database): Promise<void> {
  const reports = db.queue<number>('reports', { leaseMs: HOUR });
  await reports.add(0, { id: 'cancelled' });
  await reports.add(0, { id: 'daily', delay: HOUR });
  assert.deepEqual([await reports.cancel('cancelled'), await reports.cancel('cancelled'), (await reports.add(1, { id: 'daily', replace: true })).added], [true, false, true]);
  const [runs, started] = [[] as number[], Promise.withResolvers<AbortSignal>()];
  const worker = reports.work((run, { id, signal }) => {
    runs.push(run);
    return run === 1 ? reports.add(2, { id, replace: true }) : (started.resolve(signal), once(signal, 'abort'));
  });
  const signal = await started.promise;
  await worker.close({ timeoutMs: 1 });
  const { waiting, delayed, running, dead } = await reports.counts();
  assert.deepEqual([runs, signal.reason.code, waiting, delayed + running + dead], [[1, 2], 'COORDINATION_WORKER_CLOSED', 1, 0]);
}

async function useDatabase(location: string | URL | readonly (string | URL)[], options: OpenOptions): Promise<void> {
  await using db = await open(location, options);
  for (const use of [useValues, useWatches, useTransactions, useCollections, useQueues]) await use(db);
  await is<KvStore>(db.store).put('raw', 'bytes');
  assert.deepEqual([text(await db.store.get('raw')), await db.get('raw')], ['bytes', undefined]);
  await db.close();
  assert.equal(await codeOf(() => db.get('raw')), 'CLIENT_CLOSED');
}

await holds('open in memory', () => useDatabase(':memory:', { durability: undefined }));

await holds('open as the owner of a directory', () => useDatabase(freshPath(), { ...SMALL, durability: 'os', indexMemoryBudget: 8 * 1024 ** 2 }));

await holds('open as a guest', async () => {
  const dataDir = freshPath();
  await using owner = await openShared({ dataDir, ...SMALL });
  await useDatabase(pathToFileURL(dataDir), { timeoutMs: HOUR, callTimeoutMs: HOUR });
  assert.equal(await owner.getString('raw'), 'bytes');
});

await holds('open on a server', async () => {
  await using store = await openEngine();
  await using server = await serveStore({ store, ...LOOPBACK });
  await useDatabase(server.url, { timeoutMs: HOUR, fetch });
});

await holds('open on a cluster', async () => {
  const options = { log: new MemoryLog(), engine: SMALL, timeoutMs: 240_000, onWarning: () => {} };
  await using one = await ClusterStore.open({ ...options, dataDir: freshPath(), node: 'one', create: {} });
  await using two = await ClusterStore.open({ ...options, dataDir: freshPath(), node: 'two' });
  await using first = await serveStore({ store: one, ...LOOPBACK });
  await using second = await serveStore({ store: two, ...LOOPBACK });
  await useDatabase([first.url, new URL(second.url)], { timeoutMs: HOUR, consistency: 'linearizable' });
  await using db = await open(`${second.url},${first.url}`);
  assert.equal(await (await usersOf(db)).count(), 1);
});

await holds('handles', async () => {
  const dataDir = freshPath();
  await using first = await open(dataDir, SMALL);
  await using second = await open(dataDir, SMALL);
  const [lock, watch, written] = [await first.lock('held', { ttl: HOUR }), first.watch({ key: 'never' }), first.put('a', 1)];
  await first.close();
  await written;
  assert.deepEqual([lock.signal.aborted, (await watch.next()).done, await second.get('a'), existsSync(join(dataDir, '.gitignore'))], [true, true, 1, true]);
  await (await second.lock('held', { wait: false })).release();

  await using one = await open(':memory:');
  await using other = await open(':memory:');
  await one.put('a', 1);
  assert.equal(await other.get('a'), undefined);
  await assert.rejects(open('unknown://scheme'), RangeError);
  await assert.rejects(open(':memory:', { unknownOption: true } as OpenOptions), TypeError);
  await assert.rejects(open(':memory:', { backup: freshPath() }), RangeError);
});

await holds('open with a backup', async () => {
  const to = freshPath();
  for (const [index, backup] of [to, pathToFileURL(to), { to, keepMs: 24 * HOUR, prune: true }].entries()) {
    await using db = await open(freshPath(), { ...SMALL, backup });
    assert.equal(await db.update<number>('starts', (starts = 0) => starts + 1), index + 1);
  }
  await assertWarned('BACKUP_NOT_FOUND');
  const [, previous, latest] = await listBackups({ from: to });
  assert.deepEqual([latest?.parent, latest?.status], [previous?.line, 'current']);
  assert.deepEqual(is<PruneReport>(await pruneBackups({ from: to, keepMs: 24 * HOUR, dryRun: true })).lines, []);
});

await holds('restoring a file, and a prefix into a view', async () => {
  const [file, dataDir, from] = [freshPath(), freshPath(), freshPath()];
  await using engine = await openEngine();
  await engine.putMany([['a', 'of the root'], ['tenant/a', 'of the tenant']]);
  await engine.backup(file);
  const report: FileRestoreReport = await restoreFile({ file, dataDir, maxLogSize: 2 ** 37, signal: new AbortController().signal });
  await using restored = await openEngine({ dataDir });
  assert.deepEqual([report.entries, report.warnings, restored.getString('a')], [2, [], 'of the root']);

  await using backup = await continuousBackup(engine, { to: from, masterKey });
  await backup.flush();
  await backup.close();
  const tenant = prefixed(engine, 'tenant/');
  assert.equal(await codeOf(() => restorePrefix(tenant, { from, masterKey, prefix: 'a' })), 'BACKUP_AMBIGUOUS');
  for (const [source, value] of [['root', 'of the root'], ['own', 'of the tenant']] as const) {
    await restorePrefix(tenant, { from, masterKey, prefix: 'a', source });
    assert.equal(engine.getString('tenant/a'), value);
  }
});

await holds('changing the documents of a collection', async () => {
  await using db = await open(':memory:');
  type Note = { id: number; isDone?: boolean };
  const key = ({ id }: Note) => id;
  await (await db.collection('notes', { key })).putMany([{ id: 1 }, { id: 2 }]);
  const schema = { '~standard': { version: 1 as const, validate: (note: unknown) => ({ value: { isDone: false, ...(note as Note) } as Note }) } };
  const checked = await db.collection('notes', { key, schema });
  assert.deepEqual([await checked.reencode({ applySchema: true }), await checked.get(1)], [2, { id: 1, isDone: false }]);

  const failing = await db.collection('notes', { key, version: 1, migrate: (note: Note) => (note.id === 1 ? assert.fail('not migrated') : note) });
  assert.deepEqual((await failing.values().toArray()).map(key), [2]);
  await assertWarned('HTKV_DOCUMENT_SKIPPED');
  const moved = await db.collection('notes', { key, version: 1, migrate: (note: Note) => ({ id: note.id + 10 }) });
  await moved.reencode();
  assert.deepEqual(await moved.keys().toArray(), [11, 12]);
});

await holds('options and diagnostics channels of an engine', async () => {
  const messages = new Map<string, object>();
  const record = (message: unknown, name: string | symbol) => void messages.set(String(name), message as object);
  const FIELDS = { 'htkv.commit': 'syncs writes bytes', 'htkv.compaction': 'segmentBytes recordsRelocated bytesRelocated keysDropped', 'htkv.checkpoint': 'checkpointId keys bytes' };
  for (const name of Object.keys(FIELDS)) subscribe(name, record);
  {
    await using engine = await openEngine({ indexMemoryBudget: 8 * 1024 ** 2, ordered: true, workerThreads: 4 });
    for (const value of ['old', 'new']) await engine.put('a', value);
    assert.equal(engine.count({ prefix: 'a' }), 1);
    await engine.runCompactionNow({ whole: true });
    await engine.checkpoint();
  }
  await setImmediate();
  for (const [name, fields] of Object.entries(FIELDS)) {
    unsubscribe(name, record);
    assert.deepEqual(`dataDir durationMs ${fields}`.split(' ').filter((field) => !(field in (messages.get(name) ?? {}))), [], name);
  }
});

await holds('namespaces in memory', async () => {
  await (await StorageManager.open()).close();
  const options = { snapshotDir: freshPath(), managerAutosave: { intervalMs: HOUR, filename: 'all' } };
  {
    await using storage = await StorageManager.open(options);
    await (await storage.createNamespace('shop')).set('a', 'saved');
  }
  await using storage = await StorageManager.open(options);
  assert.equal(text(await storage.namespace('shop').get('a')), 'saved');
});

console.log(`${counts.passed} passed, ${counts.failed} failed`);
// A failed check may leave a thread or a worker that keeps the process alive.
process.exit(counts.failed > 0 || counts.passed === 0 ? 1 : 0);
