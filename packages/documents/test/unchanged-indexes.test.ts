/** Proves that a new version keeps the indexes that it lists as unchanged, and that a false statement is found and put right. */
import { until } from '@htkv/development/real-time';
import { collection, type CollectionOptions } from '@htkv/documents';
import { CodedError, errorCode, type SingleNodeEngine } from '@htkv/engine';
import { expect, test, vi } from 'vitest';

import { markIndexes, StoredCollection } from '../src/internal/index.ts';
import { codeOf, trialEngine, warningsOfTest } from './trial-engine.ts';

interface User {
  readonly id: number;
  readonly email: string;
  readonly team: number;
}

type Options = CollectionOptions<User, number, object, User>;

const USERS = 300;
const INDEXES = { email: { of: (user: User) => user.email, unique: true }, team: (user: User) => user.team };
const CHANGED = 'DOCUMENTS_INDEX_CHANGED';
const BOTH = { version: 1, names: ['email', 'team'] };

function openUsers(engine: SingleNodeEngine, options: Options = {}) {
  return collection(engine, 'users', {
    key: (user: User) => user.id,
    indexes: INDEXES,
    ...(options as object),
  });
}

function openNext(engine: SingleNodeEngine, migrate = (user: User): User => user, options: Options = {}) {
  return openUsers(engine, { version: 1, migrate, unchangedIndexes: BOTH, ...options });
}

async function filledEngine(): Promise<SingleNodeEngine> {
  const engine = trialEngine();
  const users = await openUsers(engine);
  await users.putMany(Array.from({ length: USERS }, (_, id) => ({ id, email: `${id}@`, team: id % 10 })));
  return engine;
}

/** Stores the catalog of the next version as it is before any check. */
async function leaveUnchecked(engine: SingleNodeEngine, migrate?: (user: User) => User): Promise<void> {
  const transaction = vi.spyOn(engine, 'transaction');
  const users = await openNext(engine, migrate);
  transaction.mockRejectedValue(new CodedError('ENGINE_CLOSED', 'the process has ended'));
  await users.verify().catch(() => undefined);
  transaction.mockRestore();
  expect(await tasksOf(engine)).toEqual(['check email', 'check team']);
}

async function tasksOf(engine: SingleNodeEngine): Promise<string[]> {
  return (await new StoredCollection('users').tasks(engine))
    .map(({ kind, index }) => `${kind} ${index}`)
    .sort();
}

test('the indexes answer and stay unique before the documents are migrated, and get no further entries', async () => {
  const engine = await filledEngine();
  const [keys, warnings] = [engine.count(), warningsOfTest()];
  let migrations = 0;
  const users = await openNext(engine, (user) => ((migrations += 1), user));
  // The opening has tested the keys of a sample.
  migrations -= 32;
  expect((await users.by.email.get('299@'))?.id).toBe(299);
  expect(await users.by.team.count({ eq: 3 })).toBe(USERS / 10);
  expect(await codeOf(users.add({ id: 1000, email: '299@', team: 0 }))).toBe('DOCUMENTS_NOT_UNIQUE');
  expect(migrations).toBeLessThan(10);
  expect(await tasksOf(engine)).toEqual(['check email', 'check team']);
  await users.ready();
  expect([engine.count(), await tasksOf(engine), warnings]).toEqual([keys, [], []]);
});

test('ready() does not report a document that was repaired while the check ran', async () => {
  const engine = await filledEngine();
  warningsOfTest();
  const [entry] = engine.entries({ prefix: new StoredCollection('users').prefix, limit: 1 });
  const [key, value] = entry!;
  await engine.put(key, 'not a document');
  const users = await openNext(engine, (user) => {
    if (user.id === USERS - 1 && engine.getString(key) === 'not a document') void engine.put(key, value);
    return user;
  });
  await users.ready();
  expect([await tasksOf(engine), await users.verify()]).toEqual([[], []]);
});

