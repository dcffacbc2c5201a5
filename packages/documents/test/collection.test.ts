/** Proves what a collection stores, finds and refuses on an engine, and its types. `server/test/combinations` has it on every kind of store. */
import { Buffer } from 'node:buffer';

import { collection, type Collection } from '@htkv/documents';
import { encoded } from '@htkv/engine';
import { expect, expectTypeOf, test } from 'vitest';
import { z } from 'zod';

import { codeOf, trialEngine } from './trial-engine.ts';

const User = z.object({
  id: z.string(),
  email: z.email(),
  joined: z.date(),
  tags: z.array(z.string()).default([]),
  team: z.string().nullish(),
});

const day = (count: number): Date => new Date(count * 86_400_000);
const user = (id: string, more = {}) => ({ id, email: `${id}@example.com`, joined: day(0), ...more });
const usersIn = (store = trialEngine()) =>
  collection(store, 'users', {
    schema: User,
    key: ({ id }) => id,
    indexes: {
      email: { of: ({ email }) => email, unique: true },
      joined: ({ joined }) => joined,
      tag: { each: ({ tags }) => tags },
      team: ({ team, joined }) => [team ?? undefined, joined],
    },
  });

test('documents, keys, terms and bounds have the types of the schema and the functions', async () => {
  const users = await usersIn();
  expectTypeOf(users).toExtend<
    Collection<z.output<typeof User>, string, { joined: Date }, z.input<typeof User>>
  >();
  expectTypeOf(users.by.joined).toHaveProperty('get').parameter(0).toEqualTypeOf<Date>();
  expectTypeOf(users.by.tag).toHaveProperty('get').parameter(0).toEqualTypeOf<string>();
  type TeamRange = NonNullable<Parameters<typeof users.by.team.count>[0]>;
  expectTypeOf<TeamRange['gte']>().toEqualTypeOf<readonly [string] | readonly [string, Date] | undefined>();
  expectTypeOf<keyof typeof users.by>().toEqualTypeOf<'email' | 'joined' | 'tag' | 'team'>();
  const lines = await collection(trialEngine(), 'lines', {
    key: (line: { order: number; at: Date }) => [line.order, line.at],
    indexes: { at: (line) => line.at },
  });
  const key = await lines.put({ order: 1, at: day(2) });
  expectTypeOf(key).toEqualTypeOf<[number, Date]>();
  expect([key, await lines.keys({ lte: [1] }).toArray(), await lines.count({ gt: [1] })]).toEqual([
    [1, day(2)],
    [key],
    0,
  ]);
  expect([await users.put(user('ada')), await users.get('ada')]).toEqual(['ada', user('ada', { tags: [] })]);
});

test('ranges select by term, by the first parts of one, and have each document once', async () => {
  const users = await usersIn();
  const { by } = users;
  await users.putMany([
    user('ada', { joined: day(2), tags: ['x', 'y'], team: 'red' }),
    user('adam', { joined: day(1), tags: ['xy'], team: 'red' }),
    user('bob', { joined: day(2), team: 'reds' }),
    user('eve', { joined: day(3), team: null }),
  ]);
  const cases = [
    [by.joined.keys({ eq: day(2) }), 'ada bob'],
    [by.joined.keys({ gt: day(1), lte: day(2), reverse: true }), 'bob ada'],
    [by.email.keys({ startsWith: 'ada' }), 'ada adam'],
    [by.team.keys(), 'adam ada bob'],
    [by.team.keys({ prefix: ['red'], gte: ['red', day(2)] }), 'ada'],
    [by.team.keys({ lte: ['red'] }), 'adam ada'],
    [by.team.keys({ gt: ['red'] }), 'bob'],
    [by.team.keys({ startsWith: ['red'] }), 'adam ada bob'],
    [by.tag.keys({ eq: 'x' }), 'ada'],
    [by.tag.keys(), 'ada adam'],
    [by.tag.keys({ distinct: false }), 'ada adam ada'],
  ] as const;
  for (const [keys, expected] of cases) expect((await keys.toArray()).join(' ')).toBe(expected);
  expect([
    await by.tag.count(),
    await by.tag.count({ distinct: false }),
    await by.tag.count({ limit: 1 }),
  ]).toEqual([2, 3, 1]);
});

