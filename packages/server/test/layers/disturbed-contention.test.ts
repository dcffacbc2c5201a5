/**
 * The model of `contention.test.ts` with a paused process, timeouts and bursts. It bounds the sum of the waits and the number of
 * comparisons, and requires that writes are direct again when a conflict is over.
 */
import { randomOf, type Random } from '@htkv/development/damage';
import { Resources } from '@htkv/development/resources';
import { forSeeds } from '@htkv/development/trials';
import type { Database, DatabaseTransaction } from '@htkv/open';
import { backendOf, realTime, Span } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { CALL_TIMEOUT_MS, Clock, processesAt, silence, TICK_MS, type Place } from './simulated-processes.ts';

const LOCAL_PLACES: readonly Place[] = ['memory', 'a directory'];

interface Scene {
  readonly clock: Clock;
  /** The first has the engine. */
  readonly processes: readonly Database[];
  readonly random: Random;
}

async function play(
  place: Place,
  seed: string,
  act: (scene: Scene) => Promise<void>,
  isImpatient = false,
): Promise<void> {
  using clock = new Clock();
  await using stack = new Resources();
  const processes = await processesAt(place, clock, stack, isImpatient);
  await clock.runUntil(act({ clock, processes, random: randomOf(seed) }), processes.slice(1));
}

/** Adds one to the total of its group, and conflicts with the others of that group. */
interface Addition {
  readonly add: (tx: DatabaseTransaction, group: number, pause: () => unknown) => Promise<void>;
  readonly total: (db: Database, group: number) => Promise<unknown>;
}

const ADDITIONS: Record<string, Addition> = {
  key: {
    async add(tx, group, pause) {
      const count = (await tx.get<number>([group, 'count'])) ?? 0;
      await pause();
      await tx.put([group, 'count'], count + 1);
    },
    total: (db, group) => db.get([group, 'count']),
  },
  range: {
    async add(tx, group, pause) {
      const [[, last] = []] = await tx
        .entries<number>({ prefix: [group, 'log'], reverse: true, limit: 1 })
        .toArray();
      await pause();
      await tx.put([group, 'log', (last ?? 0) + 1], (last ?? 0) + 1);
    },
    total: (db, group) => db.count({ prefix: [group, 'log'] }),
  },
};

function times<Result>(count: number, start: (index: number) => Promise<Result>): Promise<Result[]> {
  return Promise.all(Array.from({ length: count }, (_, index) => start(index)));
}

/** Loses twice to its own writes, and then keeps `key` reserved for `durationMs`. Resolves once it has the reservation. */
async function reserve(
  { clock }: Scene,
  db: Database,
  key: string,
  durationMs: number,
): Promise<{ ended: Promise<void> }> {
  const reserved = Promise.withResolvers<void>();
  const ended = db.transaction(async (tx) => {
    await Promise.all([tx.get(key), tx.get('spoilt')]);
    if (tx.attempt < 3) await tx.outside(() => db.put('spoilt', tx.attempt));
    if (tx.attempt === 3) reserved.resolve();
    await clock.sleep(tx.attempt === 3 ? durationMs : 0);
    await tx.put('report', tx.attempt);
  });
  await reserved.promise;
  return { ended };
}

test('a paused process delays the others by one reservation in all', async () => {
  await forSeeds('paused', 2, (seed) =>
    play('a directory', seed, async ({ clock, processes, random }) => {
      const [paused, others] = [processes[2]!, processes.slice(0, 2)];
      const { add, total } = random.pick(Object.values(ADDITIONS));
      const [groups, each, attemptMs] = [
        1 + random.below(3),
        8 + random.below(5),
        TICK_MS * (1 + random.below(2)),
      ];
      const backlog = times(groups * each, (index) =>
        paused.transaction((tx) => add(tx, index % groups, () => clock.sleep(attemptMs))),
      );
      await clock.sleep(attemptMs * (3 + random.below(2)));
      const pausedAt = clock.now;
      {
        using _ = silence(paused);
        for (let index = 0; index < 3 * groups; index += 1)
          await random.pick(others).transaction((tx) => add(tx, index % groups, () => clock.sleep(0)));
      }
      const waitedMs = clock.now - pausedAt;
      await backlog;
      expect(waitedMs).toBeGreaterThan(0);
      expect(waitedMs).toBeLessThanOrEqual(1_000 + 2 * attemptMs + TICK_MS);
      expect(await times(groups, (group) => total(paused, group))).toEqual(Array(groups).fill(each + 3));
    }),
  );
});

