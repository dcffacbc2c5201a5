/** What writes of documents cost outside the owner, in requests and bytes, and that saving those changes no result. */
import type { Database } from '@htkv/open';
import { backendOf } from '@htkv/store/internal';
import { describe, expect, test } from 'vitest';

import { handlesAt } from '../locations.ts';

interface User {
  readonly id: number;
  readonly email: string;
  readonly bio?: string;
}

const key = (user: User): number => user.id;
const email = (user: User): string => user.email;
const UNIQUE = { key, indexes: { email: { of: email, unique: true } } } as const;
const KINDS = { 'no index': { key }, 'an index': { key, indexes: { email } }, 'a unique index': UNIQUE };

function usersOf(count: number, domain = 'a'): User[] {
  return Array.from({ length: count }, (_, id) => ({ id, email: `${id}@${domain}` }));
}

class Traffic {
  requests = 0;
  bytes = 0;
  /** Replaces the response to the next commit. */
  onCommit: ((send: () => Promise<Response>) => Promise<Response>) | undefined;

  readonly fetch: typeof fetch = async (url, init) => {
    const send = (): Promise<Response> => fetch(url, init);
    const replace = (url as string).includes('/batch') ? this.onCommit : undefined;
    if (replace !== undefined) this.onCommit = undefined;
    this.requests += 1;
    const response = await (replace?.(send) ?? send());
    const { byteLength } = await response.clone().arrayBuffer();
    this.bytes += byteLength;
    return response;
  };

  async of(call: () => Promise<unknown>): Promise<number> {
    this.requests = this.bytes = 0;
    await call();
    return this.requests;
  }
}

async function counted(): Promise<[db: Database, traffic: Traffic, other: Database]> {
  const traffic = new Traffic();
  const [db, other] = await handlesAt('a server', { fetch: traffic.fetch });
  return [db, traffic, other];
}

/** Counts the requests in which the attempts of a guest read. */
async function countedGuest(): Promise<[db: Database, traffic: Traffic]> {
  const [[db], traffic] = [await handlesAt('a guest'), new Traffic()];
  const backend = backendOf(db.store);
  const hold = backend.snapshot.bind(backend);
  backend.snapshot = () => {
    const source = hold()!;
    const read = source.read.bind(source);
    source.read = (request) => ((traffic.requests += 1), read(request));
    return source;
  };
  return [db, traffic];
}

describe.for(Object.entries(KINDS))('with %s', ([, options]) => {
  test.for(['on a server', 'in a guest'])(
    '%s, concurrent writes take at most three requests',
    async (location) => {
      const [db, traffic] = await (location === 'in a guest' ? countedGuest() : counted());
      // A guest's commit is not counted.
      const commits = Number(location === 'in a guest');
      const users = await db.collection<User, number>('users', options);
      type Joined = ReturnType<typeof users.in>;
      const calls: Record<string, (tx: Joined, user: User) => Promise<unknown>> = {
        add: (tx, user) => tx.add(user),
        put: (tx, user) => tx.put(user),
        'put of other terms': (tx, user) => tx.put({ ...user, email: `${user.id}@b` }),
        putMany: (tx, user) => tx.putMany([user]),
        update: (tx, { id }) => tx.update(id, (old) => ({ ...old, bio: '' })),
        'update of terms': (tx, { id }) => tx.update(id, (old) => ({ ...old, email: `${id}@c` })),
        'update of expiry': (tx, { id }) => tx.update(id, (old) => old, { ttl: 3_600_000 }),
        delete: (tx, { id }) => tx.delete(id),
      };
      for (const [name, call] of Object.entries(calls)) {
        const body = (tx: Joined): Promise<unknown> =>
          Promise.all(usersOf(200).map((user) => call(tx, user)));
        expect(await traffic.of(() => users.transaction(body)), name).toBeLessThanOrEqual(3 - commits);
      }
      expect(await traffic.of(() => users.transaction((tx) => tx.putMany(usersOf(200))))).toBeLessThanOrEqual(
        2 - commits,
      );
      expect(await traffic.of(() => users.transaction((tx) => tx.clear()))).toBeLessThanOrEqual(4 - commits);
      expect([await users.count(), await users.verify()]).toEqual([0, []]);
    },
  );

  test('add takes one request, also the first and a duplicate', async () => {
    const [db, traffic] = await counted();
    const [first, second] = usersOf(2);
    const created = await db.collection<User, number>('users', options);
    expect(await traffic.of(() => created.add(first!))).toBe(1);
    const users = await db.collection<User, number>('users', options);
    expect(await traffic.of(() => users.add(second!))).toBe(1);
    const duplicate = (): Promise<void> =>
      expect(users.add({ ...first!, bio: '' })).rejects.toMatchObject({ code: 'DOCUMENTS_EXISTS', key: 0 });
    expect(await traffic.of(duplicate)).toBe(1);
    expect([await users.values().toArray(), await users.verify()]).toEqual([[first, second], []]);
  });
});

