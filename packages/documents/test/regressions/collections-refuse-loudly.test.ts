/** Proves that a collection refuses what would silently change a document, delete too many, or let a duplicate in. */
import { collection, indexed } from '@htkv/documents';
import { encoded, json, prefixed } from '@htkv/engine';
import { expect, test, vi } from 'vitest';
import { z } from 'zod';

import { codeOf, trialEngine, warningsOfTest } from '../trial-engine.ts';

interface User {
  readonly id: number;
  readonly email: string;
  readonly team?: string;
}

const key = ({ id }: User): number => id;
const email = { of: (user: User) => user.email, unique: true };
const cents = z.number().transform((euros) => euros * 100);
const invalidAt = (member: string) => ({ code: 'DOCUMENTS_INVALID', details: { member } });
const [NOT_UNIQUE, UNKNOWN, FAILED] = [
  'DOCUMENTS_NOT_UNIQUE',
  'DOCUMENTS_INDEX_UNKNOWN',
  'DOCUMENTS_BUILD_FAILED',
];

test('update refuses to transform again what the change has left alone, also nested, moved or in place', async () => {
  const engine = trialEngine();
  const schema = z.object({
    price: cents,
    lines: z.array(z.object({ price: cents, count: z.number() })),
    tags: z.array(z.string()).transform((tags) => tags.toSorted()),
  });
  const orders = await collection(engine, 'orders', { schema });
  const lines = [1, 2].map((price) => ({ price, count: 1 }));
  const id = await orders.put({ price: 5, lines, tags: ['b'] });
  const stored = await orders.get(id);
  const changes: [string, Parameters<typeof orders.update>[1]][] = [
    ['price', (order) => ({ ...order, lines })],
    ['price', (order) => Object.assign(order, { lines })],
    ['lines[0].price', (order) => ({ ...order, price: 5 })],
    ['lines[0].price', (order) => ({ ...order, price: 5, lines: [{ ...order.lines[1]!, count: 2 }] })],
  ];
  for (const [member, change] of changes) {
    await expect(orders.update(id, change)).rejects.toMatchObject(invalidAt(member));
    await expect(orders.transaction((tx) => tx.update(id, change))).rejects.toMatchObject(invalidAt(member));
  }
  const narrow = await collection(engine, 'orders', { schema: z.object({ price: z.number() }) });
  await expect(narrow.update(id, (order) => order)).rejects.toMatchObject(invalidAt('lines'));
  expect(await orders.update(id, ({ tags }) => ({ price: 5, lines, tags: [...tags, 'a'] }))).toEqual({
    ...stored,
    tags: ['a', 'b'],
  });
});

test('migrate refuses a second transformation, and lets a new schema normalise and remove members', async () => {
  const engine = trialEngine();
  const id = await (await collection(engine, 'a')).put({ price: 500, name: ' tea', old: 1 });
  const open = (price: z.ZodType<number, number>, more = {}) =>
    collection(engine, 'a', {
      schema: z.object({ price, name: z.string().trim() }),
      version: 1,
      migrate: (old: { price: number; name: string }) => ({ ...old, ...more }),
    });
  await expect((await open(cents)).get(id)).rejects.toMatchObject(invalidAt('price'));
  await expect((await open(cents.refine(async () => true))).reencode()).rejects.toMatchObject({
    ...invalidAt('price'),
    key: id,
  });
  expect(await (await open(z.number())).get(id)).toEqual({ price: 500, name: 'tea' });
  expect(await (await open(cents, { price: 5, name: 'tea' })).get(id)).toEqual({ price: 500, name: 'tea' });
});

test('an asynchronous schema runs in reencode, and sees a document as it was at the call', async () => {
  const engine = trialEngine();
  await (await collection(engine, 'a')).put({});
  const schema = z
    .object({ role: z.string().default('user'), more: z.any().optional() })
    .refine(async () => true);
  const open = () =>
    collection(engine, 'a', {
      schema,
      version: 1,
      migrate: (old: object) => old,
      indexes: { role: (user) => user.role },
    });
  const users = await open();
  await users.ready();
  expect([await users.reencode(), await users.by.role.get('user')]).toEqual([1, { role: 'user' }]);
  const more = { count: 1 };
  const written = (await open()).putMany([{ more }, { more }]);
  more.count = 2;
  expect(await users.getMany(await written)).toMatchObject([{ more: { count: 1 } }, { more: { count: 1 } }]);
});