test.for(LOCAL_PLACES)(
  'in %s, attempts that outlast a plain reservation commit on a busy key',
  async (place) => {
    await play(place, 'slow', async ({ clock, processes }) => {
      const db = processes.at(-1)!;
      const state = { isOver: false, attemptsMax: 0 };
      const writer = async (): Promise<void> => {
        while (!state.isOver) await processes[0]!.put('busy', clock.now).then(() => clock.sleep(TICK_MS));
      };
      const writing = writer();
      await times(3, async (index) => {
        // The last loses its first attempt while another has asked for a reservation.
        await clock.sleep(index === 2 ? 2_000 : 0);
        await db.transaction(async (tx) => {
          state.attemptsMax = Math.max(state.attemptsMax, tx.attempt);
          state.isOver ||= tx.attempt > 4;
          await Promise.all([tx.get('busy'), clock.sleep(1_500)]);
          await tx.put('busy', index);
        });
      });
      state.isOver = true;
      await writing;
      expect(state.attemptsMax).toBeLessThanOrEqual(4);
    });
  },
);

test('a write that has timed out does not land after a read that missed it', async () => {
  const grants: Record<string, (db: Database, credit: number) => Promise<unknown>> = {
    put: (db, credit) => db.put('credit', credit + 1),
    transaction: (db, credit) => db.transaction((tx) => tx.put('credit', credit + 1)),
    update: (db) => db.update<number>('credit', (credit = 0) => credit + 1),
  };
  const act = async (scene: Scene): Promise<void> => {
    const { processes, random } = scene;
    for (const [name, grant] of Object.entries(grants))
      for (const cause of ['a reservation', 'a reservation in the owner', 'a paused owner']) {
        const writer = processes[cause === 'a reservation in the owner' ? 0 : 1]!;
        const other = random.pick(processes.filter((each) => each !== writer));
        const before = random.below(1000);
        await other.put('credit', before);
        const silent = cause === 'a paused owner' ? silence(writer) : undefined;
        const holder = silent
          ? undefined
          : await reserve(scene, other, 'credit', CALL_TIMEOUT_MS + 3 * TICK_MS);
        // An update cannot even read from a paused owner.
        const code = silent && name === 'update' ? 'CLIENT_UNREACHABLE' : 'CLIENT_COMMIT_UNKNOWN';
        await expect(grant(writer, before)).rejects.toMatchObject({ code });
        const seen = await (silent ? other : random.pick(processes)).get('credit');
        silent?.[Symbol.dispose]();
        await holder?.ended;
        expect([seen, await writer.get('credit')], `${name} beside ${cause}`).toEqual([before, before]);
      }
  };
  await forSeeds('timeouts', 1, (seed) => play('a directory', seed, act, true));
});

