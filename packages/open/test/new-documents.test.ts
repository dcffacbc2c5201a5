/** Proves that a batch which only seems to be new has the result of the planned write, and that writes in a row keep their bytes. */
import { rejectionOf } from '@htkv/development/results';
import { open, type Database } from '@htkv/open';
import { expect, test } from 'vitest';

interface User {
  readonly id: number;
  readonly email: string;
}

const usersIn = (db: Database) =>
  db.collection('users', {
    key: (user: User) => user.id,
    indexes: { email: { of: (user) => user.email, unique: true }, initial: (user) => user.email[0]! },
  });
const [FIRST, LAST, OLD] = [
  { id: 1, email: 'first' },
  { id: 9, email: 'last' },
  { id: 5, email: 'old' },
];
const REFUSED = ['DOCUMENTS_NOT_UNIQUE', ['old']];

test.for<[string, User[], unknown[]]>([
  ['a new document', [{ id: 6, email: 'new' }], [undefined, ['first', 'old', 'new', 'last']]],
  ['a stored key', [{ id: 5, email: 'new' }], [undefined, ['first', 'new', 'last']]],
  ['a repeated key', [{ id: 1, email: 'new' }], [undefined, ['new', 'old', 'last']]],
  ['a stored term', [{ id: 6, email: 'old' }], REFUSED],
  ['a repeated term', [{ id: 6, email: 'first' }], REFUSED],
  [
    'a term that changes hands',
    [
      { id: 6, email: 'old' },
      { id: 5, email: 'new' },
    ],
    [undefined, ['first', 'new', 'old', 'last']],
  ],
])('putMany with %s between two new documents', async ([, middle, expected]) => {
  await using db = await open(':memory:');
  const users = await usersIn(db);
  await users.put(OLD);
  const outcome = await rejectionOf(users.putMany([FIRST, ...middle, LAST]));
  expect([outcome, (await users.values().toArray()).map(({ email }) => email)]).toEqual(expected);
  expect(await users.verify()).toEqual([]);
});

test('a repeated term is refused also if the documents have expired', async () => {
  await using db = await open(':memory:');
  const users = await usersIn(db);
  const putting = users.putMany([FIRST, { ...FIRST, id: 2 }, LAST], { expiresAt: 1 });
  expect(await rejectionOf(putting)).toBe('DOCUMENTS_NOT_UNIQUE');
});

test('unawaited writes of any size keep their own bytes, also beside a transaction', async () => {
  await using db = await open(':memory:');
  const files = await db.collection('files', {
    key: (file: { id: number; text: string }) => file.id,
    indexes: { start: ({ text }) => text.slice(0, 2) },
  });
  const all = Array.from({ length: 24 }, (_, id) => ({
    id,
    text: `${id}`.repeat(id % 4 === 0 ? 300_000 : 9),
  }));
  await Promise.all(
    all.map((file, at) =>
      at % 3 === 0
        ? db.transaction((tx) => files.in(tx).put(file))
        : files[at % 3 === 1 ? 'add' : 'put'](file),
    ),
  );
  expect([await files.values().toArray(), await files.verify()]).toEqual([all, []]);
});