test.for([true, false])(
  'a dropped index is back for good after standby, and else never lifted in silence: %s',
  async (isByTable) => {
    const [engine, warnings] = [trialEngine(), warningsOfTest()];
    const open = (indexes = {}) => collection(engine, 'users', { key, indexes });
    const standby = { email: { ...email, standby: true } };
    await (await open({ email })).put({ id: 1, email: 'ada' });
    await (await open(standby)).dropIndex('email');
    await open(standby);
    const without = await open();
    if (isByTable) await open(standby);
    const users = await open({ email });
    expect([
      await codeOf(without.put({ id: 2, email: 'eve' })),
      await codeOf(users.put({ id: 3, email: 'ada' })),
      warnings,
    ]).toEqual(isByTable ? [UNKNOWN, NOT_UNIQUE, []] : ['done', UNKNOWN, [UNKNOWN]]);
  },
);

test('after a failed build, the duplicate that remains keeps its term', async () => {
  const engine = trialEngine();
  warningsOfTest();
  const all = Array.from({ length: 300 }, (_, id) => ({ id, email: `${id % 298}` }));
  await (await collection(engine, 'users', { key })).putMany(all);
  const users = await collection(engine, 'users', { key, indexes: { email } });
  await users.delete(0);
  await users.update(1, (user) => ({ ...user, email: 'new' }));
  for (const taken of ['0', '1', 'new']) {
    expect(await codeOf(users.put({ id: 999, email: taken }))).toBe(NOT_UNIQUE);
    expect(await codeOf(users.transaction((tx) => tx.put({ id: 999, email: taken })))).toBe(NOT_UNIQUE);
  }
  await users.put({ id: 999, email: 'free' });
  expect([await users.by.email.count(), await users.verify()]).toEqual([300, []]);
});

test('while a raised version cannot read a document, only corrections take new terms', async () => {
  const engine = trialEngine();
  warningsOfTest();
  const plain = encoded(prefixed(engine, 'user/'), { key: 'text', value: json<Omit<User, 'id'>>() });
  const old = await indexed(plain, { email: { of: (user) => [user.email], unique: true } });
  await old.putMany([
    ['a', { email: 'a' }],
    ['b', { email: 'b' }],
    ['c', { email: 'c', team: '' }],
  ]);
  const users = await indexed(plain, {
    email: { of: (user) => [user.team!.trim() + user.email], unique: true, version: 1 },
  });
  const put = (id: string, address: string) => codeOf(users.put(id, { email: address, team: '' }));
  expect([
    await put('d', 'a'),
    await put('c', 'c'),
    await put('a', 'a'),
    await put('a', 'b'),
    await put('b', 'b'),
    await put('d', 'a'),
    await put('d', 'd'),
  ]).toEqual([FAILED, 'done', 'done', FAILED, 'done', NOT_UNIQUE, 'done']);
});

test('a write does not pass a unique index whose build the store has interrupted', async () => {
  const engine = trialEngine();
  warningsOfTest();
  await (await collection(engine, 'users', { key })).put({ id: 1, email: 'ada' });
  const standby = await collection(engine, 'users', { key, indexes: { email: { ...email, standby: true } } });
  const keys = engine.keys.bind(engine);
  const spy = vi.spyOn(engine, 'keys').mockImplementation((range) => {
    if (range?.limit === 128) throw new Error('interrupted');
    return keys(range);
  });
  await collection(engine, 'users', { key, indexes: { email } });
  await expect(standby.put({ id: 2, email: 'ada' })).rejects.toThrow('interrupted');
  spy.mockRestore();
  expect(await codeOf(standby.put({ id: 2, email: 'ada' }))).toBe(NOT_UNIQUE);
});

