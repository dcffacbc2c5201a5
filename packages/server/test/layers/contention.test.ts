/**
 * Every process has slow and fast callers, on contended keys and on others. On a simulated clock, each transaction commits within a
 * few attempts, contended calls wait for a bounded time, and all other calls do not wait at all.
 */
import { Resources } from '@htkv/development/resources';
import { forSeeds, numberOf } from '@htkv/development/trials';
import type { Database, DatabaseTransaction } from '@htkv/open';
import { expect, test } from 'vitest';

import { Clock, processesAt, TICK_MS, type Place } from './simulated-processes.ts';

const ATTEMPT_MS_MAX = 1_000;
/** Two plain attempts, one that an earlier reservation or a write in flight may spoil, and one more. */
const ATTEMPTS_MAX = 4;
const SLOW_CALLERS = 2;

interface Item {
  readonly id: string;
  readonly count: number;
}

function itemsOf(db: Database) {
  return db.collection('items', {
    key: ({ id }: Item) => id,
    indexes: { count: ({ count }: Item) => count },
  });
}

async function runModel(place: Place, seed: string): Promise<void> {
  using clock = new Clock();
  await using stack = new Resources();
  const processes = await processesAt(place, clock, stack);
  const faults: string[] = [];
  const added = { plain: 0, document: 0 };
  const slowCount = SLOW_CALLERS * processes.length;
  const state = { slowLeft: slowCount, filled: 0 };
  const allFilled = Promise.withResolvers<void>();

  const runProcess = async (db: Database, name: string): Promise<unknown> => {
    const items = await itemsOf(db);
    const increased = (item: Item): Item => ({ ...item, count: item.count + 1 });
    await items.putMany(['hot', 'replaced', name].map((id) => ({ id, count: 0 })));
    await db.put(['queue', 0], 0);
    // A process that filled the keys later would undo the additions of the others.
    if ((state.filled += 1) === processes.length) allFilled.resolve();
    await allFilled.promise;
    await clock.sleep(TICK_MS);

    const timed = async (what: string, waitMsMax: number, call: () => Promise<unknown>): Promise<void> => {
      const beganAt = clock.now;
      await call();
      if (clock.now - beganAt > waitMsMax) faults.push(`${what} took ${clock.now - beganAt} ms in ${name}`);
    };
    const transact = (what: string, body: (tx: DatabaseTransaction) => Promise<unknown>): Promise<void> =>
      db.transaction(async (tx) => {
        clock.events += 1;
        if (tx.attempt === ATTEMPTS_MAX + 1) faults.push(`${what} took too many attempts in ${name}`);
        await body(tx);
      });
    /** Each reads what fast callers write, and pauses before it writes. */
    const contended: Record<string, (pause: () => Promise<void>, what: string) => Promise<unknown>> = {
      'an addition': (pause, what) =>
        transact(what, async (tx) => {
          const count = (await tx.get<number>('count')) ?? 0;
          await Promise.all([tx.get('settings'), pause()]);
          await tx.put('count', count + 1);
        }).then(() => (added.plain += 1)),
      'a copy': (pause, what) =>
        transact(what, async (tx) => {
          const price = await tx.get('price');
          await pause();
          await tx.put(['copy', name, tx.attempt], price ?? 0);
        }),
      'a read of the first entry': (pause, what) =>
        transact(what, async (tx) => {
          const first = await tx.entries({ prefix: ['queue'], limit: 1 }).toArray();
          await pause();
          await tx.put(['first', name], first.length);
        }),
      'an addition to a document': (pause, what) =>
        transact(what, async (tx) => {
          const item = await items.in(tx).get('hot');
          await pause();
          await items.in(tx).put(increased(item!));
        }).then(() => (added.document += 1)),
      'a rewrite of a document': (pause, what) =>
        transact(what, async (tx) => {
          await items.in(tx).update('replaced', increased);
          await pause();
        }),
    };
    const rivals: Record<string, () => Promise<unknown>> = {
      'a put': () => db.put('price', clock.now),
      'a read that follows writes of its handle': () => db.getMany(['price', 'count']),
      'a put of the first entry': () => db.put(['queue', 0], clock.now),
      'an update': () => db.update<number>('count', (count = 0) => count + 1).then(() => (added.plain += 1)),
      'an update of a document': () => items.update('hot', increased).then(() => (added.document += 1)),
      'a put of a document': () => items.put({ id: 'replaced', count: clock.now }),
    };
    const unrelated: Record<string, () => Promise<unknown>> = {
      'a read': () => db.get('settings'),
      'a query of contended values': () => db.entries({ gte: 'count', lte: 'price' }).toArray(),
      'a query': () => items.by.count.values().toArray(),
      'an update of another document': () => items.update(name, increased),
      'a put beyond the limit': () => db.put(['queue', 1], 0),
      'a transaction that shares a read': () =>
        db.transaction(async (tx) => tx.put(['own', name], (await tx.get('settings')) ?? 0)),
    };

    // A call waits at most for one attempt of each slow caller, once in each of its own attempts.
    const waitMsMax = ATTEMPTS_MAX * slowCount * ATTEMPT_MS_MAX;
    const slow = async (index: number): Promise<void> => {
      let draws = 0;
      const draw = (count: number): number => numberOf(`${seed} ${name} ${index} ${(draws += 1)}`) % count;
      for (let round = 0; round < 2; round += 1) {
        const [what, call] = Object.entries(contended)[draw(Object.keys(contended).length)]!;
        const pauseMs = TICK_MS * (1 + draw(ATTEMPT_MS_MAX / TICK_MS));
        await timed(what, waitMsMax + ATTEMPTS_MAX * pauseMs, () => call(() => clock.sleep(pauseMs), what));
      }
      state.slowLeft -= 1;
    };
    const repeat = async (what: string, limitMs: number, call: () => Promise<unknown>): Promise<void> => {
      for (let round = 0; state.slowLeft > 0; round += 1) {
        await timed(what, limitMs, call);
        await clock.sleep(TICK_MS * (1 + (numberOf(`${seed} ${name} ${what} ${round}`) % 4)));
      }
    };
    return Promise.all([
      ...Array.from({ length: SLOW_CALLERS }, (_, index) => slow(index)),
      repeat('a fast addition', waitMsMax, () =>
        contended['an addition']!(() => clock.sleep(0), 'a fast addition'),
      ),
      ...Object.entries(rivals).map(([what, call]) => repeat(what, waitMsMax, call)),
      ...Object.entries(unrelated).map(([what, call]) => repeat(what, 0, call)),
    ]);
  };

  await clock.runUntil(
    Promise.all(processes.map((db, index) => runProcess(db, `process ${index}`))),
    processes.slice(1),
  );
  const hot = await (await itemsOf(processes[0]!)).get('hot');
  expect([faults, await processes[0]!.get('count'), hot?.count]).toEqual([[], added.plain, added.document]);
}

test.for<Place>(['memory', 'a directory', 'a server'])(
  'in %s, contention delays only what it concerns',
  async (place) => {
    await forSeeds('contention', place === 'memory' ? 6 : 1, (seed) => runModel(place, seed));
  },
);
