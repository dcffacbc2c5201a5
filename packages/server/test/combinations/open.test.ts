/** The same program gives the same results through `open` on a directory, in memory, on a server, on a cluster and in PostgreSQL. */
import { HtkvKeyv } from '@htkv/adapters/keyv';
import { HtkvLevel } from '@htkv/adapters/level';
import { htkvDriver } from '@htkv/adapters/unstorage';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { HAS_POSTGRES, sharedPostgres } from '@htkv/development/postgres-server';
import { systemTime } from '@htkv/development/real-time';
import { rejectionOf } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { open, type Database } from '@htkv/open';
import { serveStore } from '@htkv/server';
import { openShared } from '@htkv/shared-store';
import { SeededRandom } from '@htkv/storage/testing';
import { describe, expect, onTestFinished, test } from 'vitest';

import { servedPair } from '../cluster/served-cluster.ts';

function closedLater<Resource extends AsyncDisposable>(resource: Resource): Resource {
  onTestFinished(async () => resource[Symbol.asyncDispose]());
  return resource;
}

const LOCATIONS: Readonly<Record<string, () => Promise<string | string[]>>> = {
  'a directory': async () => freshDirectory(),
  'a directory of another owner': async () => {
    const dataDir = freshDirectory();
    closedLater(await openShared({ dataDir }));
    return dataDir;
  },
  memory: async () => ':memory:',
  'a server': async () => {
    const store = closedLater(await SingleNodeEngine.open({ dataDir: freshDirectory() }));
    return closedLater(await serveStore({ store, port: 0, logLevel: 'silent' })).url;
  },
  'a cluster': async () => {
    const { a, b } = await servedPair();
    return [a.url, b.url];
  },
  ...(HAS_POSTGRES && { PostgreSQL: async () => (await sharedPostgres()).newStoreUrl() }),
};

const VALUES = [
  0,
  '5',
  null,
  false,
  7n,
  { since: new Date(5), tags: new Set(['a']) },
  Uint8Array.of(1, 2),
  Float32Array.of(0.5, -0),
  'x'.repeat(5000),
];

/** Makes one random call, and the same change in `model`. */
async function step(db: Database, model: Map<number, unknown>, random: SeededRandom): Promise<void> {
  const [key, other, value] = [random.below(12), random.below(12), random.pick(VALUES)];
  const from = [...model].filter(([each]) => each >= key).sort(([one], [two]) => one - two);
  const calls = [
    () => db.put(key, model.set(key, value).get(key), { ttl: random.pick([undefined, Infinity, 10 ** 9]) }),
    () => db.putMany([key, other].map((each) => [each, model.set(each, value).get(each)])),
    async () => expect(await db.delete(key)).toBe(model.delete(key)),
    async () =>
      expect(await db.update(key, (old) => [old])).toEqual(model.set(key, [model.get(key)]).get(key)),
    async () => expect(await db.getMany([key, other])).toEqual([model.get(key), model.get(other)]),
    async () => expect(await db.entries({ gte: key }).toArray()).toEqual(from),
    async () => expect(await db.keys({ gte: key }).toArray()).toEqual(from.map(([each]) => each)),
    async () => expect(await db.count({ gte: key })).toBe(from.length),
    async () =>
      expect(await db.transaction((tx) => Promise.all([tx.has(key), tx.count({ gte: key })]))).toEqual([
        model.has(key),
        from.length,
      ]),
    async () =>
      expect((await db.page({ gte: key, limit: 2 })).keys).toEqual(from.slice(0, 2).map(([each]) => each)),
    async () => expect(await db.clear({ gte: key })).toBe(from.filter(([each]) => model.delete(each)).length),
    async () => {
      model.delete(other);
      model.set(key, [value]);
      await db.transaction((tx) =>
        Promise.all([tx.delete(other), tx.put(key, value), tx.update(key, (old) => [old])]),
      );
    },
  ];
  await random.pick(calls)();
  expect(await db.get(key)).toEqual(model.get(key));
  expect(await db.has(key)).toBe(model.has(key));
}

