/** Proves that quick transactions of one thread run once, and that waiting for a turn changes nothing else that a callback can see. */
import { AsyncLocalStorage } from 'node:async_hooks';

import { moment } from '@htkv/development/real-time';
import { rejectionOf } from '@htkv/development/results';
import { open, type Database, type DatabaseTransaction } from '@htkv/open';
import { errorCode } from '@htkv/state';
import { realTime } from '@htkv/store/internal';
import { expect, test, vi } from 'vitest';

type Body = (tx: DatabaseTransaction, index: number) => unknown;

function together(db: Database, count: number, body: Body): Promise<unknown[]> {
  return Promise.all(Array.from({ length: count }, (_, index) => db.transaction((tx) => body(tx, index))));
}

async function add(tx: DatabaseTransaction): Promise<number> {
  await tx.put('count', ((await tx.get<number>('count')) ?? 0) + 1);
  return tx.attempt;
}

test('callbacks that await only the store run once, whichever call comes first', async () => {
  // A range that takes long lets the event loop run, which ends its turn.
  using _ = vi.spyOn(performance, 'now').mockReturnValue(moment());
  await using db = await open(':memory:');
  const orders = await db.collection('orders', {
    key: ({ id }: { id: number }) => id,
    indexes: { newest: ({ id }) => -id },
  });
  await orders.put({ id: 0 });
  const firstCalls: Body[] = [
    (tx) => tx.update<number>('other', (count = 0) => count + 1),
    (tx, index) => tx.put(['own', index], 1),
    (tx) => tx.count(),
    (tx, index) =>
      db
        .queue('jobs')
        .in(tx)
        .add({}, { id: `job ${index}` }),
    async (tx) => {
      const [last] = await orders.in(tx).by.newest.values({ limit: 1 }).toArray();
      await orders.in(tx).add({ id: last!.id + 1 });
    },
  ];
  for (const call of firstCalls) {
    const attempts = await together(db, 20, async (tx, index) => (await call(tx, index), add(tx)));
    expect(new Set(attempts), String(call)).toEqual(new Set([1]));
  }
  expect([await db.get('count'), await orders.count()]).toEqual([100, 21]);
});

test('a callback starts in the call, and keeps its asynchronous context', async () => {
  await using db = await open(':memory:');
  const context = new AsyncLocalStorage<number>();
  const started: number[] = [];
  const seen = [0, 1, 2].map((index) =>
    context.run(index, () =>
      db.transaction((tx) => (started.push(index), tx.update('key', () => context.getStore()))),
    ),
  );
  expect(started).toEqual([0, 1, 2]);
  expect(await Promise.all(seen)).toEqual([0, 1, 2]);
});

test('updates of different keys see the variables of their calls, and what follows them takes turns', async () => {
  await using db = await open(':memory:');
  const rows = await db.collection('rows', { key: ({ id }: { id: number }) => id });
  for (const round of [0, 1]) {
    const row = { id: 0, part: 0 };
    const calls = [];
    for (; row.id < 5; row.id += 1)
      calls.push(
        db.transaction(async (tx) => {
          const updates = [
            rows
              .in(tx)
              .update(row.id, () => ({ ...row }), { initial: row })
              .then(({ id }) => id),
          ];
          for (row.part = 0; row.part < 2; row.part += 1)
            updates.push(tx.update([row.id, row.part], () => 10 * row.id + row.part));
          return [...(await Promise.all(updates)), await add(tx)];
        }),
      );
    expect(await Promise.all(calls), `round ${round}`).toEqual(
      [0, 1, 2, 3, 4].map((id) => [id, 10 * id, 10 * id + 1, 1]),
    );
  }
  expect(await db.get('count')).toBe(10);
});

test('once updates of several busy keys have conflicted, they run once', async () => {
  await using db = await open(':memory:');
  const updates = (): Promise<unknown[]> =>
    together(db, 20, async (tx, index) => {
      await tx.update<number>(index % 4, (count = 0) => count + 1);
      return add(tx);
    });
  expect(await updates()).toContain(2);
  expect(new Set(await updates())).toEqual(new Set([1]));
});

test.for([0, 10])(
  'past conflicts do not delay the callbacks of updates of the keys from %i on',
  async (id) => {
    await using db = await open(':memory:');
    await together(db, 4, async (tx, index) => {
      for (const key of [index, index + 1]) await tx.update<number>(key, (count = 0) => count + 1);
    });
    const calls = [];
    for (const row = { id }; row.id < id + 3; row.id += 1)
      calls.push(
        db.transaction((tx) => Promise.all([0, 100].map((more) => tx.update(row.id + more, () => row.id)))),
      );
    expect(await Promise.all(calls)).toEqual([id, id + 1, id + 2].map((each) => [each, each]));
  },
);

