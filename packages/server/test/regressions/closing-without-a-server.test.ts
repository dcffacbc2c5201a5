/** Proves that `close()` gives up the writes of workers and locks if the server is lost, but not those of the application. */
import { until } from '@htkv/development/real-time';
import { open, type Database } from '@htkv/open';
import { realTime } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { served } from '../served.ts';

/** The grace period of jobs, and the time to hand them back. */
const LIMITS_MS = new Set([10_000, 5_000]);

/** A database whose writes hang after `lose()`, until `recover()`. The limits of closing pass at once. */
async function losable() {
  const server = await served();
  const { later } = realTime;
  vi.spyOn(realTime, 'later').mockImplementation((ms, task) => later(LIMITS_MS.has(ms) ? 0 : ms, task));
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await server[Symbol.asyncDispose]();
  });
  const back = Promise.withResolvers<void>();
  let [isLost, held] = [false, 0];
  const db = await open(server.url, {
    timeoutMs: 3_600_000,
    fetch: async (url, init) => {
      if (isLost && new Request(url).url.endsWith('/batch')) {
        held += 1;
        await back.promise;
      }
      return fetch(url, init);
    },
  });
  const lose = (): void => void (isLost = true);
  return { db, lose, recover: back.resolve, hasHeld: () => held > 0 };
}

const quiet = { onError: () => undefined };

test.for<[string, (db: Database, lose: () => void) => Promise<unknown>]>([
  [
    'a job has run',
    async (db, lose) => {
      await db.queue('mails').add('hello');
      db.queue('mails').work(lose, quiet);
    },
  ],
  [
    'a worker starts',
    async (db, lose) => {
      await db.queue('mails').add('hello');
      lose();
      db.queue('mails').work(() => undefined, quiet);
    },
  ],
  [
    'a lock is requested',
    async (db, lose) => {
      lose();
      db.lock('leader').catch(() => undefined);
    },
  ],
])('close() ends if the server is lost when %s', async ([, start]) => {
  const { db, lose, hasHeld } = await losable();
  await start(db, lose);
  await until(hasHeld);
  await expect(db.close()).resolves.toBeUndefined();
});

test("the application's writes outlast the limits", async () => {
  const { db, lose, recover, hasHeld } = await losable();
  lose();
  db.queue('other').work(() => undefined, quiet);
  await until(hasHeld);
  const adding = db.queue('mails').add('hello');
  const closing = db.close();
  await until(() => vi.mocked(realTime.later).mock.calls.some(([ms]) => ms === 5_000));
  // Timers fire in order, so the limits have then passed.
  await realTime.sleep(5_000);
  await realTime.nextTurn();
  recover();
  await closing;
  expect(await adding).toMatchObject({ added: true });
});
