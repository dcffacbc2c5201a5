/** Proves that a batch which only seems to be new has the result of the planned write. */
import { collection } from '@htkv/documents';
import type { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { codeOf, trialEngine } from './trial-engine.ts';

interface User {
  readonly id: number;
  readonly email: string;
}

const usersIn = (store: SingleNodeEngine) =>
  collection(store, 'users', {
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
  ['a new document', [{ id: 6, email: 'new' }], ['done', ['first', 'old', 'new', 'last']]],
  ['a stored key', [{ id: 5, email: 'new' }], ['done', ['first', 'new', 'last']]],
  ['a repeated key', [{ id: 1, email: 'new' }], ['done', ['new', 'old', 'last']]],
  ['a stored term', [{ id: 6, email: 'old' }], REFUSED],
  ['a repeated term', [{ id: 6, email: 'first' }], REFUSED],
  [
    'a term that changes hands',
    [
      { id: 6, email: 'old' },
      { id: 5, email: 'new' },
    ],
    ['done', ['first', 'new', 'old', 'last']],
  ],
])('putMany with %s between two new documents', async ([, middle, expected]) => {
  const users = await usersIn(trialEngine());
  await users.put(OLD);
  const outcome = await codeOf(users.putMany([FIRST, ...middle, LAST]));
  expect([outcome, (await users.values().toArray()).map(({ email }) => email)]).toEqual(expected);
  expect(await users.verify()).toEqual([]);
});

test('a repeated term is refused also if the documents have expired', async () => {
  const users = await usersIn(trialEngine());
  const putting = users.putMany([FIRST, { ...FIRST, id: 2 }, LAST], { expiresAt: 1 });
  expect(await codeOf(putting)).toBe('DOCUMENTS_NOT_UNIQUE');
});
