/** Proves what indexes find and refuse on an engine. `server/test/layers` has the model, on every kind of store. */
import { indexed, structured, type IndexedDocuments } from '@htkv/documents';
import {
  encoded,
  prefixed,
  tuple,
  type EncodedStore,
  type EngineView,
  type SingleNodeEngine,
} from '@htkv/engine';
import { backendOf, holdState } from '@htkv/store/internal';
import { expect, expectTypeOf, test, vi } from 'vitest';

import { codeOf, trialEngine, warningsOfTest } from './trial-engine.ts';

interface User {
  readonly email: string;
  readonly day?: number;
  readonly tags?: readonly string[];
}

const EMAIL = { of: ({ email }: User) => [email], unique: true };
const DAY = { of: ({ day, email }: User) => (day === undefined ? undefined : [day, email]) };
const TAG = { each: ({ tags = [] }: User) => tags.map((tag) => [tag]) };

const usersIn = (engine: SingleNodeEngine) =>
  encoded(prefixed(engine, 'user/'), { key: tuple<[id: number]>(), value: structured<User>() });

async function filled(engine: SingleNodeEngine, count: number): Promise<void> {
  await usersIn(engine).putMany(
    Array.from({ length: count }, (_, id) => [[id], { email: `${id}@`, day: id % 10 }]),
  );
}

test('bounds select by terms, and documents with the same terms are in key order', async () => {
  const people = await indexed(usersIn(trialEngine()), { email: EMAIL, day: DAY, tag: TAG });
  await people.putMany([
    [[1], { email: 'ada', day: 2, tags: ['x', 'y', 'x'] }],
    [[2], { email: 'adam', day: 1, tags: ['x'] }],
    [[3], { email: 'bob', day: 2 }],
    [[4], { email: 'eve' }],
  ]);
  const ids = async (index: keyof typeof people.by, range?: Parameters<typeof people.by.day.keys>[0]) =>
    (await people.by[index].keys(range).toArray()).flat();
  expect(await Promise.all([ids('day'), ids('day', { reverse: true, limit: 2 }), ids('tag')])).toEqual([
    [2, 1, 3],
    [3, 1],
    [1, 2, 1],
  ]);
  expect(
    await Promise.all([ids('day', { lte: [2] }), ids('day', { through: [2] }), ids('day', { prefix: [2] })]),
  ).toEqual([[2], [2, 1, 3], [1, 3]]);
  expect(
    await Promise.all([ids('tag', { gt: ['x'] }), ids('tag', { lte: ['x'] }), ids('tag', { lt: ['y'] })]),
  ).toEqual([[1], [1, 2], [1, 2]]);
  expect(
    await Promise.all([ids('email', { prefix: ['ada'] }), ids('email', { startsWith: ['ada'] })]),
  ).toEqual([[1], [1, 2]]);
  expect([
    await people.by.email.get(['bob']),
    await people.by.day.get([2]),
    await people.by.tag.count(),
  ]).toEqual([{ email: 'bob', day: 2 }, undefined, 3]);
  expect(people.count()).toBe(4);
});

test('unique terms are refused with the index and the key, may be swapped in one commit, and end with their document', async () => {
  const clock = { now: 1_000_000 };
  const engine = trialEngine(clock);
  const people = await indexed(usersIn(engine), { email: EMAIL });
  await people.putMany([
    [[1], { email: 'a' }],
    [[2], { email: 'b' }],
  ]);
  await expect(people.put([3], { email: 'a' })).rejects.toMatchObject({
    code: 'DOCUMENTS_NOT_UNIQUE',
    index: 'email',
    key: tuple().encode([1]),
  });
  expect(
    await codeOf(
      people.putMany([
        [[3], { email: 'c' }],
        [[4], { email: 'c' }],
      ]),
    ),
  ).toBe('DOCUMENTS_NOT_UNIQUE');
  expect(await people.put([2], { email: 'a' }, { ifAbsent: true })).toBe('conflict');
  await people.putMany(
    [
      [[1], { email: 'b' }],
      [[2], { email: 'a' }],
    ],
    { ttl: 10 },
  );
  expect(await people.by.email.keys().toArray()).toEqual([[2], [1]]);
  await people.transaction((tx) => tx.put([2], { email: 'a' }, { ttl: 20 }));
  clock.now += 10;
  expect([await people.by.email.keys().toArray(), engine.size]).toEqual([[[2]], 3]);
  clock.now += 10;
  expect(engine.size).toBe(1);
});