test('on a read-only store, an index is checked too, and refuses queries if it differs', async () => {
  const engine = await filledEngine();
  const warnings = warningsOfTest();
  const migrate = (user: User): User => (user.id === 140 ? { ...user, team: 77 } : user);
  await leaveUnchecked(engine, migrate);
  vi.spyOn(engine, 'supports', 'get').mockReturnValue({ ...engine.supports, writes: false });
  const users = await openNext(engine, migrate);
  expect([await codeOf(users.ready()), await codeOf(users.by.team.count())]).toEqual([CHANGED, CHANGED]);
  expect([await users.by.email.count(), warnings]).toEqual([USERS, [CHANGED]]);
});

test('the previous release is told the version and the migration of a rollback', async () => {
  const engine = await filledEngine();
  const previous = await openUsers(engine);
  await (await openNext(engine)).ready();
  await expect(previous.by.team.count()).rejects.toThrow(/as version 2, .* converts version 1 back/);
});

test('an index whose terms have changed is built again, with a warning', async () => {
  const engine = await filledEngine();
  const warnings = warningsOfTest();
  const changes: Record<number, Partial<User>> = {
    5: { email: '250@' },
    250: { email: '5@' },
    140: { team: 77 },
    299: { team: undefined as never },
  };
  const users = await openNext(engine, (user) => ({ ...user, ...changes[user.id] }));
  await users.ready();
  expect(warnings).toEqual(['HTKV_INDEX_CHANGED', 'HTKV_INDEX_CHANGED']);
  expect([
    (await users.by.email.get('5@'))?.id,
    await users.by.team.keys({ eq: 77 }).toArray(),
    await users.by.team.count(),
    await users.verify(),
  ]).toEqual([250, [140], USERS - 1, []]);
});

test.for<[string, (user: User) => User]>([
  ['becomes a duplicate', (user) => ({ ...user, email: '8@' })],
  ['fails to migrate', () => expect.unreachable()],
  ['has terms that cannot be indexed', (user) => ({ ...user, email: {} as never, team: {} as never })],
])('a document that %s is treated as in a build', async ([, change]) => {
  warningsOfTest();
  const migrate = (user: User): User => (user.id === 200 ? change(user) : user);
  const isIndexed = change.length > 0 && typeof change({ id: 0, email: '', team: 0 }).team === 'number';
  const outcome = async (options: Options): Promise<unknown[]> => {
    const engine = await filledEngine();
    const users = await openNext(engine, migrate, options);
    await users.ready();
    const seen: unknown[] = [
      await users.by.team.count().catch(errorCode),
      await users.by.email.count().catch(errorCode),
      await users.by.team.keys({ eq: 0 }).toArray().catch(errorCode),
    ];
    seen.push(await codeOf(users.add({ id: 1000, email: '200@', team: 1 })), await users.delete(8));
    seen.push(await codeOf(users.add({ id: 1001, email: '8@', team: 1 })));
    const corrected = await openNext(
      engine,
      (user) => (user.id === 200 ? { ...user, email: 'new@', team: isIndexed ? 0 : 55 } : user),
      options,
    );
    await corrected.ready();
    return [...seen, await corrected.by.team.count(), await corrected.by.team.keys({ eq: 55 }).toArray()];
  };
  expect(await outcome({})).toEqual(await outcome({ unchangedIndexes: undefined }));
});

test.for<[string, Options, string[]]>([
  ['is not listed', { unchangedIndexes: { version: 1, names: ['email'] } }, ['build team', 'check email']],
  [
    'has a new function',
    { indexes: { ...INDEXES, team: { of: INDEXES.team, version: 1 } } },
    ['build team', 'check email'],
  ],
  [
    'is no longer unique',
    { indexes: { ...INDEXES, email: INDEXES.email.of } },
    ['build email', 'check team'],
  ],
  [
    'is older than the statement',
    { version: 2, unchangedIndexes: { version: 2, names: ['team'] } },
    ['build team'],
  ],
  [
    'is as old as `since`',
    { version: 9, unchangedIndexes: { ...BOTH, version: 9, since: 0 } },
    ['check email', 'check team'],
  ],
])('an index that %s', async ([, options, tasks]) => {
  const engine = await filledEngine();
  const users = await openNext(engine, undefined, options);
  // A unique index is built before the collection opens, and the other one beside it.
  expect(tasks).toEqual(expect.arrayContaining(await tasksOf(engine)));
  await users.ready();
  const ids = await Promise.all(
    ['email', 'team'].map((name) => new StoredCollection('users').index(engine, name)),
  );
  const isKept = ids.map((index) => Number(new TextDecoder().decode(index!.prefix).split('/').at(-2)) <= 2);
  expect(isKept).toEqual([tasks.includes('check email'), tasks.includes('check team')]);
});

