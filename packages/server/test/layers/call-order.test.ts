/** What the order of a handle's calls must not cost. `contract/` checks the order itself. */
import { setImmediate } from 'node:timers/promises';

import { open, type Database } from '@htkv/open';
import { errorCode } from '@htkv/store';
import { realTime } from '@htkv/store/internal';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { randomOf } from '@htkv/development/damage';
import { forSeeds } from '@htkv/development/trials';

import { handlesAt, LOCATIONS } from '../locations.ts';
import { served } from '../served.ts';

interface User {
  readonly id: string;
  readonly visits?: number;
}

function usersOf(db: Database, check: (user: User) => Promise<unknown>) {
  const validate = async (given: unknown): Promise<{ value: User }> => {
    await check(given as User);
    return { value: { ...(given as User), id: (given as User).id.toLowerCase() } };
  };
  const types = undefined as { input: User; output: User } | undefined;
  return db.collection('users', {
    schema: { '~standard': { version: 1, validate, types } },
    key: ({ id }) => id,
  });
}

describe.for(LOCATIONS)('in %s', (location) => {
  test('a schema can read the document that it is validating', async () => {
    const [db] = await handlesAt(location);
    const seen: unknown[] = [];
    const users = await usersOf(db, async ({ id }) => {
      await setImmediate();
      seen.push(await users.has(id));
    });
    const calls = [
      users.put({ id: 'ada' }),
      users.update('ada', (user) => ({ ...user, visits: 1 })),
      users.get('ada'),
    ];
    expect((await Promise.all(calls)).at(-1)).toEqual({ id: 'ada', visits: 1 });
    expect(seen.slice(0, 2)).toEqual([false, true]);
  });

  test('the calls of a schema follow the earlier calls of the program, and each other', async () => {
    const [db] = await handlesAt(location);
    const seen: Record<string, unknown> = {};
    const users = await usersOf(db, async ({ id, visits }) => {
      for (let turn = 0; turn < (visits ?? 0); turn += 1) await setImmediate();
      if (id === 'bob') seen[id] = await Promise.all([users.has('ada'), db.has('gone')]);
      if (id !== 'eve') return;
      const calls = [db.update('x', () => 1), db.get('x'), db.clear(), db.put('x', 2), db.get('x')];
      seen[id] = await Promise.all(calls);
    });
    await db.put('gone', 1);
    await Promise.all([users.put({ id: 'ada', visits: 5 }), db.delete('gone'), users.put({ id: 'bob' })]);
    await users.put({ id: 'eve' });
    expect(seen).toEqual({ bob: [true, false], eve: [1, 1, 1, undefined, 2] });
  });

  test('schemas that read the documents of each other wait for no later call', async () => {
    const [db] = await handlesAt(location);
    await forSeeds('schemas that read', 3, async (seed) => {
      const random = randomOf(seed);
      const anyId = (): string => random.pick(['a', 'b', 'c']);
      const users = await usersOf(db, async () => {
        if (random.below(2) === 0) await setImmediate();
        await users.getMany([anyId(), anyId()]);
      });
      await users.putMany(['a', 'b', 'c'].map((id) => ({ id, visits: 0 })));
      const expected: Record<string, number> = { a: 0, b: 0, c: 0 };
      const calls = Array.from({ length: 40 }, async () => {
        const [id, kind] = [anyId(), random.below(5)];
        if (kind === 0) return users.clear({ filter: () => false });
        const user = { id, visits: (expected[id]! += 1) };
        if (kind > 2) return users.update(id, ({ visits }) => ({ id, visits: visits! + 1 }));
        const written = kind === 1 ? users.put(user) : users.putMany([user]);
        // The schema then runs again, later than the call.
        user.visits = -1;
        return written;
      });
      await Promise.all(calls);
      expect((await users.values().toArray()).map(({ visits }) => visits)).toEqual(Object.values(expected));
    });
  });

  test('a clear follows a write whose key the schema has yet to return', async () => {
    const [db] = await handlesAt(location);
    const users = await usersOf(db, () => setImmediate());
    const calls = [users.put({ id: 'Ada' }), users.clear({ gte: 'a' }), users.put({ id: 'Bob' })];
    expect([await Promise.all(calls), await users.keys().toArray()]).toEqual([['ada', 1, 'bob'], ['bob']]);
  });

  test('a schema that changes the key delays no call for good', async () => {
    const [db] = await handlesAt(location);
    const users = await usersOf(db, () => setImmediate());
    await Promise.all([
      users.put({ id: 'Ada' }),
      users.putMany([{ id: 'ada' }, { id: 'Bob' }]),
      users.get('Ada'),
    ]);
    expect(await users.keys().toArray()).toEqual(['ada', 'bob']);
  });

  test('a schema that never ends fails its call once it has kept another waiting for long', async () => {
    const [db] = await handlesAt(location);
    const users = await usersOf(db, ({ visits }) =>
      visits === 1 ? new Promise(() => undefined) : Promise.resolve(),
    );
    await users.put({ id: 'ada' });
    for (const write of [
      () => users.put({ id: 'ada', visits: 1 }),
      () => users.update('ada', (user) => ({ ...user, visits: 1 })),
    ]) {
      const timer = Promise.withResolvers<() => void>();
      using _ = vi
        .spyOn(realTime, 'every')
        .mockImplementationOnce((_ms, task) => (timer.resolve(task), () => undefined));
      const stuck = write().catch(errorCode);
      const onTimer = await timer.promise;
      onTimer();
      expect(await Promise.race([stuck, users.get('bob')])).toBeUndefined();
      const reading = users.get('ada');
      onTimer();
      expect([await stuck, await reading]).toEqual(['DOCUMENTS_SCHEMA_TOO_SLOW', { id: 'ada' }]);
    }
  });

  test('a clear delays only the calls on its range, and a ttl counts from the end of that wait', async () => {
    const [db] = await handlesAt(location);
    await db.putMany(Array.from({ length: 3_000 }, (_, id) => [['old', id], id]));
    const ended: string[] = [];
    const calls = {
      clear: db.clear({ prefix: ['old'] }),
      inside: db.put(['old', 1], 1, { ttl: 1_000_000 }),
      outside: db.get(['new']),
    };
    const changes = db.watch({ key: ['old', 2_999] });
    await Promise.all(Object.entries(calls).map(([name, call]) => call.then(() => ended.push(name))));
    expect([ended[0], await db.count()]).toEqual(['outside', 1]);
    const { timestamp } = (await changes.next()).value!;
    // A client estimates the clock of its store.
    const toleranceMs = location === 'a server' || location === 'PostgreSQL' ? 10_000 : 0;
    expect((await db.getEntry(['old', 1]))!.expiresAt).toBeGreaterThanOrEqual(
      timestamp + 1_000_000 - toleranceMs,
    );
  });

  test('close() waits for the writes that are waiting for earlier calls', async () => {
    const [db] = await handlesAt(location);
    const calls = [
      db.clear(),
      db.put('key', 1),
      db.update('key', (old) => Number(old) + 1),
      db.delete('key'),
    ];
    await db.close();
    expect(await Promise.all(calls)).toEqual([0, undefined, 2, true]);
  });
});

