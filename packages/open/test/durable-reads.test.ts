/** No call of a handle tells of a durable write before that is on disk, and no other call waits for it. */
import { isDeepStrictEqual } from 'node:util';

import { randomOf } from '@htkv/development/damage';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { forSeeds } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { open, type Database, type OpenOptions } from '@htkv/open';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

/** No periodic sync makes a write durable by chance. */
const CONFIG = { fsyncIntervalMs: 60_000, memoryBudget: 2 ** 22, ballastBytes: 0 } as const;
const WEAK = { durability: 'memory' } as const;
/** Handles with different options do not share a connection. */
const ROLES = {
  'the owner': [CONFIG, CONFIG],
  'an owner without direct paths': [{ ...CONFIG, callTimeoutMs: 3_600_000 }],
  'a guest': [CONFIG, { ...CONFIG, timeoutMs: 60_000 }],
} satisfies Record<string, OpenOptions[]>;

interface User {
  readonly id: string;
  readonly email: string;
  readonly tags: string[];
}

const userOf = (id: string, email = id): User => ({ id, email, tags: [id, 'all'] });

function usersOf(db: Database) {
  return db.collection('users', {
    key: (user: User) => user.id,
    indexes: {
      email: { of: (user) => user.email, unique: true },
      name: (user) => user.id,
      tag: { each: (user) => user.tags },
    },
  });
}

async function sceneOf(role: keyof typeof ROLES) {
  const opening = vi.spyOn(SingleNodeEngine, 'open');
  onTestFinished(() => opening.mockRestore());
  const directory = freshDirectory();
  const [first, second = first] = ROLES[role];
  const [writer, db] = [await open(directory, first), await open(directory, second)];
  onTestFinished(async () => void (await Promise.all([db.close(), writer.close()])));
  const engine = await (opening.mock.results[0]!.value as Promise<SingleNodeEngine>);
  const [written, users] = [await usersOf(writer), await usersOf(db)];
  await users.ready();
  const replace = (from: string, to: string): Promise<unknown> =>
    writer.transaction(async (tx) => {
      await Promise.all([tx.delete(from), tx.put(to, 1)]);
      await Promise.all([written.in(tx).delete(from), written.in(tx).put(userOf(to))]);
    });
  /** Returns when `old` is replaced by `new` in the engine, which is long before the next turn of the event loop. */
  const beginWrite = async (): Promise<{ readonly isDurable: () => boolean; done: Promise<unknown> }> => {
    await replace('new', 'old');
    const before = engine.latestSequence();
    const done = replace('old', 'new');
    while (engine.latestSequence() === before) await Promise.resolve();
    const sequence = engine.latestSequence();
    const isDurable = (): boolean => engine.commitLog.durableSequence >= sequence;
    expect(isDurable()).toBe(false);
    return { isDurable, done };
  };
  return { db, users, engine, beginWrite };
}

async function firstOf<Item>(items: AsyncIterable<Item>): Promise<Item | undefined> {
  for await (const item of items) return item;
  return undefined;
}

function raise(value: unknown): never {
  throw Object.assign(new Error('refused'), { code: value });
}

describe.for(Object.keys(ROLES) as (keyof typeof ROLES)[])('in %s', (role) => {
  test('every result that shows a pending write waits for the disk', async () => {
    const { db, users, beginWrite } = await sceneOf(role);
    const user = userOf('new');
    const calls: [call: () => unknown, expected: unknown][] = [
      [() => db.get('new'), 1],
      [() => db.get('old'), undefined],
      [() => db.has('old'), false],
      [async () => (await db.getEntry('new'))?.value, 1],
      [() => db.getMany(['other', 'new']), [undefined, 1]],
      [() => db.keys().toArray(), ['new']],
      [async () => (await db.entries({ limit: 5 }).toArray()).length, 1],
      [() => firstOf(db.entries()), ['new', 1]],
      [() => db.count({ gte: 'old' }), 0],
      [() => users.count({ filter: ({ id }) => id === 'new' }), 1],
      [async () => (await users.page({ limit: 5 })).items, [user]],
      [async () => (await db.store.keys().toArray()).length > 0, true],
      [() => users.by.email.get('new'), user],
      [() => users.by.email.get('old'), undefined],
      [() => users.by.name.get('new'), user],
      [() => users.by.name.values().toArray(), [user]],
      [async () => (await users.by.name.page({ limit: 5 })).items, [user]],
      [() => firstOf(users.by.name.values()), user],
      [() => users.by.name.count({ eq: 'old' }), 0],
      [() => users.by.tag.count({ gte: 'new', lte: 'new', distinct: true }), 1],
      [() => db.transaction((tx) => tx.get('new')), 1],
      [() => db.transaction((tx) => tx.keys().toArray()), ['new']],
      [() => db.transaction(async (tx) => raise(await tx.get('new'))), 1],
      [() => db.update('new', raise), 1],
      [() => users.update('old', (same) => same), 'ENGINE_KEY_ABSENT'],
      [() => users.add(user), 'DOCUMENTS_EXISTS'],
      [() => users.add(user, WEAK), 'DOCUMENTS_EXISTS'],
      [() => users.add(userOf('rival', 'new')), 'DOCUMENTS_NOT_UNIQUE'],
      [() => users.put(userOf('rival', 'new'), WEAK), 'DOCUMENTS_NOT_UNIQUE'],
      [() => db.delete('old'), false],
    ];
    for (const [call, expected] of calls) {
      const { isDurable, done } = await beginWrite();
      const result = await Promise.resolve(call()).catch(({ code }: { code: unknown }) => code);
      expect([String(call), result, isDurable()]).toEqual([String(call), expected, true]);
      await done;
    }
  });

  test('a refused write of a raw key waits, whatever its own durability', async () => {
    const { db, engine } = await sceneOf(role);
    const done = engine.put('raw', '');
    expect(await db.store.put('raw', '', { ifAbsent: true, ...WEAK })).toBe('conflict');
    expect(engine.commitLog.durableSequence).toBe(engine.latestSequence());
    await done;
  });
});