/** Its checks have stopped after all documents. */
async function engineInCheck(): Promise<SingleNodeEngine> {
  const engine = await filledEngine();
  warningsOfTest();
  await leaveUnchecked(engine);
  for (const id of [1, 2]) await engine.put(`collections/users/d#/progress/${id}`, Uint8Array.of(0xff));
  return engine;
}

test('after a loss of keys, an unchecked index has to be built', async () => {
  const engine = await engineInCheck();
  await markIndexes(engine, () => true);
  expect(await tasksOf(engine)).toEqual(['build email', 'build team']);
});

test('a process that is already running takes over a check that another has left', async () => {
  const engine = await filledEngine();
  warningsOfTest();
  const users = await openNext(engine, (user) => (user.id === 5 ? { ...user, team: 77 } : user));
  const { catalogKey } = new StoredCollection('users');
  const unchecked = engine.get(catalogKey)!;
  await users.ready();
  await engine.clear({ prefix: (await new StoredCollection('users').index(engine, 'team'))!.prefix });
  await engine.put(catalogKey, unchecked);
  await users.by.team.count();
  await until(async () => (await tasksOf(engine)).length === 0);
  expect(await users.by.team.count()).toBe(USERS);
});

test('a check continues by itself after the store has failed', async () => {
  const engine = await filledEngine();
  const warnings = warningsOfTest();
  await openNext(engine);
  vi.spyOn(engine, 'transaction').mockRejectedValueOnce(new CodedError('CLIENT_UNREACHABLE', 'no response'));
  await until(async () => (await tasksOf(engine)).length === 0);
  expect(warnings).toEqual(['CLIENT_UNREACHABLE']);
});

test('the previous release is told why it is refused, and indexes that it builds again are not kept', async () => {
  const engine = await filledEngine();
  warningsOfTest();
  const [previous, users] = [await openUsers(engine), await openNext(engine)];
  await users.reencode();
  await expect(previous.delete(1)).rejects.toThrow(
    'version 1 of the collection, but this program has version 0',
  );
  for (const name of BOTH.names) await previous.dropIndex(name);
  await (await openUsers(engine)).ready();
  expect(await users.by.team.count()).toBe(USERS);
});

test('the next version checks all documents again', async () => {
  const migrate = (user: User): User => (user.id === 5 ? { ...user, team: 77 } : user);
  const users = await openNext(await engineInCheck(), migrate, {
    version: 2,
    unchangedIndexes: { ...BOTH, version: 2 },
  });
  await users.ready();
  expect([await users.by.team.keys({ eq: 77 }).toArray(), await users.verify()]).toEqual([[5], []]);
});

test('a document that cannot be read does not hide a later difference', async () => {
  const engine = await filledEngine();
  warningsOfTest();
  const [first] = engine.keys({ prefix: 'collections/users/d/', limit: 1 }).toArray();
  await engine.put(first!, 'no document');
  const users = await openNext(engine, (user) => (user.id === 290 ? { ...user, team: 77 } : user));
  expect([await codeOf(users.ready()), await codeOf(users.by.team.count())]).toEqual([
    'DOCUMENTS_BUILD_FAILED',
    'DOCUMENTS_BUILD_FAILED',
  ]);
  await users.delete(0);
  await users.ready();
  expect([await users.by.team.keys({ eq: 77 }).toArray(), await users.verify()]).toEqual([[290], []]);
});

test.for<[Options['unchangedIndexes'], string]>([
  [{ version: 2, names: [] }, 'is about version 2, but the collection has version 1'],
  [{ version: 1, names: ['emial'] }, 'must list indexes of the collection'],
  [{ version: 1, names: 'email' as never }, 'must be an array'],
  [{ version: 1, since: 1, names: [] }, 'unchangedIndexes.since'],
  [['email'] as never, 'unchangedIndexes'],
])('the statement %j is refused', async ([unchangedIndexes, message]) => {
  await expect(openNext(trialEngine(), undefined, { unchangedIndexes })).rejects.toThrow(message);
});
