/** Proves that a change of the schema costs only the documents that fail, names them, and can be corrected. */
import { collection, isDocumentError } from '@htkv/documents';
import { errorCode } from '@htkv/engine';
import { expect, test } from 'vitest';
import { z } from 'zod';

import { codeOf, trialEngine, warningsOfTest } from '../trial-engine.ts';

const User = z.object({ id: z.number(), email: z.string(), name: z.string().min(1) });
type User = z.output<typeof User>;

const [INVALID, NOT_UNIQUE, OMITS] = ['DOCUMENTS_INVALID', 'DOCUMENTS_NOT_UNIQUE', 'DOCUMENTS_BUILD_FAILED'];
const user = (id: number, more = {}): User => ({ id, email: `e${id}`, name: 'n', ...more });
const base = {
  key: ({ id }: User) => id,
  indexes: { email: { of: ({ email }: User) => email.trim(), unique: true }, name: ({ name }: User) => name },
};

async function storeWith(second: object) {
  const engine = trialEngine();
  await (await collection(engine, 'users', base)).putMany([user(1), user(2, second), user(3)]);
  return engine;
}

test('an invalid document is named, keeps its unique term, and can be updated', async () => {
  const [engine, warnings] = [await storeWith({ name: '' }), warningsOfTest()];
  const users = await collection(engine, 'users', {
    ...base,
    schema: User,
    version: 1,
    migrate: (old: User) => old,
  });
  await users.ready();
  expect([
    await users.keys().toArray(),
    await users.values({ gt: 2 }).toArray(),
    await codeOf(users.by.email.keys().toArray()),
    await codeOf(users.put(user(4, { email: 'e2' }))),
    await users.put(user(4)),
    warnings,
  ]).toEqual([[1, 2, 3], [user(3)], OMITS, NOT_UNIQUE, 4, [OMITS, OMITS]]);
  for (const call of [
    () => users.page({ limit: 2 }),
    () => users.count({ filter: () => true }),
    () => users.clear({ filter: () => true }),
    () => users.get(2),
    () => users.getMany([1, 2]),
    () => users.by.email.get('e2'),
    () => users.reencode(),
  ])
    await expect(call()).rejects.toMatchObject({ code: INVALID, key: 2 });
  await users.update(2, (old) => ({ ...old, name: 'x' }));
  expect([await users.by.name.count(), await users.verify()]).toEqual([4, []]);
});

test.for<[string, (old: User) => User]>([
  ['throws', () => expect.unreachable()],
  ['makes a duplicate', (old) => ({ ...old, email: 'e1' })],
  ['makes the index throw', (old) => ({ ...old, email: undefined as never })],
])('if migrate %s for one document, its correction indexes that document', async ([, fault]) => {
  const engine = await storeWith({});
  warningsOfTest();
  const open = (second: typeof fault) =>
    collection(engine, 'users', {
      ...base,
      version: 1,
      migrate: (old: User) => (old.id === 2 ? second(old) : old),
    });
  const broken = await open(fault);
  await broken.ready();
  await broken.put(user(4));
  expect([await codeOf(broken.by.email.keys().toArray()), (await broken.verify())[0]?.key]).toEqual([
    OMITS,
    2,
  ]);
  expect(await codeOf(broken.reencode())).not.toBe('done');
  const fixed = await open((old) => ({ ...old, email: 'new' }));
  expect([
    (await fixed.by.email.get('new'))?.id,
    await fixed.verify(),
    engine.count({ prefix: 'collections/users/d#/skipped/' }),
  ]).toEqual([2, [], 0]);
});

test('reencode moves the documents whose keys the migration changes, and overwrites none', async () => {
  const engine = await storeWith({});
  const users = await collection(engine, 'users', {
    ...base,
    version: 1,
    migrate: (old: User) => ({ ...old, id: 10 + old.id }),
  });
  expect(await codeOf(users.put(user(11)))).toBe('DOCUMENTS_KEY_CHANGED');
  const unmoved = await collection(engine, 'users', { ...base, version: 1, migrate: (old: User) => old });
  await unmoved.put(user(11));
  expect((await users.verify()).map(({ key }) => key)).toEqual([1, 2, 3]);
  await expect(users.reencode()).rejects.toMatchObject({ code: 'DOCUMENTS_EXISTS', key: 1 });
  expect([await users.keys().toArray(), await users.get(11)]).toEqual([[1, 11, 12, 13], user(11)]);
  await users.delete(11);
  expect([await users.reencode(), await users.by.email.keys().toArray(), await users.verify()]).toEqual([
    1,
    [11, 12, 13],
    [],
  ]);
});

