/** A program that uses what c654fb0f added, as a user of `hightower-kv` would. `program.mjs` runs it, and `types.mjs` compiles it. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import {
  CodedError,
  open,
  type BackupState,
  type Collection,
  type CollectionKey,
  type Database,
  type DatabaseStats,
  type DatabaseTransaction,
  type JobContext,
  type KeyQuery,
  type Location,
  type Lock,
  type OpenOptions,
  type Queue,
  type QueueCounts,
  type QueueWorker,
  type ValueEntry,
} from 'hightower-kv';
import { HtkvKeyv } from 'hightower-kv/adapters/keyv';
import { HtkvLevel, type StoreOrDatabase } from 'hightower-kv/adapters/level';
import { htkvDriver } from 'hightower-kv/adapters/unstorage';
import { serveStore } from 'hightower-kv/server';
import { openShared } from 'hightower-kv/shared-store';

import { codeOf, counts, FAR, freshPath, holds, is, openEngine } from '../../5900646/api/parts/harness.ts';
import { ARRAYS } from '../data/values.ts';

const SMALL = { workerThreads: 0, ballastBytes: 0 };
const LOOPBACK = { host: '127.0.0.1', port: 0, logLevel: 'silent' } as const;
const HOUR = 3_600_000;

process.removeAllListeners('warning');

interface User {
  id: number;
  email: string;
}

const user = (id: number): User => ({ id, email: `${id}@example.com` });
const usersOf = (db: Database) => db.collection('users', { key: ({ id }: User) => id, indexes: { email: { of: ({ email }) => email, unique: true } } });

async function useReads(db: Database): Promise<void> {
  await db.putMany([[['a', 1], 'one'], [['a', 2], null], [['b', 1], 'other']]);
  const query: KeyQuery = { prefix: ['a'], reverse: true, offset: 1 };
  const read = async (from: Database | DatabaseTransaction) => [await from.has(['a', 2]), await from.has('a'), await from.count(), await from.count({ prefix: ['a'] }), is<CollectionKey[]>(await from.keys(query).toArray()), await from.getEntry('a')];
  for (const results of [await read(db), await db.transaction(read)]) assert.deepEqual(results, [true, false, 3, 2, [['a', 1]], undefined]);

  const first: ValueEntry<string> | undefined = await db.getEntry<string>(['a', 1]);
  await db.put(['a', 1], 'two', { expiresAt: FAR });
  const second = await db.getEntry<string>(['a', 1]);
  assert.deepEqual([first?.value, first?.expiresAt, second?.value, second?.expiresAt, second!.version > first!.version], ['one', undefined, 'two', FAR, true]);
  const inTransaction = await db.transaction(async (tx) => {
    const before = await tx.getEntry(['a', 1]);
    await tx.put(['a', 1], 'three');
    await tx.delete(['a', 2]);
    const after = await tx.getEntry(['a', 1]);
    return [before?.version, after?.value, after?.version, await tx.has(['a', 2]), await tx.count()];
  });
  assert.deepEqual(inTransaction, [second?.version, 'three', undefined, false, 2]);

  const users = await usersOf(db);
  await users.put(user(1), { expiresAt: FAR });
  for (const entry of [await users.getEntry(1), await users.transaction((tx) => tx.getEntry(1))]) {
    assert.deepEqual([entry?.value.email, typeof entry?.version, entry?.expiresAt], ['1@example.com', 'number', FAR]);
  }
  assert.deepEqual([await users.getEntry(2), await users.clear(), await db.clear()], [undefined, 1, 2]);
}

async function useTypedArrays(db: Database): Promise<void> {
  await db.putMany(ARRAYS);
  assert.deepEqual(await db.entries().toArray(), ARRAYS);
  for (const [key, value] of ARRAYS) assert.deepEqual(await db.get(key), value);
  // A result belongs to the caller.
  (await db.get<Float32Array>('long'))?.fill(9);
  assert.deepEqual(await db.getMany(ARRAYS.map(([key]) => key)), ARRAYS.map(([, value]) => value));
  await db.put('query', Object.assign(Object.create(Object.create(null)), { page: '2' }));
  assert.deepEqual(await db.get('query'), { page: '2' });
  await db.clear();
}

async function useLoopsThatWrite(db: Database): Promise<void> {
  const users = await usersOf(db);
  await users.putMany([1, 2, 3, 4].map(user));
  await db.putMany([1, 2, 3].map((key) => [key, 'old']));
  const seen: unknown[] = [];
  for await (const { id } of users.by.email.values()) if (seen.push(id)) await users.delete(id + 1);
  for await (const [key, value] of db.entries()) if (seen.push(value) && key === 1) await Promise.all([db.delete(2), db.put(3, 'new')]);
  assert.deepEqual(seen, [1, 3, 'old', 'new']);
  await Promise.all([users.clear(), db.clear()]);
}

async function useEndedTransactions(db: Database): Promise<void> {
  const { ended } = await db.transaction(async (tx) => (void tx.put('unawaited', 1), { ended: tx }));
  assert.equal(await codeOf(() => ended.put('late', 1)), 'ENGINE_TRANSACTION_ENDED');
  assert.deepEqual([await db.keys().toArray(), await db.clear()], [['unawaited'], 1]);
}

async function useAdapters(db: Database): Promise<void> {
  const users: Collection<User, number> = await db.collection('people', { key: ({ id }: User) => id });
  const mails: Queue<number> = db.queue<number>('mails');
  await Promise.all([users.add(user(1)), db.put('a', 'plain'), mails.add(1)]);
  await using lock: Lock = await db.lock('report', { ttl: HOUR });

  const [level, keyv, driver] = [new HtkvLevel(is<StoreOrDatabase>(db)), new HtkvKeyv(db), htkvDriver({ store: db })];
  await Promise.all([level.put('a', 'of Level'), keyv.set('a', 'of Keyv'), driver.setItem('a', 'of unstorage', {})]);
  await using entries = level.iterator(is<object>({ highWaterMarkBytes: 1 }));
  assert.deepEqual([await entries.next(), await entries.next()], [['a', 'of Level'], undefined]);
  assert.deepEqual(await Promise.all(['level', 'keyv', 'unstorage'].map((name) => db.store.count({ prefix: `adapters/${name}/` }))), [1, 1, 1]);
  await keyv.clear();
  assert.deepEqual([await keyv.get('a'), await level.get('a'), await driver.getItem('a')], [undefined, 'of Level', 'of unstorage']);

  // Without a prefix, an adapter still keeps the data of the database.
  await new HtkvKeyv(db.store).clear();
  const { waiting }: QueueCounts = await mails.counts();
  assert.deepEqual([await level.get('a'), await users.count(), await db.get('a'), waiting], [undefined, 1, 'plain', 1]);
  await db.transaction((tx) => lock.check(tx));
  const started = Promise.withResolvers<JobContext>();
  await using worker: QueueWorker = mails.work((_, job) => started.resolve(job));
  assert.equal((await started.promise).attempt, 1);
}

async function useDatabase(location: Location, options: OpenOptions): Promise<void> {
  await using db = await open(location, options);
  for (const use of [useReads, useTypedArrays, useLoopsThatWrite, useEndedTransactions, useAdapters]) await use(db);
  const { keys, storedBytes, cachedBytes, isWritable, damagedRegions, backup }: DatabaseStats = await db.stats();
  assert.deepEqual([keys >= 2, storedBytes > 0, cachedBytes >= 0, isWritable, damagedRegions, backup], [true, true, true, true, 0, undefined]);
  if (String(location).startsWith('http')) return;

  await db.putMany([['from', 10], ['to', 0]]);
  const seen = await db.transaction(async (tx) => {
    const from = await tx.get<number>('from');
    await db.putMany([['from', 7], ['to', 3]]);
    return [from, await tx.get<number>('to'), tx.attempt];
  });
  assert.deepEqual(seen, [10, 0, 1], 'a transaction that only reads sees one state, and runs once');
}

await holds('open in memory', () => useDatabase(':memory:', { historyMs: 300_000, tombstoneGraceMs: 300_000 }));

await holds('open as the owner of a directory', () => useDatabase(freshPath(), { ...SMALL, durability: 'os' }));

for (const guestCacheBytes of [0, 2 ** 20]) {
  await holds(`open as a guest with a cache of ${guestCacheBytes} bytes`, async () => {
    const dataDir = freshPath();
    await using owner = await openShared({ dataDir, ...SMALL, durability: 'os', guestCacheBytes });
    await useDatabase(dataDir, { timeoutMs: HOUR, durability: 'os', guestCacheBytes });
  });
}

await holds('open on a server', async () => {
  await using store = await openEngine({ durability: 'os' });
  await using server = await serveStore({ store, ...LOOPBACK });
  await useDatabase(server.url, { timeoutMs: HOUR });
  await using reader = await open(server.url, { readOnly: true });
  assert.deepEqual([await reader.get('a'), await codeOf(() => reader.put('a', 1)), (await reader.stats()).isWritable], ['plain', 'STORAGE_READ_ONLY', false]);
});

await holds('a read-only handle of a directory', async () => {
  const dataDir = freshPath();
  {
    await using db = await open(dataDir, { ...SMALL, maxSegmentSize: 2 ** 20 });
    await Promise.all([db.put('a', 1), (await usersOf(db)).add(user(1))]);
    await using beside = await open(dataDir, { readOnly: true });
    await db.put('a', 2);
    assert.equal(await beside.get('a'), 1);
  }
  const files = () => readdirSync(dataDir, { withFileTypes: true }).map((entry) => [entry.name, entry.isFile() && readFileSync(join(dataDir, entry.name), 'latin1')]);
  const before = files();
  {
    await using db = await open(dataDir, { readOnly: true });
    assert.deepEqual([await db.get('a'), await (await usersOf(db)).by.email.get('1@example.com'), (await db.stats()).isWritable], [2, user(1), false]);
    const refused = [() => db.put('a', 3), () => db.lock('report'), () => db.queue('mails').work(() => {}), () => db.collection('users', { key: ({ id }: User) => id, indexes: { id: ({ id }) => id } })];
    for (const call of refused) assert.equal(await codeOf(call), 'STORAGE_READ_ONLY');
  }
  assert.deepEqual(files(), before);
});

await holds('the statistics of a backup', async () => {
  await using db = await open(freshPath(), { ...SMALL, backup: freshPath() });
  const { lagMs, lastSuccessAt, failure }: BackupState = (await db.stats()).backup!;
  assert.deepEqual([lagMs >= 0, (lastSuccessAt ?? 1) > 0, failure], [true, true, undefined]);
});

await holds('a changed key function', async () => {
  await using db = await open(':memory:');
  await (await db.collection('users', { key: ({ id }: User) => id })).putMany([1, 2].map(user));
  const users = await db.collection('users', { key: ({ id }: User) => `user ${id}` });
  assert.deepEqual([await users.reencode({ applyKey: true }), await users.keys().toArray(), await users.verify()], [2, ['user 1', 'user 2'], []]);
});

await holds('reordering', async () => {
  await using engine = await openEngine();
  await engine.putMany([['b', '2'], ['a', '1']]);
  const { isReordered } = await engine.runCompactionNow({ reorder: true });
  assert.deepEqual([is<boolean | undefined>(isReordered), engine.getString('a'), engine.size], [true, '1', 2]);
});

await holds('the problem and the remedy of an error', () => {
  const error = new CodedError('APP_FULL', 'the shelf is full', { remedy: 'remove a book' });
  const other: CodedError<'APP_FULL'> = error.withRemedy('buy a shelf');
  assert.deepEqual([error.problem, error.remedy, other.code, other.problem, other.remedy], ['the shelf is full', 'remove a book', 'APP_FULL', 'the shelf is full', 'buy a shelf']);
  assert.match(other.message, /the shelf is full.*buy a shelf/);
});

console.log(`${counts.passed} passed, ${counts.failed} failed`);
// A failed check may leave a thread or a worker that keeps the process alive.
process.exit(counts.failed > 0 || counts.passed === 0 ? 1 : 0);
