/** Proves, in every location, that an index is right or refuses after its function has changed without a new version. */
import { until } from '@htkv/development/real-time';
import type { Database } from '@htkv/open';
import { errorCode } from '@htkv/store';
import { beforeEach, describe, expect, test, vi } from 'vitest';

import { handlesAt, LOCATIONS } from '../locations.ts';

interface User {
  readonly id: number;
  readonly email: string;
  readonly visits?: number;
}
type Of = (user: User) => string | undefined;

const CHANGED = 'DOCUMENTS_INDEX_CHANGED';
const CATALOG = 'collections/users/d#/catalog';
const USERS = 300;
/** Neither it nor its entry is in the sample. */
const RARE = 150;

const asGiven: Of = (user) => user.email;
const minified: Of = (u) => u.email;
const lowered: Of = (user) => user.email.toLowerCase();
const codeOf = (call: Promise<unknown>): Promise<unknown> => call.then(() => 'done', errorCode);

let warnings: unknown[];

beforeEach(() => {
  warnings = [];
  const spy = vi
    .spyOn(process, 'emitWarning')
    .mockImplementation((warning, options) => void warnings.push(errorCode(options ?? warning)));
  return () => spy.mockRestore();
});

function openUsers(db: Database, of: Of, { unique = true, version = 0 } = {}) {
  return db.collection('users', {
    key: (user: User) => user.id,
    indexes: { email: { of, unique, version }, id: (user: User) => user.id },
  });
}

/** Only the address of `capital` has a capital letter. */
async function filled(db: Database, capital: number, of = asGiven, unique = true) {
  const users = await openUsers(db, of, { unique });
  await users.putMany(
    Array.from({ length: USERS }, (_, id) => ({ id, email: `${1000 + id}@${id === capital ? 'X' : 'x'}` })),
  );
  return users;
}

