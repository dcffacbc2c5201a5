/** Proves that indexes stay right, or fail loudly, after failed builds, `clear`, key rotations, long terms and other releases. */
import { runInNewContext } from 'node:vm';

import { until } from '@htkv/development/real-time';
import { encrypted, indexed, structured } from '@htkv/documents';
import { encoded, json, prefixed, tuple, type EngineView } from '@htkv/engine';
import { expect, test } from 'vitest';

import { codeOf, trialEngine, warningsOfTest } from '../trial-engine.ts';

interface User {
  readonly email: string;
  readonly city?: string;
}

const email = { of: (user: User) => [user.email], unique: true };
const city = { of: (user: User) => [user.city ?? null] };
const NOT_UNIQUE = 'DOCUMENTS_NOT_UNIQUE';

const plainIn = (store: EngineView, prefix = 'user/') =>
  encoded(prefixed(store, prefix), { key: tuple<[id: number]>(), value: json<User>() });
const many = (length: number, emailOf = (id: number) => `U${id}`) =>
  Array.from({ length }, (_, id): [[number], User] => [[id], { email: emailOf(id) }]);

test('a failed build is reported unasked, and protects the terms of all other documents', async () => {
  const [plain, warnings] = [plainIn(trialEngine()), warningsOfTest()];
  await plain.putMany(many(400, (id) => `U${id === 3 || id === 300 ? 2 : id}`));
  const users = await indexed(plain, { email });
  await until(() => warnings.length > 0);
  for (const taken of ['U2', 'U4', 'U399'])
    expect(await codeOf(users.put([999], { email: taken }))).toBe(NOT_UNIQUE);
  await users.delete([3]);
  expect(await codeOf(users.ready())).toBe(NOT_UNIQUE);
  await users.delete([2]);
  expect([await users.by.email.keys({ prefix: ['U2'] }).toArray(), await users.verify(), warnings]).toEqual([
    [[300]],
    [],
    [NOT_UNIQUE],
  ]);
});

test('a unique index holds while its next version is built, also with other terms and at a handle that was open', async () => {
  const engine = trialEngine();
  const plain = plainIn(engine);
  await (await indexed(plain, { email })).putMany(many(400));
  const lower = { of: (user: User) => [user.email.toLowerCase()], unique: true, version: 1 };
  const users = await indexed(plain, { email: lower });
  expect(await codeOf(users.put([999], { email: 'U399' }))).toBe(NOT_UNIQUE);
  await engine.delete('user#/catalog');
  const codes = [399, 398].map((id) => codeOf(users.put([999], { email: `u${id}` })));
  expect(await Promise.all(codes)).toEqual([NOT_UNIQUE, NOT_UNIQUE]);
});

test('after a clear of the store, every kind of call registers the indexes again', async () => {
  const engine = trialEngine();
  const tenant = prefixed(engine, 'tenant/');
  const [old, users] = [
    await indexed(plainIn(tenant), { city }),
    await indexed(plainIn(tenant), { city, email }),
  ];
  const ada = { email: 'ada' };
  const firstCalls = [
    async () => {},
    () => users.ready(),
    () => users.by.email.count(),
    () => old.put([1], ada),
    () => users.transaction((tx) => tx.put([1], ada)),
    () => engine.transaction((tx) => users.in(tx).by.email.get(['ada'])),
    () =>
      engine.transaction(async (tx) => {
        await users.in(tx).put([1], ada);
        await users.in(tx).by.email.get(['ada']);
      }),
  ];
  for (const [at, call] of firstCalls.entries()) {
    await (at % 2 === 0 ? engine : tenant).clear();
    await call();
    await users.put([1], ada);
    expect([
      await codeOf(users.put([2], ada)),
      await users.by.email.get(['ada']),
      await users.verify(),
    ]).toEqual([NOT_UNIQUE, ada, []]);
  }
});