test('count reads no document, and is right after documents that cannot be decoded were replaced', async () => {
  const engine = trialEngine();
  const open = (byte: number) =>
    collection(engine, 'texts', {
      indexes: { text: { of: (text: string) => text, plaintext: true } },
      encryption: {
        masterKey: { writing: new Uint8Array(32).fill(byte), reading: [new Uint8Array(32).fill(2)] },
      },
    });
  const texts = await open(2);
  const [first, second] = await (await open(1)).putMany(['a', 'b', 'c']);
  expect(await texts.by.text.count({ gte: 'b' })).toBe(2);
  await texts.put('z', { key: first });
  await texts.delete(second!);
  expect([await texts.by.text.count(), await texts.by.text.count({ lt: 'c' })]).toEqual([2, 0]);
});

test('pages end without a cursor, and a forged one stays within the bounds', async () => {
  const users = await usersIn();
  await users.putMany(Array.from({ length: 40 }, (_, id) => user(`u${10 + id}`, { joined: day(id % 4) })));
  const queries = [
    (more: object) => users.by.joined.page({ gte: day(1), lt: day(3), ...more }),
    (more: object) => users.page({ gte: 'u20', lt: 'u40', ...more }),
  ];
  const foreign = await Promise.all(
    [1, 5, 15, 35, 39].flatMap((limit) => [users.by.joined.page({ limit }), users.page({ limit })]),
  );
  for (const page of queries) {
    for (const reverse of [false, true]) {
      const all = (await page({ reverse })).keys;
      const first = await page({ reverse, limit: 10, cursor: null });
      const second = await page({ reverse, limit: 10, cursor: first.cursor });
      expect([all.length, [...first.keys, ...second.items.map(({ id }) => id)], 'cursor' in second]).toEqual([
        20,
        all,
        false,
      ]);
      expect(first.cursor).toMatch(/^[\w-]+$/);
      for (const cursor of ['AQ', 'Af__', ...foreign.map((each) => each.cursor)]) {
        const { keys } = await page({ reverse, cursor });
        expect(keys).toEqual(all.slice(all.length - keys.length));
      }
    }
    for (const wrong of [{ cursor: 'no cursor' }, { cursor: 'AAAA' }, { limit: 0 }, { limit: -1 }])
      expect(await codeOf(page(wrong))).toBe('VALIDATION_RANGE');
  }
});

test('an invalid document is named by its member, and nothing is written', async () => {
  const engine = trialEngine();
  const users = await usersIn(engine);
  const slow = await collection(engine, 'slow', {
    schema: z.object({ n: z.number().refine(async (n) => n > 0) }),
  });
  const free = await collection(engine, 'free');
  await users.put(user('ada'));
  const before = engine.latestSequence();
  const calls = [
    ['email', () => users.putMany([user('bob'), user('eve', { email: 'secret' })])],
    ['tags[1]', () => users.update('ada', (ada) => ({ ...ada, tags: ['a', 1 as never] }))],
    ['n', () => slow.putMany([{ n: 1 }, { n: 0 }])],
    ['n', () => engine.transaction((tx) => void [slow.in(tx).put({ n: 1 }), slow.in(tx).put({ n: 0 })])],
    ['a[0].b', () => free.add({ a: [{ b: new URL('https://example.com') }] })],
    ['', () => free.put(undefined)],
  ] as const;
  for (const [member, call] of calls) {
    const message = expect.stringContaining(member);
    await expect(call()).rejects.toMatchObject({ code: 'DOCUMENTS_INVALID', details: { member }, message });
  }
  expect(engine.latestSequence()).toBe(before);
});

