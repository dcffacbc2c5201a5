/** Proves that the messages about a wrong key, bound or option describe the actual mistake. */
import { collection } from '@htkv/documents';
import { expect, test } from 'vitest';

import { trialEngine } from '../trial-engine.ts';

const ADA = { id: 1, name: 'Ada' };
const OPTIONS = {
  key: (user: typeof ADA) => user.id,
  indexes: { name: (user: typeof ADA) => [user.name, user.id] as const },
};

test('a page lists cursor among its valid options', async () => {
  const users = await collection(trialEngine(), 'users', OPTIONS);
  for (const source of [users, users.by.name])
    await expect(source.page({ cursr: '' } as never)).rejects.toThrow(/"cursr".*limit.*cursor/);
});

test.for(['count', 'entries', 'keys', 'values'] as const)('%s refuses a cursor', async (call) => {
  const users = await collection(trialEngine(), 'users', OPTIONS);
  for (const source of [users, users.by.name])
    await expect(async () => source[call]({ cursor: '' } as never)).rejects.toThrow(/"cursor".*offset$/);
});

test('a key with too few parts is reported with its length', async () => {
  const users = await collection(trialEngine(), 'users', OPTIONS);
  await expect(users.get([] as never)).rejects.toThrow('received an empty array');
});

test.for([
  [[0, 0], 'gt has the type number in part 1, but the values in the index "name" have the type string'],
  [['Ada', '0'], 'gt has the type string in part 2'],
] as const)('the bound %j is refused: %s', async ([gt, message]) => {
  const users = await collection(trialEngine(), 'users', OPTIONS);
  await users.put(ADA);
  await expect(users.by.name.count({ gt } as never)).rejects.toThrow(message);
});
