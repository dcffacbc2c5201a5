/** Proves with a seeded model that every call that frees space succeeds at every limit, from every location. */
import { until } from '@htkv/development/real-time';
import { Resources } from '@htkv/development/resources';
import { resultOf } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import type { Database } from '@htkv/open';
import type { SharedStore } from '@htkv/shared-store';
import { SeededRandom } from '@htkv/storage/testing';
import { describe, expect, test } from 'vitest';

import { LIMITS, siteAt, type Limit, type Site } from './limits.ts';

const COUNT = 60;
const CITIES = ['Lima', 'Oslo', 'Pune'];

interface User {
  readonly id: number;
  readonly city: string;
}

type Step = () => Promise<unknown>;

function usersIn(db: Database) {
  return db.collection('users', { key: ({ id }: User) => id, indexes: { city: ({ city }) => city } });
}

/** Writes the data, and returns the calls that remove it, each of which checks its result, and a check of what is left. */
async function prepare({ db, storage, deleteNamespace }: Site, limit: Limit, random: SeededRandom) {
  const ids = Array.from({ length: COUNT }, (_, id) => id);
  const values = new Map(ids.map((id) => [id, 'a']));
  const cities = new Map(ids.map((id) => [id, random.pick(CITIES)]));
  const users = await usersIn(db);
  await db.putMany(ids.map((id) => [['value', id], 'a']));
  await users.putMany(Array.from(cities, ([id, city]) => ({ id, city })));
  const jobs = db.queue<number>('jobs', { attempts: 2, backoffMs: 0 });
  const waiting = new Set(ids);
  const jobIds: string[] = [];
  for (const id of ids) jobIds.push((await jobs.add(id, id % 2 === 0 ? { id: `job ${id}` } : {})).id);
  await jobs.add(COUNT, { id: 'later', delay: 3_600_000 });
  await (await storage.createNamespace('old')).store.putMany(ids.map((id) => [`${id}`, 'a']));
  const lock = await db.lock('lock');
  const some = (): number => random.pick(ids);

  const repeated: Step[] = [
    async function deleteValue() {
      const id = some();
      expect(await db.delete(['value', id])).toBe(values.delete(id));
    },
    async function clear() {
      const id = some();
      const count = await db.clear({ gte: ['value', id], lt: ['value', id + 3] });
      expect(count).toBe([id, id + 1, id + 2].filter((each) => values.delete(each)).length);
    },
    async function deleteDocument() {
      const id = some();
      expect(await users.delete(id)).toBe(cities.delete(id));
    },
    async function deleteInTransaction() {
      const id = some();
      await db.transaction(async (tx) => Promise.all([tx.delete(['value', id]), users.in(tx).delete(id)]));
      values.delete(id);
      cities.delete(id);
    },
    async function cancel() {
      const id = some();
      expect(await jobs.cancel(jobIds[id]!)).toBe(waiting.delete(id));
    },
  ];
  const overwrites: Step[] = [
    async function put() {
      const id = random.pick([...values.keys()]);
      await db.put(['value', id], 'b');
      values.set(id, 'b');
    },
    async function update() {
      const id = random.pick([...values.keys()]);
      values.set(id, await db.update(['value', id], () => 'c'));
    },
    async function moveIndexEntry() {
      const [id, city] = [random.pick([...cities.keys()]), random.pick(CITIES)];
      await users.put({ id, city });
      cities.set(id, city);
    },
  ];
  const once: Step[] = [
    async function deleteOld() {
      await deleteNamespace('old');
    },
    async function deleteByAnotherRelease() {
      const other = await db.collection('users', { indexes: { city: (user: User) => user.city } });
      const id = some();
      expect(await other.delete(id as never)).toBe(cities.delete(id));
      await other.ready();
    },
    async function release() {
      await lock.release();
    },
    async function work() {
      const dead = [...waiting].filter((id) => id % 5 === 0);
      const attempts = [...waiting, ...dead].toSorted((one, other) => one - other);
      const seen: number[] = [];
      const { promise, resolve, reject } = Promise.withResolvers<void>();
      const failure = new Error('the job fails');
      const handle = (id: number): void => {
        if (seen.push(id) === attempts.length) resolve();
        if (id % 5 === 0) throw failure;
      };
      const onError = (error: unknown): void => void (error !== failure && reject(error));
      await using worker = jobs.work(handle, { concurrency: random.pick([1, 8]), onError });
      await promise;
      await worker.close();
      expect(seen.toSorted((one, other) => one - other)).toEqual(attempts);
      for (const id of dead) expect(await jobs.discard(jobIds[id]!)).toBe(true);
      waiting.clear();
    },
  ];
  const first = async function cancelDelayed(): Promise<void> {
    expect(await jobs.cancel('later')).toBe(true);
  };
  const steps = [...repeated, ...(limit.allowsOverwrites ? overwrites : [])].flatMap((step) => [
    step,
    step,
    step,
    step,
  ]);
  const check = async (): Promise<void> => {
    const stored = await db.entries({ prefix: ['value'] }).toArray();
    expect(stored).toEqual(Array.from(values, ([id, value]) => [['value', id], value]));
    for (const city of CITIES)
      expect(await users.by.city.keys({ eq: city }).toArray()).toEqual(
        ids.filter((id) => cities.get(id) === city),
      );
    expect(await jobs.counts()).toEqual({ waiting: 0, delayed: 0, running: 0, dead: 0 });
    expect(storage.listNamespaces()).not.toContain('old');
    expect(await users.clear()).toBe(cities.size);
  };
  return { steps: [first, ...random.shuffle([...steps, ...once])], check };
}

describe.for(Object.entries(LIMITS))('at the limit of %s', ([name, limit]) => {
  test.skipIf(limit.isSkipped).for(limit.locations)(
    '%s frees space, and then adds keys again',
    async (location) => {
      await forSeeds(`freeing ${name} ${location}`, 1, (seed) =>
        limit.run(async (path, reach) => {
          await using resources = new Resources();
          const site = await siteAt(location, path, name.startsWith('quota'), resources.use);
          const { db, owner } = site;
          const { steps, check } = await prepare(site, limit, new SeededRandom(seed));
          await reach(site);
          const add = (): Promise<unknown> => resultOf(db.put('new', new Uint8Array(4000)));
          expect(await add()).toBe(limit.code);
          for (const step of steps)
            await step().catch((cause: unknown) => {
              throw new Error(`${step.name} has failed`, { cause });
            });
          await check();
          await db.clear();
          if (name !== 'quota in PostgreSQL') await (owner.store as SharedStore).runCompactionNow();
          // A store probes a full device only now and then.
          if (name === 'disk') await until(async () => (await owner.stats()).isWritable);
          expect([await add(), await db.count()]).toEqual([undefined, 1]);
        }),
      );
    },
  );
});