test('an update sees the variables of its call behind calls that are not awaited, and follows them', async () => {
  await using db = await open(':memory:');
  const rows = await db.collection('rows', {
    key: ({ id }: { id: number; name: string }) => id,
    indexes: { name: { of: ({ name }) => name, unique: true } },
  });
  await rows.put({ id: -1, name: 'taken' });
  const calls = [];
  for (const row = { id: 0 }; row.id < 3; row.id += 1)
    calls.push(
      db.transaction((tx) =>
        Promise.all([
          tx.get(row.id),
          tx.put(row.id, 10),
          tx.getMany([row.id]),
          tx.entries({ gte: row.id, lte: row.id }).toArray(),
          rejectionOf(rows.in(tx).put({ id: row.id, name: 'taken' })),
          tx.update<number>(row.id, (count = 0) => count + row.id),
        ]),
      ),
    );
  expect(await Promise.all(calls)).toEqual(
    [10, 11, 12].map((sum) => [undefined, undefined, [10], [[sum - 10, 10]], 'DOCUMENTS_NOT_UNIQUE', sum]),
  );
  expect(await db.getMany([0, 1, 2])).toEqual([10, 11, 12]);
});

test('a write in reaction to a read fails the transaction whether or not the attempt has waited', async () => {
  await using db = await open(':memory:');
  const ended = [0, 1, 2, 3].map((index) =>
    db
      .transaction((tx) => {
        void tx.put('begun', index);
        tx.get('key')
          .then(() => tx.put(index, 1))
          .catch(() => undefined);
      })
      .catch(errorCode),
  );
  expect(await Promise.all(ended)).toEqual(ended.map(() => 'ENGINE_TRANSACTION_ENDED'));
  expect(await db.count()).toBe(0);
});

test('calls that are not awaited keep their order, and end before the attempt', async () => {
  await using db = await open(':memory:');
  const results = await together(db, 4, (tx, index) => {
    const before = tx.get('key');
    void tx.update('key', () => index);
    const [updated, listed] = [tx.get('key'), index < 3 && tx.entries().toArray()];
    void tx.put('key', index + 10);
    return index < 3 ? Promise.all([before, updated, listed]) : [before];
  });
  expect(results[2]).toEqual([11, 2, [['key', 2]]]);
  expect(await (results[3] as unknown[])[0]).toBe(12);
  expect(await db.get('key')).toBe(13);
});

test('a write of bytes does not overtake a read that waits', async () => {
  await using db = await open(':memory:');
  const values = await db.collection('values', { key: ({ id }: { id: number }) => id });
  const seen = [0, 1, 2].map((index) =>
    db.store.transaction(async (tx) => {
      const [, before] = [values.in(tx).get(0), tx.get(`own ${index}`), tx.put(`own ${index}`, 'written')];
      return [await before, await tx.has(`own ${index}`)];
    }),
  );
  expect(await Promise.all(seen)).toEqual([0, 1, 2].map(() => [undefined, true]));
});

test('a failure after a wait fails the transaction unless it was awaited', async () => {
  await using db = await open(':memory:');
  const fail = (tx: DatabaseTransaction): Promise<unknown> => tx.update('key', () => JSON.parse('{'));
  const ended = await Promise.allSettled([
    db.transaction(add),
    db.transaction((tx) => void fail(tx)),
    db.transaction((tx) => fail(tx).catch(() => add(tx))),
  ]);
  expect(ended.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
  expect(await db.get('count')).toBe(2);
});

test.for<[string, (tx: DatabaseTransaction) => unknown]>([
  ['the event loop', () => realTime.nextTurn()],
  ['microtasks', () => undefined],
  ['its own reads', (tx) => tx.get('flag')],
])('a callback that waits for a later one by awaiting %s lets it run', async ([, step]) => {
  await using db = await open(':memory:');
  const state = { isDone: false };
  await together(db, 2, async (tx, index) => {
    await tx.get('flag');
    if (index === 1) state.isDone = true;
    while (!state.isDone) await step(tx);
  });
  expect(state.isDone).toBe(true);
});

test('nested transactions end under fake timers, and close() waits for a burst', async () => {
  const db = await open(':memory:');
  vi.useFakeTimers();
  try {
    const burst = together(db, 600, add);
    await together(db, 3, async (tx) => (await tx.get('outer'), tx.outside(() => db.transaction(add))));
    const last = together(db, 600, add);
    await Promise.all([burst, db.close()]);
    expect(await last).toHaveLength(600);
  } finally {
    vi.useRealTimers();
  }
});

test('a burst commits in order, and lets the event loop run', async () => {
  await using db = await open(':memory:');
  const burst = together(db, 1_000, (tx) => tx.update<number>('count', (count = 0) => count + 1));
  await realTime.nextTurn();
  expect(await db.get('count')).toBeLessThan(1_000);
  expect(await burst).toEqual(Array.from({ length: 1_000 }, (_, index) => index + 1));
});

test('a burst on one store does not hold up the transactions of another', async () => {
  await using busy = await open(':memory:');
  await using quiet = await open(':memory:');
  const burst = together(busy, 2_000, add);
  await together(quiet, 3, add);
  expect(await busy.get('count')).toBeLessThan(1_000);
  await burst;
});

test('close() finishes a burst that outlasts its grace period', async () => {
  const db = await open(':memory:');
  const burst = together(db, 2_000, add);
  const later = vi
    .spyOn(realTime, 'later')
    .mockImplementation((_, task) => (realTime.soon(task), () => undefined));
  try {
    await db.close();
  } finally {
    later.mockRestore();
  }
  expect(await burst).toHaveLength(2_000);
});
