/** A store follows a clock that was set back, and what has expired stays expired. */
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { systemTime, until } from '@htkv/development/real-time';
import { open, type Database } from '@htkv/open';
import { clockOf } from '@htkv/store/internal';
import { expect, test, vi } from 'vitest';

import { servedPair } from '../cluster/served-cluster.ts';
import { handlesAt, LOCAL_LOCATIONS } from '../locations.ts';
import { settableClock } from '../settable-clock.ts';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/** Writes entries, and lets a wrong clock expire one of them within the grace period, and another before it. */
async function writeAndJump(db: Database, setClock: (aheadMs: number) => void): Promise<void> {
  await db.put('early', 1, { ttl: HOUR });
  await db.put('recent', 1, { ttl: DAY - 1000 });
  await db.put('lasting', 1, { ttl: 2 * DAY });
  setClock(DAY);
  await db.put('during', 1);
}

async function expectCorrected(db: Database, setClock: (aheadMs: number) => void): Promise<void> {
  await db.put('code', 1, { ttl: HOUR });
  await db.put('session', 1, { expiresAt: systemTime() + 3 * HOUR });
  expect(await db.getMany(['early', 'recent', 'code'])).toEqual([undefined, undefined, 1]);
  setClock(2 * HOUR);
  expect(await db.keys().toArray()).toEqual(['during', 'lasting', 'session']);
}

async function isCorrected(db: Database): Promise<boolean> {
  // A guest learns the time from a reply.
  await db.store.commit([]);
  return clockOf(db.store)() < systemTime() + HOUR;
}

test.for(LOCAL_LOCATIONS)('in %s, a ttl elapses after the clock was corrected', async (location) => {
  const setClock = settableClock();
  const [db] = await handlesAt(location);
  await writeAndJump(db, setClock);
  setClock(0);
  await until(() => isCorrected(db));
  await expectCorrected(db, setClock);
});

test('in a cluster, a ttl elapses after the clock was corrected', async () => {
  const setClock = settableClock();
  const { a, b } = await servedPair({ onWarning: () => undefined });
  await using db = await open(b.url);
  await writeAndJump(db, setClock);
  setClock(0);
  await until(async () => (await a.cluster.reach(), a.cluster.stats().clockAheadMs < HOUR));
  await db.store.commit([]);
  await expectCorrected(db, setClock);
});

test('a directory is corrected before it is open, unless the clock is obviously wrong', async () => {
  const [setClock, directory] = [settableClock(), freshDirectory()];
  {
    await using db = await open(directory);
    await writeAndJump(db, setClock);
  }
  setClock(-30 * 365 * DAY);
  {
    await using db = await open(directory);
    expect(await isCorrected(db)).toBe(false);
  }
  setClock(0);
  await using db = await open(directory);
  await expectCorrected(db, setClock);
});

test('a running backup continues over the correction', async () => {
  const [setClock, folder] = [settableClock(), freshDirectory()];
  const backup = { to: join(folder, 'backup'), intervalMs: 10 };
  const shipped = (db: Database): Promise<unknown> =>
    until(async () => (await db.stats()).backup!.lagMs === 0);
  using _ = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  {
    await using db = await open(join(folder, 'data'), { backup });
    await shipped(db);
    await writeAndJump(db, setClock);
    await shipped(db);
    setClock(0);
    await until(() => isCorrected(db));
    await db.put('after', 1);
    await shipped(db);
  }
  await using restored = await open(join(folder, 'restored'), { backup });
  expect(await restored.keys().toArray()).toEqual(['after', 'during', 'lasting']);
});