test.for(LOCAL_PLACES)(
  'in %s, a burst takes few comparisons for each transaction, and many turns',
  async (place) => {
    const { overlaps } = Span.prototype as { overlaps: (this: Span, from: string, to: string) => boolean };
    let comparisons = 0;
    // A spy would keep every call.
    Span.prototype.overlaps = function (from, to) {
      comparisons += 1;
      return overlaps.call(this, from, to);
    };
    onTestFinished(() => void (Span.prototype.overlaps = overlaps));
    const act = async ({ clock, processes, random }: Scene, { add, total }: Addition): Promise<void> => {
      const db = random.pick(processes.slice(0, 2));
      const [count, groups] = [1_024, random.pick([1, 2, 32, 128])];
      let [retries, retriesMax] = [0, 0];
      let nextTurn: Promise<undefined> | undefined;
      const pause = async (tx: DatabaseTransaction): Promise<void> => {
        clock.events += 1;
        if (tx.attempt > 1) retriesMax = Math.max(retriesMax, (retries += 1));
        // A quicker callback would keep its turn, and never conflict. All go on together.
        if (tx.attempt < 3) await (nextTurn ??= realTime.nextTurn().then(() => (nextTurn = undefined)));
      };
      comparisons = 0;
      const state = { isOver: false };
      const burst = times(count, (index) => db.transaction((tx) => add(tx, index % groups, () => pause(tx))));
      const end = (): boolean => (state.isOver = true);
      for (burst.then(end, end); !state.isOver; retries = 0) await realTime.nextTurn();
      await burst;
      expect(await times(groups, (group) => total(db, group))).toEqual(Array(groups).fill(count / groups));
      // Single keys are found without comparing them.
      if (add === ADDITIONS['range']!.add) expect(comparisons).toBeGreaterThan(0);
      expect(comparisons / count).toBeLessThan(20 * Math.log2(count));
      // A guest's retries follow the owner's replies.
      if (db === processes[0]) expect(retriesMax).toBeLessThanOrEqual(count / 2);
    };
    for (const [name, addition] of Object.entries(ADDITIONS))
      await forSeeds(`burst ${name}`, 1, (seed) => play(place, seed, (scene) => act(scene, addition)));
  },
);

test.for(LOCAL_PLACES)(
  'in %s, writes are direct beside a reservation, and after one of their own key',
  async (place) => {
    const act = async (scene: Scene): Promise<void> => {
      const { clock, processes, random } = scene;
      const db = processes[0]!;
      type Item = { readonly id: string; readonly count: number };
      const items = await db.collection('items', {
        key: ({ id }: Item) => id,
        indexes: { count: ({ count }: Item) => count },
      });
      await items.put({ id: 'hot', count: 0 });
      const writes: Record<string, (round: number) => Promise<unknown>> = {
        update: () => db.update<number>('hot', (count = 0) => count + 1),
        'update of a document': () => items.update('hot', (item) => ({ ...item, count: item.count + 1 })),
        'put of a document': (count) => items.put({ id: 'hot', count }),
      };
      const local = backendOf(db.store).local()!;
      const reads: Record<string, (tx: DatabaseTransaction) => Promise<unknown>> = {
        key: (tx) => Promise.all([tx.get('hot'), items.in(tx).get('hot')]),
        index: (tx) => Promise.all([tx.get('hot'), items.in(tx).by.count.values().toArray()]),
      };
      for (const [name, write] of Object.entries(writes)) {
        const [callers, rounds] = [3 + random.below(6), 12];
        /** The share of the later writes that were direct, of callers that never pause. */
        const directShare = async (): Promise<number> => {
          let direct = 0;
          using commit = vi.spyOn(local, 'commit');
          await times(callers, async () => {
            for (let round = 0; round < rounds; round += 1) {
              commit.mockClear();
              const written = write(round);
              if (round >= rounds / 2 && commit.mock.results[0]?.value !== undefined) direct += 1;
              clock.events += 1;
              await written;
            }
          });
          return direct / ((callers * rounds) / 2);
        };
        const { ended } = await reserve(scene, random.pick(processes), 'unrelated', 3 * TICK_MS);
        const beside = await directShare();
        await ended;
        const [holder, read] = [random.pick(processes), random.pick(Object.values(reads))];
        const rivals = times(4, () =>
          holder.transaction(async (tx) => {
            await Promise.all([
              read(tx),
              tx.update<number>('rivals', (count = 0) => count + 1),
              clock.sleep(TICK_MS),
            ]);
          }),
        );
        // The last two have reserved by then.
        await clock.sleep(3 * TICK_MS);
        expect(local.reservations!.isIdle).toBe(false);
        expect([beside, await directShare()], name).toEqual([1, 1]);
        await rivals;
      }
    };
    await forSeeds('direct', 1, (seed) => play(place, seed, act));
  },
);

test.for(LOCAL_PLACES)('in %s, an update of a reserved key reads it only in its turn', async (place) => {
  await play(place, 'turn', async (scene) => {
    const db = scene.processes[0]!;
    const { ended } = await reserve(scene, db, 'report', 3 * TICK_MS);
    const seen: unknown[] = [];
    await Promise.all([ended, db.update('report', (value) => seen.push(value))]);
    expect(seen).toEqual([3]);
  });
});