test('documents under c#/ do not include the indexes of c/, nor clear them', async () => {
  const engine = trialEngine();
  const c = await indexed(plainIn(engine, 'c/'), { email, city });
  await c.putMany(many(3));
  await plainIn(engine, 'c#/').put([7], { email: 'sharp' });
  const sharp = await indexed(plainIn(engine, 'c#/'), { email });
  using snapshot = sharp.snapshot();
  expect([
    sharp.count(),
    sharp.values({ reverse: true, limit: 1 }).toArray(),
    snapshot.keys().toArray(),
    await sharp.transaction(async (tx) => tx.entries().toArray()),
    await sharp.by.email.count(),
    await sharp.clear(),
  ]).toEqual([1, [{ email: 'sharp' }], [[7]], [[[7], { email: 'sharp' }]], 1, 1]);
  expect([await c.by.city.count(), await c.verify()]).toEqual([3, []]);
  const texts = await indexed(encoded(prefixed(engine, 'f#/'), { key: 'text', value: 'text' }), {});
  await texts.put('catalog', 'a document');
  expect(texts.count()).toBe(1);
});

test('a document that a release cannot decrypt keeps its unique terms, and can be deleted', async () => {
  const engine = trialEngine();
  const [first, second] = [1, 2].map((byte) => new Uint8Array(32).fill(byte)) as [Uint8Array, Uint8Array];
  const open = (masterKey: Parameters<typeof encrypted>[1]['masterKey']) =>
    indexed(
      encoded(prefixed(engine, 'user/'), { key: 'text', value: encrypted(json<User>(), { masterKey }) }),
      { email },
    );
  const [old, later] = [await open(first), await open({ writing: second, reading: [first] })];
  await later.put('ada', { email: 'ada' });
  await expect(old.put('eve', { email: 'ada' })).rejects.toMatchObject({
    code: NOT_UNIQUE,
    cause: { code: 'CRYPTO_KEY_UNKNOWN' },
  });
  await old.commit([
    { type: 'delete', key: 'ada' },
    { type: 'set', key: 'eve', value: { email: 'ada' } },
  ]);
  expect(await later.by.email.keys().toArray()).toEqual(['eve']);
});

test('writing a document again adds the entries that a plain write has left out', async () => {
  const plain = plainIn(trialEngine());
  const users = await indexed(plain, { email, city });
  await plain.putMany(many(2));
  await users.put([0], { email: 'U0' });
  await users.transaction((tx) => tx.put([1], { email: 'U1' }));
  expect([await users.by.email.count(), await users.by.city.count()]).toEqual([2, 2]);
});

test('verify finds what plain writes have done, and repair fixes what it can', async () => {
  const engine = trialEngine();
  const plain = plainIn(engine);
  const users = await indexed(plain, { email });
  await users.putMany(many(300));
  await plain.delete([1]);
  await plain.put([2], { email: 'U1' });
  await plain.put([3], { email: 'U3' }, { expiresAt: 4e12 });
  await plain.put([299], { email: 'U5' });
  await plain.store.put(tuple().encode([200]), '{');
  const found = async () => (await users.verify()).map(({ kind, key }) => `${kind} ${key?.[0]}`).sort();
  const before = engine.latestSequence();
  expect([await found(), engine.latestSequence()]).toEqual([
    ['duplicate 299', 'missing 2', 'missing 3', 'stale 1', 'stale 2', 'stale 299', 'unreadable 200'],
    before,
  ]);
  const { repaired, faults } = await users.repair();
  expect([repaired, faults.map(({ error }) => users.keyOf(error))]).toEqual([4, [[200], [5]]]);
  expect([await found(), await users.by.email.keys({ prefix: ['U1'] }).toArray()]).toEqual([
    ['duplicate 299', 'unreadable 200'],
    [[2]],
  ]);
});

test('a dropped index that an old release adds again stops no writer, unless its version is raised', async () => {
  const [plain, warnings] = [plainIn(trialEngine()), warningsOfTest()];
  await indexed(plain, { email, city });
  const later = await indexed(plain, { city });
  expect(warnings.splice(0)).toEqual(['DOCUMENTS_INDEX_UNKNOWN']);
  await later.dropIndex('email');
  const old = await indexed(plain, { email, city });
  await old.put([1], { email: 'ada' });
  expect(await old.by.email.count()).toBe(1);
  await later.put([2], { email: 'ada' });
  expect([
    await codeOf(old.put([3], { email: 'ada' })),
    await codeOf(old.by.email.count()),
    warnings,
  ]).toEqual(['DOCUMENTS_INDEX_UNKNOWN', 'DOCUMENTS_INDEX_UNKNOWN', ['DOCUMENTS_INDEX_UNKNOWN']]);
  await later.clear();
  await indexed(plain, { email: { ...email, version: 1 }, city });
  expect(await codeOf(later.put([2], { email: 'ada' }))).toBe('DOCUMENTS_INDEX_UNKNOWN');
});