describe.for(Object.keys(LOCATIONS))('%s', (name) => {
  const openHere = async (): Promise<Database> => closedLater(await open(await LOCATIONS[name]!()));

  test('plain values agree with a map', async () => {
    const [db, model] = [await openHere(), new Map<number, unknown>()];
    await forSeeds(`open, ${name}`, 2, async (seed) => {
      const random = new SeededRandom(seed);
      for (let count = 0; count < 40; count += 1) await step(db, model, random);
    });
    expect(new Map(await db.entries().toArray())).toEqual(model);
  });

  test('an entry has a growing version and its expiry time, also in collections and transactions', async () => {
    const db = await openHere();
    const users = await db.collection<string>('users');
    const expiresAt = systemTime() + 10 ** 9;
    await db.put('a', 1);
    const first = await db.getEntry('a');
    expect(first).toEqual({ value: 1, version: expect.any(Number), expiresAt: undefined });
    await db.put('a', 2, { expiresAt });
    await users.put('Ada', { key: 'a', expiresAt });
    const entries = [await db.getEntry('a'), await users.getEntry('a'), await db.getEntry('b')];
    expect(entries).toMatchObject([{ value: 2, expiresAt }, { value: 'Ada', expiresAt }, undefined]);
    expect(entries[0]!.version).toBeGreaterThan(first!.version);
    expect(
      await db.transaction((tx) =>
        Promise.all([tx.getEntry('a'), users.in(tx).getEntry('a'), tx.getEntry('b')]),
      ),
    ).toMatchObject(entries);
  });

  test('a watch resumes after its position, with the changes that it has missed', async () => {
    const db = await openHere();
    const first = db.watch();
    await db.put('seen', 1);
    const { sequence } = (await first.next()).value!;
    await first.return();
    await db.putMany(['a', 'b'].map((key) => [key, 2]));
    await db.delete('seen');
    const resumed = db.watch({ since: sequence });
    await db.put('new', 3);
    const changes: string[] = [];
    for await (const { type, key } of resumed) if (changes.push(`${type} ${String(key)}`) === 4) break;
    expect(changes).toEqual(['set a', 'set b', 'delete seen', 'set new']);
  });

  test('an index is built for the documents that a collection already has', async () => {
    const db = await openHere();
    const key = (row: { id: number }): number => row.id;
    await (await db.collection('rows', { key })).putMany(Array.from({ length: 400 }, (_, id) => ({ id })));
    const rows = await db.collection('rows', { key, indexes: { last: (row) => row.id % 10 } });
    await Promise.all([rows.delete(3), rows.ready()]);
    expect([await rows.by.last.count({ eq: 3 }), await rows.verify()]).toEqual([39, []]);
    await expect.poll(async () => (await db.stats()).tasks).toEqual([]);
  });

  test('statistics follow the writes', async () => {
    const db = await openHere();
    const before = await db.stats();
    await db.putMany([1, 2, 3].map((key) => [key, 'x'.repeat(100)]));
    const above = (least: number): unknown => expect.toSatisfy((bytes: number) => bytes > least);
    // A node of a cluster writes its files later.
    await expect
      .poll(() => db.stats())
      .toEqual({
        keys: before.keys + 3,
        storedBytes: above(before.storedBytes),
        cachedBytes: name === 'PostgreSQL' ? 0 : above(0),
        isWritable: true,
        damagedRegions: 0,
        backup: undefined,
        tasks: [],
      });
  });

  // Each opening of `':memory:'` makes another store.
  test.skipIf(name === 'memory')('a read-only handle reads everything, and refuses every write', async () => {
    const location = await LOCATIONS[name]!();
    const declare = (db: Database) => db.collection('users', { indexes: { name: (user: string) => user } });
    const writer = closedLater(await open(location));
    await (await declare(writer)).put('Ada', { key: 'a' });
    await writer.put('a', 1);
    await writer.queue('mails').add(1);
    const db = closedLater(await open(location, { readOnly: true }));
    const [users, mails] = [await declare(db), db.queue('mails')];
    const writes = [
      () => db.put('b', 2),
      () => db.putMany([['b', 2]]),
      () => db.update('a', () => 2),
      () => db.delete('a'),
      () => db.transaction((tx) => tx.put('b', 2)),
      () => db.lock('leader'),
      () => users.put('Bob'),
      () => mails.add(2),
      async () => mails.work(() => undefined),
      async () => db.store.increment('raw'),
      () => db.clear(),
      () => users.clear(),
      async () =>
        (
          await db.collection('users', {
            encryption: { masterKey: new Uint8Array(32).fill(1) },
            indexes: { name: { of: (user: string) => user, plaintext: true } },
          })
        ).reencode(),
    ];
    for (const write of writes) expect(await rejectionOf(write()), String(write)).toBe('STORAGE_READ_ONLY');
    const found = await db.transaction(async (tx) => [
      await tx.entries().toArray(),
      await users.in(tx).by.name.keys().toArray(),
    ]);
    expect(found).toEqual([[['a', 1]], ['a']]);
    expect(await db.stats()).toMatchObject({ isWritable: false });
    await writer.put('later', 1);
    expect(await db.has('later')).toBe(true);
  });

  test('adapters on a database keep to their own keys', async () => {
    const db = await openHere();
    const [keyv, level, driver] = [new HtkvKeyv(db), new HtkvLevel(db), htkvDriver({ store: db })];
    await db.store.put('a', 'raw');
    await Promise.all([
      db.put('a', 'plain'),
      keyv.set('a', 'keyv'),
      level.put('a', 'level'),
      driver.setItem('a', 'driver'),
    ]);
    const values = (): Promise<unknown[]> =>
      Promise.all([keyv.get('a'), level.get('a'), driver.getItem('a')]);
    expect(await values()).toEqual(['keyv', 'level', 'driver']);
    await keyv.clear();
    expect(await values()).toEqual([undefined, 'level', 'driver']);
    await Promise.all([level.clear(), driver.clear()]);
    expect(await values()).toEqual([undefined, undefined, null]);
    expect([await db.get('a'), await db.store.has('a')]).toEqual(['plain', true]);
  });

  test('one transaction covers values, a collection, a queue and a lock', async () => {
    const db = await openHere();
    const users = await db.collection('users', { key: (user: { id: number }) => user.id });
    const [mails, changes, lock] = [
      db.queue<number>('mails'),
      db.watch({ expiry: true }),
      await db.lock('sign-up', { ttl: 600_000 }),
    ];
    const signUp = (id: number, last: unknown): Promise<void> =>
      db.transaction(async (tx) => {
        lock.check(tx);
        await users.in(tx).put({ id });
        await mails.in(tx).add(id);
        await tx.put('last', last);
      });
    expect(await rejectionOf(signUp(1, undefined))).toBe('DOCUMENTS_INVALID');
    await signUp(2, 2);
    expect(await new Promise((resolve) => void mails.work(resolve))).toBe(2);
    expect((await changes.next()).value).toMatchObject({ type: 'set', key: 'last', value: 2 });
    await db.put('brief', 1, { ttl: 1 });
    for await (const { type } of changes) if (type === 'expire') break;
    await db.put(42, 1);
    for (const range of [{ lt: undefined }, { lt: 'a' }, { gt: 0 }])
      await expect(db.clear(range)).rejects.toThrow(TypeError);
    expect([await db.clear({ gt: 9, lt: 0 }), await db.clear({ gt: 0, lt: 99 })]).toEqual([0, 1]);
    expect([await db.get('brief'), await db.clear(), await users.keys().toArray()]).toEqual([
      undefined,
      1,
      [2],
    ]);
  });

  test('close finishes begun writes, and ends watches, workers and locks', async () => {
    const db = await openHere();
    const users = await db.collection('users', { indexes: { name: (user: string) => user } });
    const id = await users.put('Ada');
    const [queue, lock] = [db.queue('mails'), await db.lock('leader', { ttl: 600_000 })];
    db.queue('idle').work(() => undefined);
    const ends = [
      db.watch({ key: 'quiet' }).next(),
      users.watch({ key: 'quiet' }).next(),
      rejectionOf(db.lock('leader')),
    ];
    const writes = [
      db.put('a', 1),
      db.update('b', () => 1),
      db.clear({ startsWith: 'z' }),
      users.put('Grace'),
      users.update(id, () => 'Ida'),
      queue.add(1),
      db.transaction(async (tx) => tx.put('c', [await tx.get('d')])),
    ];
    let done = 0;
    for (const write of writes) void write.then(() => (done += 1));
    await db.close();
    expect([done, lock.signal.aborted]).toEqual([writes.length, true]);
    expect(await Promise.all(ends)).toEqual([{ done: true }, { done: true }, 'CLIENT_CLOSED']);
    const late: Promise<unknown>[] = [
      db.get('a'),
      db.put('a', 2),
      Promise.resolve(db.entries().toArray()),
      users.put('Joan'),
      queue.add(2),
      db.lock('leader'),
    ];
    expect(await Promise.all(late.map(rejectionOf))).toEqual(late.map(() => 'CLIENT_CLOSED'));
  });
});

test('the URL of a namespace has the statistics of its server', async () => {
  const store = closedLater(await SingleNodeEngine.open({ dataDir: freshDirectory() }));
  const namespaces = closedLater(await StorageManager.open({ store }));
  await namespaces.createNamespace('shop');
  const { url } = closedLater(await serveStore({ store, namespaces, port: 0, logLevel: 'silent' }));
  const db = closedLater(await open(`${url}/ns/shop`));
  expect(await db.stats()).toMatchObject({ keys: store.stats().size, isWritable: true });
});