test('a transaction spans stores, sees its own writes in the indexes, and writes nothing if it throws', async () => {
  const engine = trialEngine();
  const people = await indexed(usersIn(engine), { email: EMAIL });
  const jobs = encoded(prefixed(engine, 'job/'), { key: 'text', value: 'text' });
  const signUp = (id: number) =>
    engine.transaction(async (tx) => {
      jobs.in(tx).put(`welcome ${id}`, '');
      await people.in(tx).put([id], { email: 'a' });
      return people.in(tx).by.email.keys().toArray();
    });
  expect([await signUp(1), await codeOf(signUp(2)), jobs.count()]).toEqual([
    [[1]],
    'DOCUMENTS_NOT_UNIQUE',
    1,
  ]);
  await expect(trialEngine().transaction((tx) => people.in(tx))).rejects.toThrow('a different store');
});

test('a later index is built beside writes, continues in the next program, and its queries wait', async () => {
  const engine = trialEngine();
  await filled(engine, 1_000);
  const warnings = warningsOfTest();
  let calls = 0;
  const failing = {
    of: (user: User) => ((calls += 1) > 500 ? (undefined as never as number[]).slice() : DAY.of(user)),
  };
  await expect((await indexed(usersIn(engine), { day: failing })).ready()).rejects.toMatchObject({
    code: 'DOCUMENTS_BUILD_FAILED',
    index: 'day',
    cause: expect.any(TypeError),
  });
  expect(warnings).toEqual(['DOCUMENTS_BUILD_FAILED']);
  const of = vi.fn<typeof DAY.of>(DAY.of);
  const people = await indexed(usersIn(engine), { day: { of } });
  expect(await codeOf(engine.transaction((tx) => people.in(tx).by.day.count()))).toBe(
    'DOCUMENTS_INDEX_INCOMPLETE',
  );
  await Promise.all([people.delete([0]), people.delete([990]), people.put([991], { email: '', day: 0 })]);
  const inTransaction = people.transaction((tx) => tx.by.day.count({ prefix: [0] }));
  await people.ready();
  expect(of.mock.calls.length).toBeLessThan(900);
  expect([await people.by.day.count({ prefix: [0] }), await inTransaction]).toEqual([99, 99]);
  expect(engine.count({ prefix: 'user#/' })).toBe(998 + 1);
});

test('a unique index over duplicates fails its queries until they are gone', async () => {
  const engine = trialEngine();
  warningsOfTest();
  await filled(engine, 300);
  await usersIn(engine).put([299], { email: '5@' });
  const people = await indexed(usersIn(engine), { email: EMAIL });
  expect(await codeOf(people.by.email.count())).toBe('DOCUMENTS_NOT_UNIQUE');
  await people.delete([299]);
  expect([await people.by.email.count(), await people.by.email.get(['5@'])]).toMatchObject([299, { day: 5 }]);
});

test('a program that cannot keep an index reads, but does not write, until the index is dropped', async () => {
  const engine = trialEngine();
  await filled(engine, 10);
  const old = await indexed(usersIn(engine), { day: DAY });
  const later = await indexed(usersIn(engine), { day: { of: ({ email }) => [email], version: 1 } });
  await indexed(usersIn(engine), { day: DAY });
  expect(await later.by.day.get(['3@'])).toMatchObject({ day: 3 });
  expect([await codeOf(old.put([1], { email: '' })), await codeOf(old.by.day.count()), old.count()]).toEqual([
    'DOCUMENTS_INDEX_UNKNOWN',
    'DOCUMENTS_INDEX_UNKNOWN',
    10,
  ]);
  expect([await old.dropIndex('day'), await old.dropIndex('day'), await old.put([1], { email: '' })]).toEqual(
    [true, false, 'applied'],
  );
  expect(engine.count({ prefix: 'user#/' })).toBe(1);
});

test('entries that a plain write has left are not found, and block no other document', async () => {
  const engine = trialEngine();
  const people = await indexed(usersIn(engine), { email: EMAIL });
  await people.put([1], { email: 'a' });
  await usersIn(engine).put([1], { email: 'other' });
  await people.put([2], { email: 'a' });
  await people.put([1], { email: 'b' });
  await usersIn(engine).delete([1]);
  expect(await people.by.email.keys().toArray()).toEqual([[2]]);
});

