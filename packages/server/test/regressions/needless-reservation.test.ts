/**
 * The owner took the first commit of an update with an asynchronous schema for that of a caller which cannot reserve. After one
 * conflict it reserved the key, and guests waited for up to a second, even if the update had ended.
 */
import { open } from '@htkv/open';
import { Reservations } from '@htkv/store/internal';
import { expect, test, vi } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';

interface User {
  readonly id: string;
  readonly visits: number;
}

const OPTIONS = { ballastBytes: 0, durability: 'memory', memoryBudget: 2 ** 22 } as const;

test('updates that lose once, and then find their document deleted, reserve nothing', async () => {
  const directory = freshDirectory();
  await using db = await open(directory, OPTIONS);
  // Other options make it a guest.
  await using guest = await open(directory, { ...OPTIONS, guestCacheBytes: 2 ** 20 });
  const key = ({ id }: User): string => id;
  const rival = await guest.collection('users', { key });
  const validate = async (given: unknown): Promise<{ value: User }> => {
    const value = given as User;
    if (value.visits > 0) await rival.delete(value.id);
    return { value };
  };
  const types = undefined as { input: User; output: User } | undefined;
  const schema = { '~standard': { version: 1 as const, vendor: 'test', validate, types } };
  const users = await db.collection('users', { schema, key });

  using reserve = vi.spyOn(Reservations.prototype, 'reserve');
  for (let round = 0; round < 3; round += 1) {
    await users.put({ id: 'ada', visits: 0 });
    const update = users.update('ada', (user) => ({ ...user, visits: 1 }));
    await expect(update).rejects.toMatchObject({ code: 'ENGINE_KEY_ABSENT' });
  }
  expect(reserve).not.toHaveBeenCalled();
});
