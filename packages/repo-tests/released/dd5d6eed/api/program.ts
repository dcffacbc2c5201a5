/** A program that uses what dd5d6eed added, as a user of `hightower-kv` would. `program.mjs` runs it, and `types.mjs` compiles it. */
import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';

import { open, type Database, type Location, type OpenOptions } from 'hightower-kv';
import { serveStore } from 'hightower-kv/server';
import { openShared } from 'hightower-kv/shared-store';

import { counts, freshPath, holds, openEngine } from '../../5900646/api/parts/harness.ts';

const SMALL = { workerThreads: 0, ballastBytes: 0, durability: 'os' } as const;
const LOOPBACK = { host: '127.0.0.1', port: 0, logLevel: 'silent' } as const;
const HOUR = 3_600_000;

const warnings: unknown[] = [];
process.removeAllListeners('warning');
process.on('warning', (warning: Error & { code?: string }) => warnings.push(warning.code));

interface User {
  id: number;
  email: string;
}

const user = (id: number): User => ({ id, email: `${id}@example.com` });
const usersOf = (db: Database) => db.collection('users', { key: ({ id }: User) => id, indexes: { email: { of: ({ email }) => email, unique: true } } });

async function useErrorsOfPutMany(db: Database): Promise<void> {
  const users = await usersOf(db);
  await users.put(user(1));
  const failureOf = (documents: User[]) => users.putMany(documents).catch((error: { code: string; details: { position: number } }) => [error.code, error.details.position, users.keyOf(error)]);
  // `keyOf` names the other duplicate, and the position the document that was refused.
  assert.deepEqual(await failureOf([user(2), { ...user(1), id: 3 }, user(1)]), ['DOCUMENTS_NOT_UNIQUE', 1, 1]);
  assert.equal(await users.clear(), 1);
}

async function useLoops(db: Database): Promise<void> {
  const users = await usersOf(db);
  await users.putMany([1, 2, 3].map(user));
  const loops: ((signal: AbortSignal) => AsyncIterable<unknown>)[] = [(signal) => users.keys({ signal }), (signal) => users.by.email.values({ signal })];
  for (const loop of loops) {
    const [stop, seen] = [new AbortController(), [] as unknown[]];
    await assert.rejects(async () => {
      for await (const item of loop(stop.signal)) if (seen.push(item)) stop.abort();
    });
    assert.equal(seen.length, 1, 'a loop ends as soon as its signal is aborted');
  }
  await users.clear();

  await db.putMany([1, 2, 3].map((key) => [key, key]));
  const [stored, seen] = [await db.store.keys({ prefix: 'collections/htkv.values/' }).toArray(), [] as unknown[]];
  for await (const [key] of db.entries()) if (seen.push(key) === 1) await db.store.delete(stored.at(-1)!);
  assert.deepEqual([seen, await db.clear()], [[1, 2], 2], 'a loop skips what its thread has deleted through the store');
}

/** A rival writes the key during every attempt, so the transaction ends only once that write waits for it. */
async function useReservations(db: Database): Promise<void> {
  await db.put('hot', 0);
  const writes: Promise<unknown>[] = [];
  let next = Promise.withResolvers<void>();
  // Started outside the transaction, whose own writes do not wait.
  const rival = (): void => void next.promise.then(() => (writes.push(db.update<number>('hot', (count = 0) => count + 1)), (next = Promise.withResolvers()), rival()));
  rival();
  await db.transaction(
    async (tx) => {
      const count = await tx.get<number>('hot');
      next.resolve();
      await db.put('unrelated', await db.get('hot'));
      await Promise.race([writes.at(-1), delay(50)]);
      await tx.put('hot', count! + 100);
    },
    { attempts: 50 },
  );
  await Promise.all(writes);
  assert.deepEqual([await db.get('hot'), await db.clear()], [100 + writes.length, 2]);
}

async function useQueues(db: Database): Promise<void> {
  const mails = db.queue<number>('mails');
  for (const job of [0, 1, 2, 3, 4, 5]) await mails.add(job, { id: `job ${job}` });
  const [started, gate] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const first = mails.work(() => (started.resolve(), gate.promise));
  await started.promise;
  const closed = first.close();
  gate.resolve();
  await closed;
  const [runs, ended] = [[] as number[][], Promise.withResolvers<void>()];
  await using second = mails.work((job, { attempt }) => void (runs.push([job, attempt]) === 5 && ended.resolve()));
  await ended.promise;
  assert.deepEqual(runs.sort(), [1, 2, 3, 4, 5].map((job) => [job, 1]), 'closing a worker costs no job an attempt');
}

async function useDatabase(location: Location, options: OpenOptions): Promise<void> {
  await using db = await open(location, options);
  for (const use of [useErrorsOfPutMany, useLoops, useReservations, useQueues]) await use(db);
}

await holds('open in memory', () => useDatabase(':memory:', {}));

await holds('open as the owner of a directory', () => useDatabase(freshPath(), SMALL));

await holds('open as a guest', async () => {
  const dataDir = freshPath();
  await using owner = await openShared({ dataDir, ...SMALL });
  await useDatabase(dataDir, { timeoutMs: HOUR, durability: 'os' });
});

await holds('open on a server', async () => {
  await using store = await openEngine({ durability: 'os' });
  await using server = await serveStore({ store, ...LOOPBACK });
  await useDatabase(server.url, { timeoutMs: HOUR });
});

await holds('reencode() moves no document whose key does not follow from its contents', async () => {
  await using db = await open(':memory:');
  let tenant = 'a';
  const users = await db.collection('users', { key: ({ id }: User) => [tenant, id] });
  await users.put(user(1));
  tenant = 'b';
  await users.reencode();
  assert.deepEqual([await users.keys().toArray(), await users.verify()], [[['a', 1]], []]);
});

await holds('warnings for a key and a term that cannot match', async () => {
  await using db = await open(':memory:');
  const users = await usersOf(db);
  await users.put(user(1));
  assert.deepEqual([await users.get('1' as never), await users.by.email.get(1 as never)], [undefined, undefined]);
  while (!['HTKV_KEY_TYPE', 'HTKV_BOUND_TYPE'].every((code) => warnings.includes(code))) await delay(10);
});

console.log(`${counts.passed} passed, ${counts.failed} failed`);
// A failed check may leave a thread or a worker that keeps the process alive.
process.exit(counts.failed > 0 || counts.passed === 0 ? 1 : 0);