test('pages continue among equal terms, in both directions, and with each document once', async () => {
  const people = await indexed(usersIn(trialEngine()), { tag: TAG });
  const ids = Array.from({ length: 30 }, (_, id) => id);
  await people.putMany(ids.map((id) => [[id], { email: '', tags: [`${id % 3}`, `${id % 2}`, 'z'] }]));
  for (const reverse of [false, true]) {
    for (const distinct of [false, true]) {
      const range = { lt: ['z'], reverse, distinct };
      const pages = [await people.by.tag.page({ ...range, limit: 5 })];
      for (let cursor; (cursor = pages.at(-1)!.cursor) !== undefined;)
        pages.push(await people.by.tag.page({ ...range, limit: 5, cursor }));
      const keys = pages.flatMap((page) => page.keys);
      expect(keys).toEqual(await people.by.tag.keys(range).toArray());
      expect([keys.length, pages.length, new Set(keys.flat()).size]).toEqual(
        distinct ? [30, 6, 30] : [50, 10, 30],
      );
      expect(await people.by.tag.count(range)).toBe(keys.length);
    }
  }
});

test('a transaction updates a document, its entries, and keeps its expiry time', async () => {
  const people = await indexed(usersIn(trialEngine()), { email: EMAIL });
  await people.put([1], { email: 'a' }, { expiresAt: 4e12 });
  const longer = ({ email }: User): User => ({ email: `${email}a` });
  const results = await people.transaction((tx) =>
    Promise.all([tx.update([1], longer), tx.update([1], longer)]),
  );
  expect([results, await people.by.email.get(['aaa']), people.getEntry([1])?.expiresAt]).toEqual([
    [{ email: 'aa' }, { email: 'aaa' }],
    { email: 'aaa' },
    4e12,
  ]);
  expect(await codeOf(people.transaction((tx) => tx.update([2], longer)))).toBe('ENGINE_KEY_ABSENT');
  expect(await people.verify()).toEqual([]);
});

test('the result has a short type, the long one of earlier releases, and is an encoded store', async () => {
  const people = await indexed(usersIn(trialEngine()), { email: EMAIL });
  type Key = readonly [id: number];
  expectTypeOf(people).toExtend<IndexedDocuments<Key, User, 'email'>>();
  expectTypeOf(people).toExtend<EncodedStore<EngineView, Key, [id: number], User, User>>();
  await people.put([1], { email: 'a' });
  const error: unknown = await people.put([2], { email: 'a' }).catch((thrown: unknown) => thrown);
  expect([people.keyOf(error)?.[0], people.keyOf(new Error('other'))]).toEqual([1, undefined]);
});

test('a query reads what it returns', async () => {
  const engine = trialEngine();
  await filled(engine, 2_000);
  const people = await indexed(usersIn(engine), { day: DAY });
  await people.ready();
  const state = holdState(engine)!;
  vi.spyOn(backendOf(engine), 'holdState').mockReturnValueOnce(state);
  const reads = vi.spyOn(state, 'getMany');
  expect(await people.by.day.values({ gte: [5], limit: 3 }).toArray()).toHaveLength(3);
  expect(reads.mock.calls.map(([keys]) => [...keys].length)).toEqual([1 + 3]);
});

test('bad input changes nothing', async () => {
  const engine = trialEngine();
  const users = usersIn(engine);
  for (const indexes of [
    null,
    [],
    { a: {} },
    { a: { of: DAY.of, each: TAG.each } },
    { a: { ...DAY, uniq: true } },
    { a: { ...DAY, version: 'a' } },
  ])
    expect(await codeOf(indexed(users, indexes as never))).toBe('VALIDATION_TYPE');
  await expect(indexed(encoded(engine, {}), {})).rejects.toThrow('prefixed view');
  const people = await indexed(users, {
    a: { of: ({ email }) => (email === 'text' ? email : [{}]) as never },
  });
  for (const email of ['text', 'object'])
    expect(await codeOf(people.put([1], { email }))).toBe('VALIDATION_TYPE');
  expect(() => people.by.a.keys({ from: [1] } as never)).toThrow('from');
  expect(await codeOf(people.by.a.get(undefined as never))).toBe('VALIDATION_TYPE');
  expect(engine.keys().toArray()).toHaveLength(1);
});