test('reencode moves a document to a key that another one gives up', async () => {
  const users = await collection(await storeWith({}), 'users', {
    ...base,
    version: 1,
    migrate: (old: User) => ({ ...old, id: old.id + 1 }),
  });
  expect([await users.reencode(), await users.by.email.keys().toArray(), await users.verify()]).toEqual([
    3,
    [2, 3, 4],
    [],
  ]);
});

test.for(['e2', undefined])(
  'a failed document keeps the unique term of a renamed property, until that is %s',
  async (corrected) => {
    const engine = await storeWith({});
    warningsOfTest();
    type Renamed = { id: number; mail: string | undefined };
    const open = (version: number, second: () => string | undefined) =>
      collection(engine, 'users', {
        key: ({ id }: Renamed) => id,
        indexes: { email: { of: ({ mail }: Renamed) => mail, unique: true }, name: () => 'n' },
        version,
        migrate: ({ id, email }: User) => ({ id, mail: id === 2 ? second() : email }),
      });
    for (const version of [1, 2]) {
      const broken = await open(version, () => expect.unreachable());
      await broken.ready();
      expect(await codeOf(broken.add({ id: 9, mail: 'e2' }))).toBe(NOT_UNIQUE);
    }
    const fixed = await open(2, () => corrected);
    expect([(await fixed.by.email.get('e2'))?.mail, await fixed.verify()]).toEqual([corrected, []]);
  },
);

test('an invalid document also keeps the unique term that migrate gives it', async () => {
  warningsOfTest();
  const users = await collection(await storeWith({ name: '', email: 'E2' }), 'users', {
    ...base,
    schema: User,
    version: 1,
    migrate: (old: User) => ({ ...old, email: old.email.toLowerCase() }),
  });
  await users.ready();
  expect(await codeOf(users.put(user(4, { email: 'e2' })))).toBe(NOT_UNIQUE);
  await users.delete(2);
  expect(await users.verify()).toEqual([]);
});

test('a unique term passes from one migrated duplicate to the next', async () => {
  const clock = { now: 1_800_000_000_000 };
  const engine = trialEngine(clock);
  warningsOfTest();
  const old = await collection(engine, 'users', base);
  for (const id of [1, 2, 3, 4]) await old.put(user(id), id === 3 ? { ttl: 1_000 } : {});
  const open = () =>
    collection(engine, 'users', {
      ...base,
      version: 1,
      migrate: (each: User) => ({ ...each, email: 'same' }),
    });
  const [users, other] = await Promise.all([open(), open()]);
  await Promise.all([users.ready(), other.ready()]);
  const state = async () => [
    await users.by.email.count({ eq: 'same' }).catch(errorCode),
    await users.by.email.get('same').then((found) => found?.id, errorCode),
    await codeOf(users.add(user(9, { email: 'same' }))),
  ];
  await users.delete(1);
  expect(await state()).toEqual([OMITS, 2, NOT_UNIQUE]);
  await other.update(2, () => user(2));
  expect(await state()).toEqual([OMITS, 3, NOT_UNIQUE]);
  clock.now += 2_000;
  expect(await state()).toEqual([OMITS, OMITS, NOT_UNIQUE]);
  await users.update(4, (same) => same);
  expect([await state(), await users.verify()]).toEqual([[1, 4, NOT_UNIQUE], []]);
});

test('a watch ends at a document that fails to migrate, and its position passes no other change', async () => {
  const engine = trialEngine();
  const old = await collection(engine, 'users', { key: base.key });
  const users = await collection(engine, 'users', {
    key: base.key,
    schema: User,
    version: 1,
    migrate: (same: User) => same,
  });
  const since = engine.latestSequence();
  await old.put(user(1, { name: '' }));
  await old.put(user(2));
  await engine.flush();
  const [single, batched] = [users.watch({ since }), users.watch({ since })];
  for (const changes of [single, batched.batches()])
    await expect(changes.next()).rejects.toMatchObject({ code: INVALID, key: 1 });
  await using rest = users.watch({ since: single.position });
  expect([(await rest.next()).value, batched.position]).toMatchObject([{ key: 2 }, since]);
});

