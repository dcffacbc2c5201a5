/** Proves that a write in a transaction never fails silently if the program does not await it. */
import { open } from '@htkv/open';
import { expect, test } from 'vitest';

test('a write that waits for an earlier one fails the transaction', async () => {
  await using db = await open(':memory:');
  const done = db.transaction((tx) => {
    void tx.update('first', () => 1);
    void tx.put('second', 2, { ttl: -1 });
  });
  await expect(done).rejects.toThrow(RangeError);
  expect(await db.get('first')).toBeUndefined();
});

test('a write after the end is an unhandled rejection, and a lock check throws', async () => {
  await using db = await open(':memory:');
  const [words, lock] = [await db.collection('words'), await db.lock('editor')];
  const [ended] = await db.transaction((tx) => [tx]);
  const unhandled = new Promise((resolve) => process.once('unhandledRejection', resolve));
  void words.in(ended).put('late');
  expect(await unhandled).toMatchObject({ code: 'ENGINE_TRANSACTION_ENDED' });
  expect(() => lock.check(ended)).toThrow('the transaction has ended');
});