describe.for(LOCATIONS)('in %s', (location) => {
  test.for<[string, Of]>([
    ['moves a term', lowered],
    ['drops a term', (user) => (user.email.endsWith('X') ? undefined : user.email)],
    ['throws', (user) => (user.email.endsWith('X') ? expect.unreachable() : user.email)],
  ])('opening rejects a function that %s of the sample, and writes nothing', async ([, of]) => {
    const [db, other] = await handlesAt(location);
    await filled(other, 3);
    const catalog = await db.store.getEntry(CATALOG);
    await expect(openUsers(db, of)).rejects.toMatchObject({ code: CHANGED, index: 'email', key: 3 });
    expect(await db.store.getEntry(CATALOG)).toEqual(catalog);
    expect((await (await openUsers(db, lowered, { version: 1 })).by.email.get('1003@x'))?.id).toBe(3);
  });

  test('opening rejects a function whose helper has changed', async () => {
    const [db, other] = await handlesAt(location);
    const through =
      (helper: Of): Of =>
      (user) =>
        helper(user);
    await filled(other, 3, through(asGiven));
    expect(await codeOf(openUsers(db, through(lowered)))).toBe(CHANGED);
  });

  test('a new source text with the same terms is checked once, beside writes', async () => {
    const [db, other] = await handlesAt(location);
    const old = await filled(other, RARE);
    let calls = 0;
    const counted: Of = (user) => ((calls += 1), minified(user));
    const users = await openUsers(db, counted);
    expect([(await users.by.email.get('1150@X'))?.id, calls < USERS]).toEqual([RARE, true]);
    const check = { isOver: false };
    const writes = (async () => {
      for (let at = 0; !check.isOver && at < 200; at += 1)
        await old.update((at * 37) % USERS, (user) => ({ ...user, email: `${at}.${user.id}@x` }));
    })();
    await users.ready().finally(() => (check.isOver = true));
    await writes;
    // The writes of the other text have voided that pass.
    await users.ready();
    calls = 0;
    await (await openUsers(db, counted)).ready();
    expect([calls < USERS, warnings]).toEqual([true, []]);
    expect(await db.store.count({ prefix: 'collections/users/d#/progress/' })).toBe(0);
  });

  test('an index refuses from the first difference, without a caller, until it is repaired', async () => {
    const [db, other] = await handlesAt(location);
    const old = await filled(other, RARE);
    const users = await openUsers(db, lowered);
    await until(() => warnings.length > 0);
    const { email } = users.by;
    for (const call of [
      () => users.ready(),
      () => email.get('1150@x'),
      () => email.count(),
      () => email.page(),
      () => email.terms().toArray(),
      () => email.values()[Symbol.asyncIterator]().next(),
      () => email.clear({ eq: '1150@x' }),
      () => users.transaction((tx) => tx.by.email.get('1150@x')),
      () => db.transaction((tx) => users.in(tx).by.email.count()),
      () => users.add({ id: 999, email: '1150@x' }),
      () =>
        users.putMany([
          { id: 998, email: 'a' },
          { id: 999, email: '1150@x' },
        ]),
      () => users.transaction((tx) => tx.put({ id: 999, email: '1150@x' })),
    ])
      await expect(call()).rejects.toMatchObject({ code: CHANGED, index: 'email', key: RARE });
    await users.update(7, (user) => ({ ...user, visits: 1 }));
    await old.ready();
    expect([(await users.by.id.get(7))?.visits, (await old.by.email.get('1150@X'))?.id]).toEqual([1, RARE]);
    expect(await users.repair()).toEqual({ repaired: 2, faults: [] });
    await users.add({ id: 999, email: 'New@x' });
    expect([(await email.get('1150@x'))?.id, await email.count()]).toEqual([RARE, USERS + 1]);
    expect(await codeOf(old.ready())).toBe(CHANGED);
  });

  test('writes continue beside an ordinary index that differs, and the previous release notices them', async () => {
    const [db, other] = await handlesAt(location);
    const old = await filled(other, RARE, asGiven, false);
    const users = await openUsers(db, lowered, { unique: false });
    expect([await codeOf(users.ready()), await codeOf(old.ready())]).toEqual([CHANGED, 'done']);
    await users.put({ id: 160, email: '1160@Y' });
    expect([await codeOf(old.ready()), await codeOf(old.by.email.get('1160@Y'))]).toEqual([CHANGED, CHANGED]);
  });

  test.for(['the previous release', 'the new release'])(
    'a write by %s voids the check of the other',
    async (writer) => {
      const [db, other] = await handlesAt(location);
      const old = await filled(other, -1);
      const users = await openUsers(db, lowered);
      await users.ready();
      const [writing, reading] = writer === 'the new release' ? [users, old] : [old, users];
      await writing.put({ id: RARE, email: '1150@X' });
      // Any call shows it the catalog.
      await reading.by.id.get(1);
      await until(() => warnings.length > 0);
      expect([await codeOf(reading.by.email.count()), await writing.by.email.count()]).toEqual([
        CHANGED,
        USERS,
      ]);
      const again = await openUsers(db, reading === old ? asGiven : lowered);
      expect(await codeOf(again.ready())).toBe(CHANGED);
    },
  );

  test('a duplicate that a repair has left can be corrected', async () => {
    const [db, other] = await handlesAt(location);
    await (await filled(other, RARE)).put({ id: RARE + 1, email: '1150@x' });
    const users = await openUsers(db, lowered);
    expect((await users.repair()).faults).toMatchObject([{ kind: 'duplicate', key: RARE }]);
    await users.update(RARE, (user) => ({ ...user, email: 'free@x' }));
    await until(async () => (await codeOf(users.put({ id: 999, email: 'new@x' }))) === 'done');
    expect([await users.by.email.count(), await users.verify()]).toEqual([USERS + 1, []]);
  });

  test('after a raw write, the collection opens, and the index refuses until it is repaired', async () => {
    const [db, other] = await handlesAt(location);
    await filled(other, RARE);
    const [first] = await db.store.keys({ prefix: 'collections/users/d#/1/', limit: 1 }).toArray();
    await db.store.delete(first!);
    const users = await openUsers(db, asGiven);
    expect(await codeOf(users.by.email.get('1000@x'))).toBe(CHANGED);
    expect(await users.verify()).toEqual([{ kind: 'missing', index: 'email', key: 0 }]);
    await users.repair();
    expect((await users.by.email.get('1000@x'))?.id).toBe(0);
  });

  test('a changed key function neither duplicates nor misses a document', async () => {
    const [db, other] = await handlesAt(location);
    const ada = { id: 1, email: 'ada' };
    await (await other.collection('users', { key: (user: User) => user.id })).put(ada);
    const byEmail = { key: (user: User): string | number => user.email };
    const [users, second] = [await db.collection('users', byEmail), await other.collection('users', byEmail)];
    for (const call of [
      () => users.put(ada),
      () => users.putMany([ada]),
      () => users.get('ada'),
      () => users.getMany(['ada']),
      () => users.delete('ada'),
      () => users.update('ada', (user) => user, { initial: ada }),
      () => users.transaction((tx) => tx.add(ada)),
      () => users.transaction((tx) => tx.putMany([ada])),
      () => users.transaction((tx) => tx.has('ada')),
    ])
      await expect(call()).rejects.toMatchObject({ code: 'DOCUMENTS_KEY_CHANGED', key: 1 });
    expect([await users.get(1), await users.reencode({ applyKey: true }), await users.put(ada)]).toEqual([
      ada,
      1,
      'ada',
    ]);
    await until(async () => (await codeOf(second.put(ada))) === 'done');
    expect(await users.count()).toBe(1);
  });

  test('only the queries that might miss a document that fails to migrate reject', async () => {
    const [db, other] = await handlesAt(location);
    await filled(other, RARE);
    const users = await db.collection('users', {
      key: (user: User) => user.id,
      indexes: { email: { of: asGiven, unique: true }, id: (user: User) => user.id },
      version: 1,
      migrate: (user: User) => (user.id === RARE ? (null as never) : user),
    });
    await users.ready();
    const { email, id } = users.by;
    expect([
      (await email.get('1001@x'))?.id,
      (await id.get(1))?.id,
      await email.count({ eq: '1001@x' }),
    ]).toEqual([1, 1, 1]);
    for (const call of [
      () => email.get('absent'),
      () => id.get(RARE),
      () => id.count(),
      () => id.page({ lt: 5 }),
      () => id.terms().toArray(),
      () => id.keys({ eq: 1 })[Symbol.asyncIterator]().next(),
      () => id.clear({ gte: 100 }),
      () => db.transaction((tx) => users.in(tx).by.id.count()),
    ])
      await expect(call()).rejects.toMatchObject({ code: 'DOCUMENTS_BUILD_FAILED', key: RARE });
    const corrected = await users.transaction(async (tx) => {
      await tx.put({ id: RARE, email: 'new' });
      return tx.by.id.count();
    });
    expect([corrected, await id.count(), await email.get('absent')]).toEqual([USERS, USERS, undefined]);
  });
});
