/** A program that uses what f1121b15 added, as a user of `hightower-kv` would. `program.mjs` runs it, and `types.mjs` compiles it. */
import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';

import { open, type Database, type DatabaseTask, type Location, type OpenOptions, type Progress, type ProgressOptions, type UnchangedIndexes } from 'hightower-kv';
import { serveStore } from 'hightower-kv/server';
import { openShared } from 'hightower-kv/shared-store';
import { withoutControls } from 'hightower-kv/state';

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
  visits?: number;
}

const USERS = Array.from({ length: 20 }, (_, id): User => ({ id, email: `${id}@example.com` }));

const usersOf = (db: Database, version: number, migrate: (user: User) => User = (user) => user, unchangedIndexes?: UnchangedIndexes) =>
  db.collection('users', { key: ({ id }: User) => id, version, migrate: (stored) => migrate(stored as User), unchangedIndexes, indexes: { email: { of: ({ email }) => email, unique: true } } });

async function useUnchangedIndexes(db: Database): Promise<void> {
  await (await usersOf(db, 1)).putMany(USERS);
  await assert.rejects(async () => usersOf(db, 3, undefined, { version: 2, names: ['email'] }), 'the option cannot carry over to another version');

  warnings.length = 0;
  const users = await usersOf(db, 3, (user) => (user.id === 7 ? { ...user, email: 'changed@example.com' } : user), { version: 3, since: 1, names: ['email'] });
  assert.deepEqual(await users.by.email.get('5@example.com'), USERS[5]);
  await assert.rejects(users.add({ id: 100, email: '5@example.com' }), { code: 'DOCUMENTS_NOT_UNIQUE' });
  await users.ready();
  assert.deepEqual([(await users.by.email.get('changed@example.com'))?.id, await users.by.email.get('7@example.com'), await users.verify()], [7, undefined, []]);
  while (!warnings.includes('HTKV_INDEX_CHANGED')) await delay(10);
  const tasks: readonly DatabaseTask[] = (await db.stats()).tasks;
  assert.deepEqual(tasks, []);
}

async function useProgress(db: Database): Promise<void> {
  const users = await usersOf(db, 4, (user) => ({ ...user, visits: 0 }));
  await users.ready({ signal: AbortSignal.timeout(HOUR), onProgress: () => {} });
  const calls: ((options: ProgressOptions) => Promise<unknown>)[] = [(options) => users.reencode(options), (options) => users.verify(options), (options) => users.repair(options)];
  for (const call of calls) {
    const [reason, reports] = [new Error('stop'), [] as Progress[]];
    await assert.rejects(call({ signal: AbortSignal.abort(reason) }), reason);
    await call({ onProgress: (progress) => void reports.push(progress) });
    assert.ok(reports.length > 0 && reports.every(({ done, total }) => done <= total), JSON.stringify(reports));
  }
  await assert.rejects(users.verify({ onProgress: () => assert.fail('from the callback') }), /from the callback/);
  assert.equal(await users.reencode(), 0, 'documents that are up to date are not counted');
}

async function useRefusedValues(db: Database): Promise<void> {
  const sparse: boolean[] = [];
  sparse[200_000_000] = true;
  await assert.rejects(db.put('sparse', sparse), RangeError);
  assert.equal(await db.has('sparse'), false);
}

async function useDatabase(location: Location, options: OpenOptions): Promise<void> {
  await using db = await open(location, options);
  for (const use of [useUnchangedIndexes, useProgress, useRefusedValues]) await use(db);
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

await holds('a long loop lets the event loop run', async () => {
  await using db = await open(':memory:');
  await db.putMany(Array.from({ length: 1000 }, (_, key) => [key, key]));
  let hasRun = false;
  setImmediate(() => (hasRun = true));
  while (!hasRun) for await (const _ of db.entries()) if (hasRun) break;
});

await holds('withoutControls', async () => assert.doesNotMatch(withoutControls('a\nb\u001b'), /[\n\u001b]/));

console.log(`${counts.passed} passed, ${counts.failed} failed`);
// A failed check may leave a thread or a worker that keeps the process alive.
process.exit(counts.failed > 0 || counts.passed === 0 ? 1 : 0);
