/** The statements that the calls of `open` send, and the connections that a process uses. */
import { HAS_POSTGRES } from '@htkv/development/postgres-server';
import { open, type Database } from '@htkv/open';
import { describe, expect, onTestFinished, test } from 'vitest';

import { newPlace, Observer } from './observed.ts';

interface User {
  readonly id: number;
  readonly email: string;
  readonly city: string;
}

async function opened(url: string, observer: Observer): Promise<Database> {
  const db = await open(url, observer.options);
  onTestFinished(() => db.close());
  return db;
}

function times<Result>(count: number, call: (index: number) => Promise<Result>): Promise<Result[]> {
  return Promise.all(Array.from({ length: count }, (_, index) => call(index)));
}

describe.runIf(HAS_POSTGRES)('in PostgreSQL', () => {
  test('a get, a put, an addition and an index page take one round trip, and a transfer two', async () => {
    const observer = new Observer();
    const db = await opened((await newPlace()).url, observer);
    const users = await db.collection('users', {
      key: ({ id }: User) => id,
      indexes: { email: { of: ({ email }: User) => email, unique: true }, city: ({ city }: User) => city },
    });
    let id = 0;
    const calls = {
      put: () => db.put('key', 1),
      'put with a ttl': () => db.put('key', 1, { ttl: 60_000 }),
      get: () => db.get('key'),
      add: () => users.add({ id: (id += 1), email: `${id}@example.com`, city: 'Oslo' }),
      page: () => users.by.city.page({ eq: 'Oslo', limit: 20 }),
      'get by a unique term': () => users.by.email.get('1@example.com'),
      offset: () => db.keys({ offset: 1 }).toArray(),
      transfer: () =>
        db.transaction(async (tx) => {
          const [from = 0, to = 0] = await tx.getMany<number>(['from', 'to']);
          await Promise.all([tx.put('from', from - 1), tx.put('to', to + 1)]);
        }),
      'a transaction that reads': () => db.transaction((tx) => tx.getMany(['from', 'to'])),
      '200 puts': () => times(200, (index) => db.put(index, index)),
      '200 gets': () => times(200, (index) => db.get(index)),
    };
    const sent: Record<string, string[]> = {};
    for (const [name, call] of Object.entries(calls)) {
      await call();
      sent[name] = await observer.during(call);
    }
    expect(sent).toMatchObject({
      put: ['commit'],
      'put with a ttl': ['commit'],
      get: ['get'],
      add: ['commit'],
      page: ['links'],
      'get by a unique term': ['links'],
      transfer: ['get', 'commit'],
      'a transaction that reads': ['get', 'check'],
      '200 puts': ['commit'],
      '200 gets': ['get'],
    });
    expect(sent['offset']).toEqual(['state', 'past_keys', 'past_keys']);
  });

  test('many handles, watches and workers share five connections and one feed query', async () => {
    const [observer, { url }] = [new Observer(), await newPlace()];
    const handles = await times(20, () => opened(url, observer));
    await using writer = await open(url);
    await times(20, async (index) => {
      const db = handles[index]!;
      const job = Promise.withResolvers<unknown>();
      db.queue(`queue ${index}`).work(job.resolve);
      const watch = db.watch({ key: index });
      await db.count();
      await Promise.all([writer.put(index, 'new'), writer.queue(`queue ${index}`).add(index)]);
      expect([(await watch.next()).value, await job.promise]).toMatchObject([{ value: 'new' }, index]);
    });
    expect(observer.connections).toBeLessThanOrEqual(5);
    expect(observer.concurrentMax.get('changes')).toBe(1);
    expect(observer.sent.filter((routine) => routine === 'listen')).toHaveLength(1);
  });

  test('the stores of one database share connections, and closing one leaves the others open', async () => {
    const observer = new Observer();
    const handles: Database[] = [];
    for (let count = 0; count < 3; count += 1) handles.push(await opened((await newPlace()).url, observer));
    const before = observer.connections;
    await handles[0]!.close();
    await handles[1]!.put('key', 1);
    expect([await handles[1]!.get('key'), await handles[2]!.get('key')]).toEqual([1, undefined]);
    expect(observer.connections).toBeLessThanOrEqual(before + 1);
    await expect(handles[0]!.get('key')).rejects.toMatchObject({ code: 'CLIENT_CLOSED' });
  });

  test('a commit does not wait behind reads that occupy the pool', async () => {
    const observer = new Observer();
    const db = await opened((await newPlace()).url, observer);
    const written = Promise.withResolvers<void>();
    observer.before = (routine) => routine === 'count' && written.promise;
    const counts = times(10, async () => db.store.count());
    await db.put('key', 1);
    written.resolve();
    expect(await counts).toEqual(Array(10).fill(1));
  });
});
