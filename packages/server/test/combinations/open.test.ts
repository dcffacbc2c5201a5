/** The same program gives the same results through `open` on a directory, in memory, on a server and on a cluster. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { rejectionOf } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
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
};

const VALUES = [
  0,
  '5',
  null,
  false,
  7n,
  { since: new Date(5), tags: new Set(['a']) },
  Uint8Array.of(1, 2),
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
      db.clear({ prefix: 'z' }),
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
