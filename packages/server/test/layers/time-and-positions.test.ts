/** Time and positions are the store's, in every location. */
import { systemTime } from '@htkv/development/real-time';
import { open } from '@htkv/open';
import { describe, expect, test } from 'vitest';

import { handlesAt, LOCATIONS } from '../locations.ts';
import { served } from '../served.ts';

describe.for(LOCATIONS)('in %s', (location) => {
  test('a watch resumes at a position that has been text', async () => {
    const [db, other] = await handlesAt(location);
    const changes = db.watch();
    await db.put('first', 1);
    await other.put('second', 2);
    const { sequence } = (await changes.next()).value!;
    const resumed = db.watch({ since: String(sequence) });
    expect(resumed.position).toBe(sequence);
    expect((await resumed.next()).value).toMatchObject({ key: 'second' });
  });

  test('a watch refuses the position of another store, and begins with the first write at 0', async () => {
    const [[old], [db]] = [await handlesAt(location), await handlesAt(location)];
    await old.put('old', 1);
    for (const key of ['a', 'b', 'c']) await db.put(key, 1);
    const [own, foreign] = [(await db.store.commit([])).sequence, (await old.store.commit([])).sequence];
    // The engine of a test's server begins at 0.
    const others = [Number(own) + 1, '0:1.1', ...(location === 'a server' ? [] : [foreign])];
    for (const since of others) {
      const changes = db.watch({ since });
      await expect(changes.next(), String(since)).rejects.toMatchObject({
        code: 'ENGINE_SEQUENCE_COMPACTED',
      });
    }
    expect((await db.watch({ since: 0 }).next()).value).toMatchObject({ key: 'a' });
  });
});

test.for([-15_000, 3_600_000])(
  'a ttl counts by the clock of a server that is %i ms ahead',
  async (aheadMs) => {
    const clock = (): number => systemTime() + aheadMs;
    await using server = await served({}, { clock });
    const beganAt = clock();
    await using db = await open(server.url);
    const documents = await db.collection<{ id: number }>('documents');
    const options = { ttl: 600_000 };
    const changes = db.store.watch();
    await db.put('put', 1, options);
    await db.putMany([['putMany', 1]], options);
    await db.update('update', () => 1, options);
    await db.transaction((tx) => tx.put('transaction', 1, options));
    await documents.put({ id: 1 }, options);
    const after = clock();

    const starts: number[] = [];
    for await (const change of changes) {
      if (change.type === 'set' && change.expiresAt !== undefined)
        starts.push(change.expiresAt - options.ttl);
      if (starts.length === 5) break;
    }
    // The estimate may lag by the time that a response has taken, which is within the test.
    expect(Math.min(...starts)).toBeGreaterThanOrEqual(beganAt - 2);
    expect(Math.max(...starts)).toBeLessThanOrEqual(after + (after - beganAt) + 2);
  },
);