test('reencode leaves generated keys alone', async () => {
  let serial = 0;
  const notes = await collection(trialEngine(), 'notes', { key: () => (serial += 1) });
  await notes.put({});
  expect([await notes.reencode(), await notes.keys().toArray(), await notes.verify()]).toEqual([0, [1], []]);
});

test('applySchema fills in defaults and removes properties without a new version', async () => {
  const engine = await storeWith({ fax: '1' });
  const schema = User.extend({ role: z.string().default('user') });
  const users = await collection(engine, 'users', {
    ...base,
    schema,
    indexes: { ...base.indexes, role: (each) => each.role },
  });
  await users.reencode();
  await expect(users.update(2, (old) => old)).rejects.toThrow('applySchema');
  await users.reencode({ applySchema: true });
  expect([await users.update(2, (old) => old), await users.by.role.count({ eq: 'user' })]).toEqual([
    user(2, { role: 'user' }),
    3,
  ]);
});

test('update accepts derived and normalised values, and protects those of a later release', async () => {
  const engine = trialEngine();
  const schema = z
    .object({
      title: z.string().trim(),
      tags: z.array(z.string().toLowerCase()).transform((tags) => tags.toSorted()),
      state: z.enum(['draft']).catch('draft'),
    })
    .transform((post) => ({ ...post, slug: post.title.toLowerCase() }));
  const post = { title: 'A ', tags: ['node'], state: 'draft', slug: 'a' };
  const [id, ...later] = await (
    await collection(engine, 'posts')
  ).putMany([post, { ...post, likes: 1 }, { ...post, state: 'sent' }]);
  const posts = await collection(engine, 'posts', { schema });
  await posts.update(id!, (old) => ({ ...old, tags: [...old.tags, 'Angular'] }));
  expect(await posts.update(id!, (old) => ({ ...old, title: 'B' }))).toEqual({
    title: 'B',
    tags: ['angular', 'node'],
    state: 'draft',
    slug: 'b',
  });
  for (const each of later)
    expect(await codeOf(posts.update(each, (old) => ({ ...old, title: 'B' })))).toBe(INVALID);
});

test('a function that returns the value of an expression does not replace the document', async () => {
  const engine = trialEngine();
  const order = { lines: [{ sku: 'tea' }], note: {} as unknown };
  const orders = await collection<typeof order>(engine, 'orders');
  const id = await orders.add(order);
  const slips: ((each: typeof order) => unknown)[] = [
    (each) => each.lines.push({ sku: 'pot' }),
    (each) => each.lines.pop(),
    (each) => each.lines.splice(0),
    (each) => each.lines.reverse(),
    (each) => each.lines.filter(Boolean),
    (each) => new Set(each.lines),
    (each) => Object.assign(each.lines[0]!, { sku: 'tea' }),
    (each) => (each.note = {}),
    (each) => (each.note = null),
    (each) => (each.note = { text: 'a' }),
  ];
  for (const slip of slips) expect(await codeOf(orders.update(id, slip as never))).toBe(INVALID);
  expect(
    await codeOf((await collection(engine, 'orders', { version: 1, migrate: slips[0]! })).reencode()),
  ).toBe(INVALID);
  expect(await orders.update(id, (each) => ({ ...Object.assign(each, { note: 1 }) }))).toEqual({
    ...order,
    note: 1,
  });
});

test('putMany, reencode and verify name the document', async () => {
  const engine = trialEngine();
  const users = await collection(engine, 'users', { key: base.key, schema: User });
  const error = await users.putMany([user(1), user(7, { name: '' })]).catch((thrown: unknown) => thrown);
  const isInvalid = isDocumentError(error) && error.code === 'DOCUMENTS_INVALID';
  expect(isInvalid && [error.details.position, error.issues[0]?.path, users.keyOf(error)]).toEqual([
    1,
    ['name'],
    7,
  ]);
  await users.put(user(42));
  const later = await collection(engine, 'users', {
    version: 1,
    migrate: (old: { tags: [] }) => old.tags.length,
  });
  expect([await later.reencode().catch((thrown) => later.keyOf(thrown)), await later.verify()]).toMatchObject(
    [42, [{ kind: 'unreadable', key: 42 }]],
  );
});
