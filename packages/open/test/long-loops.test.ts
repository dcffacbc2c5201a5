/** Proves that a loop lets the event loop run, however fast its store responds. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { outlastSlice } from '@htkv/development/real-time';
import { open, type Database } from '@htkv/open';
import { realTime } from '@htkv/store/internal';
import { describe, expect, test } from 'vitest';

const COUNT = 2000;
/** A loop may take so many items before it looks at the clock. */
const UNCHECKED_MAX = 300;

interface Row {
  readonly id: number;
}

type Walk = (items: AsyncIterable<unknown>) => Promise<void>;

const rowsOf = (database: Database) =>
  database.collection('rows', { key: (row: Row) => row.id, indexes: { id: (row) => row.id } });

const LOOPS: Record<string, (database: Database, walk: Walk) => Promise<void>> = {
  keys: async (database, walk) => walk((await rowsOf(database)).keys()),
  values: async (database, walk) => walk((await rowsOf(database)).values()),
  'an index': async (database, walk) => walk((await rowsOf(database)).by.id.values()),
  'the store': (database, walk) => walk(database.store.entries()),
  async 'a transaction'(database, walk) {
    const rows = await rowsOf(database);
    await database.transaction((transaction) => walk(rows.in(transaction).values()));
  },
};

describe.for(['memory', 'a directory'])('in %s', (location) => {
  test.for(Object.entries(LOOPS))('a loop over %s pauses when its slice is over', async ([, loop]) => {
    await using database = await open(location === 'memory' ? ':memory:' : freshDirectory());
    await (await rowsOf(database)).putMany(Array.from({ length: COUNT }, (_, id) => ({ id })));
    let [count, countAtTurn] = [0, Infinity];
    await loop(database, async (items) => {
      for await (const _ of items) {
        if ((count += 1) !== COUNT / 2) continue;
        realTime.soon(() => void (countAtTurn = count));
        outlastSlice();
      }
    });
    expect(count).toBeGreaterThanOrEqual(COUNT);
    expect(countAtTurn).toBeLessThan(COUNT / 2 + UNCHECKED_MAX);
  });
});