test('the calls that wait for one key of a server share their requests', async () => {
  await using server = await served();
  const send = vi.fn(fetch);
  await using db = await open(server.url, { fetch: send });
  send.mockClear();
  const calls = Array.from({ length: 100 }, (_, at) => [
    db.put('key', at),
    db.update('key', (old) => Number(old) + 0.5),
    db.get('key'),
  ]);
  expect((await Promise.all(calls.flat())).filter((_, at) => at % 3 === 2)).toEqual(
    calls.map((_, at) => at + 0.5),
  );
  expect(send.mock.calls.length).toBeLessThanOrEqual(3);
});

test('the timeouts of the calls on one key do not add up', async () => {
  await using server = await served();
  const send = vi.fn(fetch);
  const db = await open(server.url, { fetch: send, timeoutMs: 1_000 });
  onTestFinished(() => db.close());
  send.mockImplementation(
    (_, init) =>
      new Promise((__, reject) =>
        init!.signal!.addEventListener('abort', () => reject(init!.signal!.reason as Error)),
      ),
  );
  const calls = Array.from({ length: 100 }, () => db.putMany([['key', 1]]).catch(errorCode));
  expect(await Promise.all(calls)).toEqual([
    'CLIENT_COMMIT_UNKNOWN',
    ...calls.slice(1).map(() => 'CLIENT_UNREACHABLE'),
  ]);
});