test('the steps of the manual roll back a release whose build has failed', async () => {
  const engine = trialEngine();
  warningsOfTest();
  const options = { key, indexes: { email } };
  const old = await collection(engine, 'users', options);
  await old.put({ id: 1, email: 'ada' });
  const bad = await collection(engine, 'users', {
    ...options,
    indexes: {
      email: {
        ...email,
        version: 1,
        of: (user: User) => (user.id === 1 ? expect.unreachable() : user.email),
      },
    },
  });
  expect(await codeOf(bad.put({ id: 2, email: 'ada' }))).toBe(FAILED);
  await expect(old.put({ id: 2, email: 'bob' })).rejects.toThrow(/^\D*has failed\D*$/);
  await old.dropIndex('email');
  expect(await codeOf(old.put({ id: 2, email: 'ada' }))).toBe(UNKNOWN);
  await (await collection(engine, 'users', options)).ready();
  expect([await codeOf(old.put({ id: 2, email: 'ada' })), await old.put({ id: 2, email: 'bob' })]).toEqual([
    NOT_UNIQUE,
    2,
  ]);
});

test('a bound that is undefined, or of another type than the keys, clears nothing', async () => {
  warningsOfTest();
  const engine = trialEngine();
  const days = await collection(engine, 'days', { key: (day: Date) => day, indexes: { text: String } });
  const pairs = await collection(engine, 'pairs', { key: (pair: [string, number]) => pair });
  await days.putMany([new Date(1), new Date(2)]);
  await pairs.putMany([
    ['a', 1],
    ['b', 1],
    ['b', 2],
    ['cd', 1],
  ]);
  const calls = [
    ...['gt', 'gte', 'lt', 'lte'].flatMap((name) =>
      [undefined, null, '2021', 5].map((bound) => () => days.clear({ [name]: bound })),
    ),
    () => pairs.clear({ lt: ['b', '2'] as never }),
    () => pairs.clear({ prefix: 'c' as never }),
    () => pairs.clear({ prefix: undefined }),
    () => pairs.count({ startsWith: undefined }),
    () => days.by.text.page({ prefix: undefined }),
    async () => days.watch({ key: undefined }),
    async () => days.watch({ prefix: undefined }),
  ];
  for (const call of calls) expect(await codeOf(call()), String(call)).toBe('VALIDATION_TYPE');
  expect([
    await days.count({ gte: undefined }),
    await days.clear({ lt: new Date(2) }),
    await pairs.clear({ lt: ['b', 2] }),
    await days.by.text.count(),
  ]).toEqual([2, 1, 2, 1]);
});

test('required encryption refuses a document that was written without the key', async () => {
  const engine = trialEngine();
  const open = (required: boolean) =>
    collection(engine, 'a', { encryption: { masterKey: new Uint8Array(32), required } });
  const id = await (await collection(engine, 'a')).put('plain');
  const strict = await open(true);
  for (const call of [() => strict.get(id), () => strict.reencode()])
    expect(await codeOf(call())).toBe('CRYPTO_DECRYPT_FAILED');
  expect([await (await open(false)).reencode(), await strict.get(id)]).toEqual([1, 'plain']);
});

test('an older release does not replace a document of a higher version, but can delete it', async () => {
  const engine = trialEngine();
  const old = await collection(engine, 'a');
  const id = await (await collection(engine, 'a', { version: 1, migrate: (each) => each })).put('new');
  expect([await codeOf(old.put('old', { key: id })), await old.delete(id)]).toEqual([
    'DOCUMENTS_VERSION_UNKNOWN',
    true,
  ]);
});

test('an infinite ttl keeps a document in a collection whose others expire', async () => {
  const clock = { now: 1_000_000 };
  const texts = await collection<string>(trialEngine(clock), 'a', { ttl: 10 });
  const [id] = await texts.putMany(['updated', 'expired']);
  await texts.update(id!, (text) => text, { ttl: Infinity });
  await texts.put('put', { ttl: Infinity });
  clock.now += 10;
  expect(await texts.values().toArray()).toEqual(['updated', 'put']);
});