test('concurrent updates and deletes of plain values take two requests', async () => {
  const [db, traffic] = await counted();
  const ids = usersOf(200).map(key);
  await db.putMany(ids.map((id) => [id, id]));
  const write = (): Promise<unknown> =>
    db.transaction((tx) => Promise.all(ids.map((id) => (id % 2 ? tx.update(id, () => 0) : tx.delete(id)))));
  expect(await traffic.of(write)).toBe(2);
});

test('count and clear fetch no document that they do not need', async () => {
  const [db, traffic] = await counted();
  const large = usersOf(20).map((user) => ({ ...user, bio: 'x'.repeat(50_000) }));
  const [plain, indexed] = [
    await db.collection('plain', { key }),
    await db.collection('indexed', KINDS['an index']),
  ];
  await indexed.putMany(large);
  const calls: Record<string, () => Promise<unknown>> = {
    clear: () => plain.clear(),
    'clear of a range': () => plain.clear({ gte: 3 }),
    'clear of plain values': () => db.clear(),
    'clear in a transaction': () => plain.transaction((tx) => tx.clear()),
    'count of an index': () => indexed.by.email.count(),
    'count of an index in a transaction': () => indexed.transaction((tx) => tx.by.email.count()),
  };
  for (const [name, call] of Object.entries(calls)) {
    await Promise.all([plain.putMany(large), db.putMany(large.map((user) => [user.id, user]))]);
    await traffic.of(call);
    expect.soft(traffic.bytes, name).toBeLessThan(50_000);
  }
});

describe('a transaction that is too large for a server', () => {
  const TOO_LARGE = {
    code: 'SERVER_REQUEST_INVALID',
    message: expect.stringContaining('too large') as string,
  };
  const pairs = (count: number): [number, number][] => Array.from({ length: count }, (_, at) => [at, at]);

  test('fails at the write that exceeds the limit, even if it catches the error', async () => {
    const [db, traffic] = await counted();
    let written = (traffic.requests = 0);
    const done = db.transaction(async (tx) => {
      try {
        for (; written < 20_000; written += 1) await tx.put(written, 0);
      } catch {
        await expect(tx.get(0)).rejects.toMatchObject(TOO_LARGE);
      }
    });
    await expect(done).rejects.toMatchObject(TOO_LARGE);
    const caught = db.transaction((tx) => tx.putMany(pairs(10_001)).catch(() => undefined));
    await expect(caught).rejects.toMatchObject(TOO_LARGE);
    expect([written, traffic.requests, await db.count()]).toEqual([10_000, 0, 0]);
  });

  test('fails before putMany reads, and counts each key once', async () => {
    const [db, traffic] = await counted();
    const users = await db.collection('users', { key });
    const load = (): Promise<void> =>
      expect(users.transaction((tx) => tx.putMany(usersOf(10_001)))).rejects.toMatchObject(TOO_LARGE);
    expect(await traffic.of(load)).toBeLessThanOrEqual(1);
    await db.transaction(async (tx) => {
      await tx.putMany([...pairs(10_000), ...pairs(5)]);
      await tx.put(0, 'again');
    });
    expect(await db.count()).toBe(10_000);
  });

  test('fails in a clear by its index entries, having deleted nothing', async () => {
    const [db, traffic] = await counted();
    const users = await db.collection('users', {
      key,
      indexes: { nine: { each: () => [1, 2, 3, 4, 5, 6, 7, 8, 9] } },
    });
    await users.putMany(usersOf(1000));
    await users.add({ id: -1, email: '' });
    const clear = (): Promise<void> =>
      expect(users.transaction((tx) => tx.clear())).rejects.toMatchObject(TOO_LARGE);
    expect(await traffic.of(clear)).toBeLessThan(10);
    expect(await users.count()).toBe(1001);
  });

  test('commits in a guest', async () => {
    const [db] = await handlesAt('a guest');
    await db.transaction((tx) => tx.putMany(pairs(10_001)));
    expect(await db.count()).toBe(10_001);
  });
});

