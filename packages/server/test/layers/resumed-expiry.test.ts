/** A resumed watch reports the entries that have expired since its position, or throws. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { systemTime, until } from '@htkv/development/real-time';
import { SingleNodeEngine, type Position } from '@htkv/engine';
import { open, type Database } from '@htkv/open';
import { serveStore } from '@htkv/server';
import { ShardedStore } from '@htkv/sharding';
import { clockOf } from '@htkv/store/internal';
import { describe, expect, onTestFinished, test } from 'vitest';

import { servedPair } from '../cluster/served-cluster.ts';
import { handlesAt, LOCAL_LOCATIONS, LOCATIONS } from '../locations.ts';
import { settableClock } from '../settable-clock.ts';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const COMPACTED = { code: 'ENGINE_SEQUENCE_COMPACTED' };
const SMALL = { memoryBudget: 2 ** 22, ballastBytes: 0 };

async function handleAt(location: (typeof LOCATIONS)[number] | 'a cluster'): Promise<Database> {
  if (location !== 'a cluster') return (await handlesAt(location))[0];
  const db = await open((await servedPair()).b.url);
  onTestFinished(() => db.close());
  return db;
}

/** The position of a watch that has read up to the set of `key`. */
async function positionAfter(db: Database, key: string, write: () => Promise<unknown>): Promise<Position> {
  await using changes = db.watch({ expiry: true });
  await write();
  for await (const change of changes) if (change.key === key) break;
  return changes.position;
}

/** What a resumed watch reports, up to the expiry of an entry that is written now. */
async function resumed(db: Database, since: Position): Promise<string[]> {
  const lines: string[] = [];
  await db.put('end', 1, { ttl: 0 });
  for await (const { type, key } of db.watch({ since, expiry: true })) {
    if (key !== 'end') lines.push(`${type} ${String(key)}`);
    else if (type === 'expire') break;
  }
  return lines;
}

describe.for([...LOCATIONS, 'a cluster'] as const)('in %s', (location) => {
  test('a watch reports what has expired during its interruption, and no entry that was replaced', async () => {
    const db = await handleAt(location);
    const since = await positionAfter(db, 'c', () =>
      db.transaction(async (tx) => {
        await tx.put('a', 1, { ttl: 20 });
        await tx.put('b', 1, { ttl: MINUTE });
        await tx.put('c', 1, { ttl: 40 });
      }),
    );
    await db.put('b', 2);
    await until(async () => !(await db.has('c')));
    const lines = await resumed(db, String(since));
    expect(lines.toSorted()).toEqual(['expire a', 'expire c', 'set b']);
    // Without `expiry`, the time in the position is ignored.
    await using plain = db.watch({ since });
    expect((await plain.next()).value).toMatchObject({ key: 'b', sequence: expect.any(Number) });
  });

  test('the sequence of each change resumes with exactly the expirations that follow it', async () => {
    const db = await handleAt(location);
    const now = systemTime();
    const changes = db.watch({ expiry: true });
    await db.transaction(async (tx) => {
      for (const [index, key] of ['a', 'b', 'c'].entries())
        await tx.put(key, 1, { expiresAt: now - MINUTE + index });
    });
    const positions: Position[] = [];
    for await (const { sequence } of changes) if (positions.push(sequence) === 6) break;
    const all = ['set a', 'set b', 'set c', 'expire a', 'expire b', 'expire c'];
    await db.put('last', 1, { ttl: 0 });
    for (const [index, since] of positions.entries()) {
      const lines: string[] = [];
      for await (const { type, key } of db.watch({ since, expiry: true })) {
        if (key !== 'last') lines.push(`${type} ${String(key)}`);
        else if (type === 'expire') break;
      }
      expect(lines).toEqual(all.slice(index + 1));
    }
  });

  test('entries that expire together are reported in the order of their writes, and can be resumed one by one', async () => {
    const db = await handleAt(location);
    const since = await positionAfter(db, 'first', () => db.put('first', 1));
    const [keys, expiresAt] = [['d', 'a', 'c', 'e', 'b'], systemTime() - MINUTE];
    for (const key of keys) await db.put(key, 1, { expiresAt });
    expect((await resumed(db, since)).slice(keys.length)).toEqual(keys.map((key) => `expire ${key}`));
    let position = since;
    for (const line of ['set', 'expire'].flatMap((type) => keys.map((key) => `${type} ${key}`))) {
      await using changes = db.watch({ since: position, expiry: true, lt: 'end' });
      const { type, key } = (await changes.next()).value!;
      expect(`${type} ${String(key)}`).toBe(line);
      position = String(changes.position);
    }
  });

  test('it throws if an unreported entry expired too long ago, unless that is outside its range', async () => {
    const db = await handleAt(location);
    await using other = db.watch({ startsWith: 'other', expiry: true });
    const since = await positionAfter(db, 'old', () =>
      db.put('old', 1, { expiresAt: systemTime() - 6 * MINUTE }),
    );
    await expect(db.watch({ since, expiry: true }).next()).rejects.toMatchObject(COMPACTED);
    await db.putMany([
      ['other1', 1],
      ['other2', 1],
    ]);
    const { sequence } = (await other.next()).value!;
    await using again = db.watch({ startsWith: 'other', since: sequence, expiry: true });
    expect((await again.next()).value).toMatchObject({ key: 'other2' });
  });

  test("from a commit's position, it reports the expired entries that the store still keeps", async () => {
    const db = await handleAt(location);
    await db.put('a', 1, { expiresAt: systemTime() - MINUTE });
    expect(await resumed(db, (await db.store.commit([])).sequence)).toEqual(['expire a']);
  });

  test('a new watch reports no entry that had expired before', async () => {
    const db = await handleAt(location);
    await db.put('a', 1, { expiresAt: systemTime() - MINUTE, durability: 'disk' });
    await using changes = db.watch({ expiry: true });
    await db.has('a');
    expect(await resumed(db, changes.position)).toEqual([]);
    expect([(await changes.next()).value, (await changes.next()).value]).toMatchObject([
      { type: 'set', key: 'end' },
      { type: 'expire', key: 'end' },
    ]);
  });
});