test('an index that its own program drops and adds again is protected as before', async () => {
  const plain = plainIn(trialEngine());
  await (await indexed(plain, { email })).dropIndex('email');
  await indexed(plain, { email });
  expect(await codeOf((await indexed(plain, {})).put([1], { email: '' }))).toBe('DOCUMENTS_INDEX_UNKNOWN');
});

test.for([email, { of: email.of }])(
  'a document with an overlong term is named, and can be corrected',
  async (index) => {
    const plain = plainIn(trialEngine());
    warningsOfTest();
    const long = { email: 'x'.repeat(70_000) };
    await plain.putMany([1, 2, 3].map((id) => [[id], long]));
    const users = await indexed(plain, { index });
    const errors = [users.ready(), users.put([4], long)].map((call) =>
      call.catch((error: { code: string }) => [error.code, users.keyOf(error)]),
    );
    expect(await Promise.all(errors)).toEqual([
      ['DOCUMENTS_BUILD_FAILED', [1]],
      ['VALIDATION_RANGE', [4]],
    ]);
    await users.put([1], { email: 'short' });
    await users.delete([2]);
    await users.clear({ gt: [2] });
    expect(await users.by.index.count()).toBe(1);
  },
);

test('a bound of another type than the terms gives a warning, and a Date is compared as JSON has stored it', async () => {
  const [engine, warnings] = [trialEngine(), warningsOfTest()];
  const orders = await indexed(
    encoded(prefixed(engine, 'order/'), { key: 'text', value: json<{ placed: Date }>() }),
    {
      text: { of: ({ placed }) => ['shop', placed] },
      date: { of: ({ placed }) => [new Date(placed)] },
    },
  );
  for (const year of ['2020', '2024', '2026']) await orders.put(year, { placed: new Date(year) });
  const bound = new Date(Date.UTC(2025));
  expect([
    await orders.by.date.count({ gte: [bound] }),
    await orders.by.date.count({ gt: [null] }),
    warnings,
  ]).toEqual([1, 3, []]);
  expect([
    await orders.by.text.count({ gte: ['shop', bound] }),
    await orders.by.text.keys({ lt: ['shop', bound] }).toArray(),
    await codeOf(orders.by.date.count({ gte: [2025] })),
    warnings,
  ]).toEqual([1, ['2020', '2024'], 'VALIDATION_TYPE', []]);
});

test('values, keys and definitions of another realm are accepted, and its instances of classes are not', async () => {
  const source = '({ a: [1, { b: new Date(5) }], c: new Map([[1, new Set([2])]]), d: Uint8Array.of(3) })';
  const foreign = (text: string): never => runInNewContext(text) as never;
  const plain = encoded(prefixed(trialEngine(), 'a/'), { key: 'tuple', value: structured() });
  const store = await indexed(plain, foreign('({ all: { of: () => [new Date(1)] } })'));
  await store.put(foreign('[new Date(0), Uint8Array.of(1)]'), foreign(source));
  expect(store.entries().toArray()).toStrictEqual([
    [
      [new Date(0), Uint8Array.of(1)],
      { a: [1, { b: new Date(5) }], c: new Map([[1, new Set([2])]]), d: Uint8Array.of(3) },
    ],
  ]);
  for (const text of ['new (class A {})()', 'new (class extends Map {})()', '/a/', 'new Date(NaN)'])
    expect(await codeOf(store.put([1], foreign(text)))).toBe('VALIDATION_TYPE');
});

test('an update of a document with many terms writes only those that change', async () => {
  const engine = trialEngine();
  const texts = await indexed(encoded(prefixed(engine, 'text/'), { key: 'text', value: json<number[]>() }), {
    word: { each: (words) => words.map((word) => [word]) },
  });
  const words = Array.from({ length: 1_000 }, (_, word) => word);
  await texts.put('a', words);
  const before = engine.latestSequence();
  await texts.put('a', [...words.slice(1), -1]);
  expect([engine.latestSequence() - before, await texts.verify()]).toEqual([3, []]);
});