describe('an add that has guessed wrongly', () => {
  test('finds an index that another program has added, and a term that it has taken', async () => {
    const [db, , other] = await counted();
    const standby = { key, indexes: { email: { of: email, unique: true, standby: true } } } as const;
    const [users, unaware] = [await db.collection('users', standby), await db.collection('users', { key })];
    await users.add({ id: 0, email: 'a' });
    const others = await other.collection('users', UNIQUE);
    await users.add({ id: 1, email: 'b' });
    await others.add({ id: 2, email: 'c' });
    await expect(users.add({ id: 3, email: 'c' })).rejects.toMatchObject({
      code: 'DOCUMENTS_NOT_UNIQUE',
      key: 2,
    });
    await expect(unaware.add({ id: 4, email: 'd' })).rejects.toMatchObject({
      code: 'DOCUMENTS_INDEX_UNKNOWN',
    });
    expect([await others.by.email.keys().toArray(), await others.verify()]).toEqual([[0, 1, 2], []]);
  });

  test('indexes the document as it is stored, although the function has changed its copy', async () => {
    const [db, , other] = await counted();
    const options = { indexes: { last: (list: string[]) => list.pop() } };
    const lists = await db.collection('lists', options);
    await other.store.clear();
    await lists.add(['a', 'b']);
    expect(await lists.by.last.terms().toArray()).toEqual(['b']);
  });

  test('does not hide the stored document from a loop', async () => {
    const [db] = await counted();
    const users = await db.collection('users', KINDS['an index']);
    await users.putMany(usersOf(3));
    const seen: number[] = [];
    for await (const id of users.by.email.keys()) {
      seen.push(id);
      await expect(users.add({ id: 2, email: 'z' })).rejects.toMatchObject({ code: 'DOCUMENTS_EXISTS' });
    }
    expect(seen).toEqual([0, 1, 2]);
  });

  test('reports a duplicate to a full store, and repeats no commit that may have been applied', async () => {
    const [db, traffic] = await counted();
    const users = await db.collection('users', UNIQUE);
    const failure = (code: string, status: number): Response =>
      Response.json({ error: 'refused', code }, { status });
    await users.add({ id: 0, email: 'a' });
    traffic.onCommit = async () => failure('STORAGE_NO_SPACE', 507);
    await expect(users.add({ id: 1, email: 'a' })).rejects.toMatchObject({ code: 'DOCUMENTS_NOT_UNIQUE' });
    traffic.onCommit = (send) => send().then(() => failure('ENGINE_COMMIT_UNKNOWN', 500));
    const outcome = await users.add({ id: 2, email: 'b' }).catch((error: { code: string }) => error.code);
    expect(outcome).not.toBe('DOCUMENTS_EXISTS');
    expect(await users.keys().toArray()).toEqual([0, 2]);
  });
});