describe.for([...LOCAL_LOCATIONS, 'a server'] as const)('with the clock of %s', (location) => {
  test('the position of a watch that was never read covers the existing entries', async () => {
    const [setClock, db] = [settableClock(), await handleAt(location)];
    await db.put('session', 1, { ttl: MINUTE, durability: 'disk' });
    await using changes = db.watch({ expiry: true });
    await db.has('session');
    const since = changes.position;
    setClock(2 * MINUTE);
    expect(await resumed(db, since)).toEqual(['expire session']);
  });

  test('a position stays valid for as long as nothing expires', async () => {
    const [setClock, db] = [settableClock(), await handleAt(location)];
    const since = await positionAfter(db, 'session', () => db.put('session', 1, { ttl: DAY }));
    setClock(DAY + MINUTE);
    expect(await resumed(db, since)).toEqual(['expire session']);
  });
});

test.for(LOCAL_LOCATIONS)('in %s, it throws if a wrong clock has removed its entries', async (location) => {
  const [setClock, db] = [settableClock(), await handleAt(location)];
  const since = await positionAfter(db, 'session', () => db.put('session', 1, { ttl: 10 * MINUTE }));
  setClock(DAY);
  await db.put('during', 1);
  setClock(0);
  await until(async () => (await db.store.commit([]), clockOf(db.store)() < systemTime() + MINUTE));
  await expect(db.watch({ since, expiry: true }).next()).rejects.toMatchObject(COMPACTED);
  const later = await positionAfter(db, 'code', () => db.put('code', 1, { ttl: 10 * MINUTE }));
  setClock(11 * MINUTE);
  expect(await resumed(db, later)).toEqual(['expire code']);
});

test('in memory, it throws if writes have displaced its expired entries', async () => {
  const setClock = settableClock();
  await using db = await open(':memory:', { historyBytes: 2 ** 27 });
  const since = await positionAfter(db, 'session', () => db.put('session', 1, { ttl: MINUTE }));
  setClock(2 * MINUTE);
  for (let index = 0; index < 400; index += 1) await db.store.put('filler', new Uint8Array(2 ** 15));
  await using plain = db.store.watch({ since });
  expect((await plain.next()).value).toMatchObject({ type: 'set' });
  await expect(db.watch({ since, expiry: true }).next()).rejects.toMatchObject(COMPACTED);
});

test('a directory reports what has expired while it was closed', async () => {
  const [setClock, directory] = [settableClock(), freshDirectory()];
  const first = await open(directory, SMALL);
  const since = await positionAfter(first, 'session', () => first.put('session', 1, { ttl: MINUTE }));
  await first.close();
  setClock(2 * MINUTE);
  await using db = await open(directory, SMALL);
  expect(await resumed(db, since)).toEqual(['expire session']);
});

test('a guest reports what has expired before it became the owner', async () => {
  const setClock = settableClock();
  const [guest, owner] = await handlesAt('a guest');
  await guest.put('session', 1, { ttl: MINUTE, durability: 'disk' });
  await using changes = guest.watch({ expiry: true });
  await guest.has('session');
  await owner.close();
  setClock(2 * MINUTE);
  expect((await changes.next()).value).toMatchObject({ type: 'expire', key: 'session' });
});

test('a client reports what has expired while its server was stopped', async () => {
  const setClock = settableClock();
  await using store = await SingleNodeEngine.open({ ...SMALL, dataDir: freshDirectory() });
  const first = await serveStore({ store, port: 0, logLevel: 'silent' });
  await using db = await open(first.url);
  await using changes = db.watch({ expiry: true });
  await db.put('session', 1, { ttl: MINUTE });
  expect((await changes.next()).value).toMatchObject({ type: 'set' });
  await first.close();
  setClock(2 * MINUTE);
  const second = await serveStore({ store, port: Number(new URL(first.url).port), logLevel: 'silent' });
  onTestFinished(() => second.close());
  expect((await changes.next()).value).toMatchObject({ type: 'expire', key: 'session' });
});

test('a sharded store reports what has expired in each shard', async () => {
  let now = systemTime();
  const config = { ...SMALL, clock: () => now };
  const engines = [0, 1].map(() => SingleNodeEngine.openSync({ ...config, dataDir: freshDirectory() }));
  await using store = await ShardedStore.open(engines);
  const keys = ['a', 'b', 'c', 'd', 'e', 'f'];
  for (const key of keys) await store.put(key, '', { ttl: MINUTE });
  await using first = store.watch({ expiry: true });
  const since = first.position;
  now += 2 * MINUTE;
  await using changes = store.watch({ since, expiry: true });
  expect((await changes.batches().next()).value).toMatchObject(keys.map(() => ({ type: 'expire' })));
  now += 5 * MINUTE;
  await expect(store.watch({ since, expiry: true }).next()).rejects.toMatchObject(COMPACTED);
});