test('add refuses a key that exists, update keeps the key, and errors have decoded keys', async () => {
  const users = await usersIn();
  await users.add(user('ada'));
  await expect(users.add(user('ada'))).rejects.toMatchObject({ code: 'DOCUMENTS_EXISTS', key: 'ada' });
  await expect(users.put(user('ada', { id: 'eve' }))).rejects.toMatchObject({ index: 'email', key: 'ada' });
  await Promise.all(
    ['a', 'b', 'c'].map((tag) => users.update('ada', (ada) => ({ ...ada, tags: [...ada.tags, tag] }))),
  );
  expect([
    await codeOf(users.transaction((tx) => tx.add(user('ada')))),
    await codeOf(users.update('ada', (ada) => ({ ...ada, id: 'eve' }))),
    await codeOf(users.update('eve', (eve) => eve)),
    (await users.by.tag.get('c'))?.tags,
    await users.transaction((tx) => Promise.all([tx.put(user('bob')), tx.delete('bob'), tx.delete('bob')])),
    [await users.delete('ada'), await users.delete('ada')],
  ]).toEqual([
    'DOCUMENTS_EXISTS',
    'VALIDATION_TYPE',
    'ENGINE_KEY_ABSENT',
    ['a', 'b', 'c'],
    ['bob', true, false],
    [true, false],
  ]);
});

test('generated ids are sorted by when they were made', async () => {
  const numbers = await collection<number>(trialEngine(), 'numbers');
  const all = Array.from({ length: 5_000 }, (_, number) => number);
  const ids = await numbers.putMany(all);
  expect([await numbers.keys().toArray(), await numbers.values().toArray()]).toEqual([ids, all]);
  expect(z.uuidv7().array().safeParse(ids).success).toBe(true);
});

test('documents expire with their entries, and a watch reports their changes', async () => {
  const clock = { now: 1_000_000 };
  const sessions = await collection(trialEngine(clock), 'sessions', {
    key: (session: { id: string; uses: number }) => session.id,
    indexes: { uses: (session) => session.uses },
    ttl: 10,
  });
  await using changes = sessions.watch({ startsWith: 'a' });
  await sessions.put({ id: 'b', uses: 0 }, { ttl: 20 });
  await sessions.put({ id: 'ab', uses: 0 });
  await sessions.transaction((tx) => tx.put({ id: 'c', uses: 0 }));
  clock.now += 5;
  await sessions.update('ab', ({ id }) => ({ id, uses: 1 }));
  clock.now += 5;
  expect([await sessions.keys().toArray(), await sessions.by.uses.count()]).toEqual([['b'], 1]);
  expect([(await changes.next()).value, (await changes.next()).value]).toMatchObject([
    { type: 'set', key: 'ab', value: { uses: 0 } },
    { type: 'set', key: 'ab', value: { uses: 1 } },
  ]);
});

test('no name reaches into another collection', async () => {
  const engine = trialEngine();
  const names = [
    '',
    'c',
    'c#',
    'c/',
    'c/d',
    'c/d#',
    'c%2F',
    '/',
    'auth',
    'a b-😀',
    '\ud83d',
    '\ud83e',
    '\ufffd',
    '\0',
  ];
  const open = (name: string) =>
    collection(engine, name, { indexes: { all: { of: (number: number) => number >= 0, unique: true } } });
  const all = await Promise.all(names.map(open));
  await Promise.all(all.map((each, at) => each.put(at)));
  for (const [at, each] of all.entries())
    expect([await each.values().toArray(), await each.by.all.get(true), await each.clear()]).toEqual([
      [at],
      at,
      1,
    ]);
});

test('a higher version migrates documents and their indexes, and the earlier release fails loudly', async () => {
  const engine = trialEngine();
  const old = await collection(engine, 'people', {
    key: (person: { id: number; name: string }) => person.id,
    indexes: { name: (person) => person.name },
  });
  await old.put({ id: 1, name: 'Ada Lovelace' });
  const open = (
    migrate: (person: { id: number; name: string }, version: number) => { id: number; name: string },
  ) =>
    collection(engine, 'people', {
      schema: z.object({ id: z.number(), name: z.string(), age: z.number().default(36) }),
      key: (person) => person.id,
      indexes: { name: (person) => person.name },
      version: 20_260_101,
      migrate,
    });
  const people = await open(({ id, name }, version) => ({ id, name: `${name.split(' ')[1]} ${version}` }));
  const ada = { id: 1, name: 'Lovelace 0', age: 36 };
  expect([await people.by.name.get('Lovelace 0'), await people.reencode()]).toEqual([ada, 1]);
  expect([await (await open(() => expect.unreachable())).get(1), await people.verify()]).toEqual([ada, []]);
  expect([await codeOf(old.get(1)), await codeOf(old.put(ada))]).toEqual([
    'DOCUMENTS_VERSION_UNKNOWN',
    'DOCUMENTS_INDEX_UNKNOWN',
  ]);
});