test.for(['the owner', 'an owner without direct paths'] as const)(
  'in %s, other keys and the reads of writers do not wait',
  async (role) => {
    const { db, users, beginWrite } = await sceneOf(role);
    await db.put('other', 2);
    await (
      await beginWrite()
    ).done;
    // The first lookups compare their types with a range.
    await Promise.all([users.get('absent'), users.by.email.get('absent')]);
    const { isDurable, done } = await beginWrite();
    const found = [await db.get('other'), await db.has('absent'), await users.by.email.get('absent')];
    expect([found, isDurable()]).toEqual([[2, false, undefined], false]);
    const seen: boolean[] = [];
    const note = (value: unknown): unknown => (seen.push(isDurable()), value);
    const writes = [
      db.update('new', note),
      db.transaction(async (tx) => tx.put('copy', note(await users.in(tx).get('new')))),
    ];
    await Promise.all([done, ...writes]);
    expect(seen).toEqual([false, false]);
  },
);

test('a short query waits if a pending write changes its result, and not for one of another collection', async () => {
  const { db, users, engine } = await sceneOf('the owner');
  await forSeeds('pending ranges', 40, async (seed) => {
    const random = randomOf(seed);
    const anyId = (): string => String(random.below(10));
    for (let round = 0; round < 10; round += 1) {
      const range = {
        gte: anyId(),
        lte: anyId(),
        reverse: random.below(2) === 0,
        limit: 1 + random.below(5),
      };
      const query = random.pick<() => Promise<unknown>>([
        () => users.page(range),
        () => users.count({ gte: range.gte }),
        () => users.keys(range).toArray(),
        () => users.by.name.page(range),
        () => users.by.email.values(range).toArray(),
      ]);
      const [before, id, kind] = [await query(), anyId(), random.below(3)];
      const fillerBytes = random.pick([0, 20_000, 100_000]);
      const writes: Promise<unknown>[] = [db.put('filler', 'x'.repeat(fillerBytes))];
      if (kind === 1) writes.push(users.delete(id));
      if (kind === 2) writes.push(users.put({ ...userOf(id), tags: [String(random.below(100))] }));
      const sequence = engine.latestSequence();
      const result = await query();
      const isDurable = engine.commitLog.durableSequence >= sequence;
      if (!isDeepStrictEqual(result, before)) expect(isDurable, String(query)).toBe(true);
      if (kind === 0 && fillerBytes === 0) expect(isDurable, String(query)).toBe(false);
      await Promise.all(writes);
    }
  });
});

test('a write that no caller wants on disk delays no read', async () => {
  const { db, engine } = await sceneOf('the owner');
  await db.put('a', 1, WEAK);
  const found = [await db.get('a'), await db.count(), await db.transaction((tx) => tx.get('a'))];
  expect(found).toEqual([1, 1, 1]);
  expect(engine.commitLog.durableSequence).toBeLessThan(engine.latestSequence());
});

test('the checks of types neither wait nor miss a mistake', async () => {
  const { db, users, beginWrite } = await sceneOf('the owner');
  const { isDurable, done } = await beginWrite();
  await db.transaction(async (tx) => {
    const joined = users.in(tx);
    const found = [await joined.get('absent'), await joined.by.name.count({ gte: 'a' })];
    expect([found, isDurable()]).toEqual([[undefined, 1], false]);
    await tx.put('a', 1);
  });
  await done;
  const next = await beginWrite();
  const mistakes = [users.get(1 as never), users.by.name.count({ gte: 1 as never })];
  await Promise.all(mistakes.map((mistake) => expect(mistake).rejects.toThrow(TypeError)));
  await next.done;
});
