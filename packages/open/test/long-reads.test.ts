/** Proves that arrays, counts and offsets are right in every local location, and that long ones let the event loop run. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { outlastSlice } from '@htkv/development/real-time';
import { open, type Database } from '@htkv/open';
import { openShared } from '@htkv/shared-store';
import { realTime } from '@htkv/store/internal';
import { describe, expect, onTestFinished, test } from 'vitest';

const COUNT = 3000;

interface Row {
  readonly id: number;
}

const key = (row: Row): number => row.id;
const IDS = Array.from({ length: COUNT }, (_, id) => id);

async function openAt(location: string): Promise<Database> {
  const path = location === 'memory' ? ':memory:' : freshDirectory();
  const owner = location === 'a guest' ? await openShared({ dataDir: path }) : undefined;
  const database = await open(path);
  onTestFinished(async () => {
    await database.close();
    await owner?.close();
  });
  return database;
}

describe.for(['memory', 'the owner', 'a guest'])('in %s', (location) => {
  test('offsets and counts leave out expired documents', async () => {
    const rows = await (
      await openAt(location)
    ).collection('rows', {
      key,
      indexes: { down: (row: Row) => -row.id },
    });
    await rows.putMany(IDS.map((id) => ({ id })));
    await rows.putMany(
      IDS.filter((id) => id % 7 === 0).map((id) => ({ id })),
      { expiresAt: 1 },
    );
    const live = IDS.filter((id) => id % 7 !== 0);
    expect([await rows.count(), await rows.by.down.count()]).toEqual([live.length, live.length]);
    for (const offset of [1, 200, 2000, live.length - 1, live.length, COUNT]) {
      for (const reverse of [false, true]) {
        const expected = (reverse ? live.toReversed() : live).slice(offset, offset + 3);
        expect((await rows.page({ offset, reverse, limit: 3 })).keys).toEqual(expected);
        expect((await rows.by.down.page({ offset, reverse: !reverse, limit: 3 })).keys).toEqual(expected);
        const looped: number[] = [];
        for await (const id of rows.keys({ offset, reverse, limit: 3 })) looped.push(id);
        for await (const id of rows.by.down.keys({ offset, reverse: !reverse, limit: 3 })) looped.push(id);
        expect(looped).toEqual([...expected, ...expected]);
      }
    }
  });

  test('distinct counts and offsets take each document once, at its first term', async () => {
    const terms = ({ id }: Row): number[] => [id, 2 * COUNT - id, id + 0.5].slice(0, id % 4);
    const indexes = { any: { each: terms }, only: { each: terms, unique: true } };
    const rows = await (
      await openAt(location)
    ).collection('rows', { key: ({ id }: Row) => `${id}`, indexes });
    await rows.putMany(IDS.map((id) => ({ id })));
    await rows.put({ id: 1001 }, { expiresAt: 1 });
    const gte = 500;
    const owners = IDS.flatMap((id) => terms({ id }).map((term) => ({ term, id })))
      .filter(({ term, id }) => term >= gte && id !== 1001)
      .toSorted((one, other) => one.term - other.term)
      .map(({ id }) => `${id}`);
    for (const index of [rows.by.any, rows.by.only]) {
      for (const reverse of [false, true]) {
        const all = [...new Set(reverse ? owners.toReversed() : owners)];
        expect([await index.count({ gte, reverse }), await index.count({ limit: 0 })]).toEqual([
          all.length,
          0,
        ]);
        for (const offset of [200, 1490, 1870, all.length - 1, all.length, COUNT]) {
          const [range, expected] = [{ gte, reverse, offset, limit: 20 }, all.slice(offset, offset + 20)];
          const looped: string[] = [];
          for await (const id of index.keys(range)) looped.push(id);
          expect([(await index.page(range)).keys, looped, await index.count(range)]).toEqual([
            expected,
            expected,
            expected.length,
          ]);
        }
      }
    }
  });

  test('a short loop with a slow body lets the event loop run', async () => {
    const database = await openAt(location);
    const rows = await database.collection('rows', { key, indexes: { id: key } });
    await rows.putMany(IDS.slice(0, 4).map((id) => ({ id })));
    const hasTurn = async (range: AsyncIterable<unknown>): Promise<boolean> => {
      const turn = { hasCome: false };
      for await (const _ of range) {
        if (turn.hasCome) return true;
        realTime.soon(() => (turn.hasCome = true));
        outlastSlice();
      }
      return false;
    };
    expect([
      await hasTurn(rows.values()),
      await hasTurn(rows.keys()),
      await hasTurn(rows.by.id.values()),
      await hasTurn(database.store.entries()),
      await database.transaction((tx) => hasTurn(rows.in(tx).values())),
    ]).toEqual([true, true, true, true, true]);
  });

  test('a watch with a slow body lets the event loop run, and keeps its order', async () => {
    const database = await openAt(location);
    const rows = await database.collection('rows', { key });
    const changes = rows.watch();
    await rows.putMany(IDS.slice(0, 5).map((id) => ({ id })));
    const turn = { hasCome: false };
    const seen: unknown[] = [];
    for await (const change of changes) {
      if (seen.push(change.key) === 5) break;
      realTime.soon(() => (turn.hasCome = true));
      outlastSlice();
    }
    expect([turn.hasCome, seen]).toEqual([true, IDS.slice(0, 5)]);
  });

  test('a clear is one commit for a short range, and deletes all of a long one', async () => {
    const database = await openAt(location);
    const rows = await database.collection('rows', { key, indexes: { id: key } });
    await rows.putMany(IDS.map((id) => ({ id })));
    const short = { isDone: false };
    const clearing = rows.clear({ lt: 1000 }).finally(() => (short.isDone = true));
    const counts = new Set([COUNT, COUNT - 1000]);
    for (; !short.isDone; await realTime.nextTurn()) counts.add(await rows.count());
    expect([await clearing, counts.size]).toEqual([1000, 2]);
    expect([await rows.clear(), await rows.by.id.count()]).toEqual([COUNT - 1000, 0]);
  });

  test.for([1, -1])('a clear in direction %i leaves what is appended while it runs', async (sign) => {
    const rows = await (await openAt(location)).collection('rows', { key, indexes: { id: key } });
    const from = (first: number): Row[] => IDS.map((id) => ({ id: sign * (first + id + 1) }));
    await rows.putMany(from(0));
    const clearing = rows.clear({ reverse: sign < 0 });
    while (await rows.has(sign)) await realTime.nextTurn();
    await rows.putMany(from(COUNT));
    expect([await clearing, await rows.count()]).toEqual([COUNT, COUNT]);
  });

  test('close waits for an index query and for an offset', async () => {
    const database = await openAt(location);
    const rows = await database.collection('rows', { key, indexes: { id: key } });
    await rows.putMany(IDS.map((id) => ({ id })));
    const reads = Promise.all([rows.by.id.keys().toArray(), rows.keys({ offset: 1 }).toArray()]);
    await database.close();
    expect(await reads).toEqual([IDS, IDS.slice(1)]);
  });

  test('toArray pauses, does not show later writes, and outlasts close', async () => {
    const database = await openAt(location);
    await (await database.collection('rows', { key })).putMany(IDS.map((id) => ({ id })));
    let [count, countAtTurn] = [0, Infinity];
    let ending: Promise<unknown> | undefined;
    const migrate = (row: unknown): Row => {
      if ((count += 1) !== COUNT / 3) return row as Row;
      realTime.soon(() => {
        countAtTurn = count;
        ending = database.store
          .clear({ prefix: 'collections/rows/', reverse: true, limit: 10 })
          .then(() => database.close());
      });
      outlastSlice();
      return row as Row;
    };
    const rows = await database.collection('rows', { key, version: 2, migrate });
    count = 0;
    expect((await rows.values().toArray()).map(key)).toEqual(IDS);
    expect(countAtTurn).toBeLessThan(COUNT / 2);
    await ending;
  });
});
