/** A transaction lists and counts keys without fetching their values, and conflicts as if it had read the entries. */
import { expect, test } from 'vitest';

import { handlesAt, LOCATIONS } from '../locations.ts';

test.for(LOCATIONS)(
  'in %s, keys show own writes, and a change of the range repeats the attempt',
  async (location) => {
    const [db, other] = await handlesAt(location);
    const changes = [() => other.put(1, 'changed'), () => other.put(5, 'added'), () => other.delete(2)];
    for (const [index, change] of changes.entries()) {
      await db.clear();
      await db.putMany([0, 1, 2, 3].map((key) => [key, 'value']));
      const seen = await db.transaction(async (tx) => {
        await tx.delete(0);
        await tx.put(4, 'own');
        const found = [await tx.keys({ reverse: true }).toArray(), await tx.count({ limit: 9 })];
        if (tx.attempt === 1) await tx.outside<Promise<unknown>>(change);
        return [tx.attempt, ...found];
      });
      const keys = [
        [4, 3, 2, 1],
        [5, 4, 3, 2, 1],
        [4, 3, 1],
      ][index]!;
      expect(seen).toEqual([2, keys, keys.length]);
    }
  },
);

test.for(LOCATIONS)('in %s, a value that is read after its key was listed is whole', async (location) => {
  const [db] = await handlesAt(location);
  await db.putMany([0, 1].map((key) => [key, `value ${key}`]));
  const values = await db.transaction(async (tx) => {
    const found: unknown[] = [];
    for await (const key of tx.keys()) found.push(await tx.get(key));
    return found;
  });
  expect(values).toEqual(['value 0', 'value 1']);
});