test('compression and encryption can be switched on later, and the stored bytes are those of the format', async () => {
  const engine = trialEngine();
  const stored = (): Buffer[] =>
    engine
      .values({ prefix: 'collections/a%2Fb/d/' })
      .toArray()
      .map((value) => Buffer.from(value));
  const plain = await collection(engine, 'a/b', {
    version: 258,
    migrate: (old: string) => old,
    indexes: { length: { of: (text: string) => text.length, version: 3 } },
  });
  await plain.put('hi', { key: 'k' });
  expect(
    engine
      .entries()
      .toArray()
      .map((entry) => entry.map((bytes) => Buffer.from(bytes).toString('latin1'))),
  ).toEqual([
    ['collections/a%2Fb/d#/1/\x10\xc0\0\0\0\0\0\0\0\0@k\0', '@k\0'],
    ['collections/a%2Fb/d#/catalog', expect.stringContaining('"version":258000003')],
    ['collections/a%2Fb/d/@k\0', '\x01\0\0\x01\x02\xfcbhi'],
  ]);
  const long = 'secret '.repeat(100);
  await plain.put(long, { key: 'l' });
  const masterKey = new Uint8Array(32);
  const later = await collection(engine, 'a/b', {
    version: 258,
    migrate: (old: string) => old,
    indexes: { length: { of: (text: string) => text.length, version: 3, plaintext: true } },
    compression: true,
    encryption: { masterKey },
  });
  expect([await later.reencode(), await later.values().toArray()]).toEqual([2, ['hi', long]]);
  expect(stored().map((value) => [value[0], value.length < 200, value.includes('secret')])).toEqual([
    [2, true, false],
    [2, true, false],
  ]);
  await expect(plain.page()).rejects.toMatchObject({ code: 'CRYPTO_KEY_UNKNOWN', key: 'k' });
  await engine.put('collections/other/d/@k\0', stored()[0]!);
  expect(await codeOf((await collection(engine, 'other', { encryption: { masterKey } })).get('k'))).toBe(
    'CRYPTO_DECRYPT_FAILED',
  );
});

test('bad input changes nothing', async () => {
  const engine = trialEngine();
  const options = [
    null,
    { index: {} },
    { schema: {} },
    { key: 'id' },
    { indexes: { a: 'a' } },
    { indexes: [] },
    { compression: 1 },
    { version: 1 },
    { encryption: { masterKey: new Uint8Array(32), required: 1 } },
  ];
  for (const each of options)
    expect(await codeOf(collection(engine, 'a', each as never))).toBe('VALIDATION_TYPE');
  for (const each of [{ ttl: 0 }, { version: -1 }, { migrate: () => 0 }])
    expect(await codeOf(collection(engine, 'a', each))).toBe('VALIDATION_RANGE');
  expect(engine.size).toBe(0);
  const users = await usersIn(engine);
  const calls = [
    () => collection(encoded(engine, {}) as never, 'a'),
    () => users.get(undefined as never),
    () => users.get([] as never),
    () => users.put(user('ada'), { key: 'eve' }),
    () => users.put(user('ada'), { ifAbsent: true } as never),
    () => users.putMany('ada' as never),
    () => users.clear({ eq: 'ada' } as never),
    () => users.by.email.get(undefined as never),
    () => users.by.email.count({ eq: undefined }),
    () => users.by.email.page({ eq: 'a', prefix: 'a' }),
    () => users.by.email.page({ skip: 1 } as never),
    () => users.by.email.page({ offset: '1' as never }),
    () => users.clear({ offset: 1 } as never),
    () => users.reencode({ applySchema: 1 as never }),
  ];
  for (const call of calls) expect(await codeOf(call()), String(call)).toBe('VALIDATION_TYPE');
  expect(engine.size).toBe(1);
});
