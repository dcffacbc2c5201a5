/**
 * Concurrent callers append their numbers to lists, with pauses that keep or end their turns. The final lists give the order of all
 * writes, and the dependencies between the calls must have no cycle, also with those of real time.
 */
import { setImmediate } from 'node:timers/promises';

import { randomOf, type Random } from '@htkv/development/damage';
import { forSeeds } from '@htkv/development/trials';
import type { Database, DatabaseTransaction } from '@htkv/open';
import { expect, test } from 'vitest';

import { handlesAt, isRemote, LOCATIONS } from '../locations.ts';

/** The first half are plain values, and the others documents. */
const KEYS = [0, 1, 2, 3, 4, 5];
const [CALLERS, CALLS] = [10, 8];
const REFUSAL = new Error('refused by the callback');
const NESTED = 100;

interface List {
  readonly key: number;
  readonly ids: readonly number[];
}

/** An attempt, or a call outside a transaction. */
interface Call {
  readonly id: number;
  readonly reads: Map<number, readonly number[]>;
  readonly appended: Set<number>;
  /** Steps of a counter. A discarded attempt has no end. */
  readonly began: number;
  ended: number;
  isCommitted: boolean;
  /** Whether it is the callback of an `update` outside a transaction. */
  readonly isUpdate: boolean;
}

async function pause(random: Random): Promise<void> {
  const kind = random.below(12);
  if (kind === 0) await setImmediate();
  for (let left = kind < 3 ? random.below(70) : 0; left > 0; left -= 1) await Promise.resolve();
}

function listsOf(db: Database) {
  return db.collection('lists', {
    key: ({ key }: List) => key,
    indexes: { length: ({ ids }) => ids.length },
  });
}

async function runCaller(db: Database, random: Random, calls: Call[], clock: { now: number }): Promise<void> {
  const lists = await listsOf(db);
  const begin = (began: number, isUpdate = false): Call => {
    const call = { id: calls.length, reads: new Map(), appended: new Set<number>(), began, isUpdate };
    return (calls[call.id] = { ...call, ended: Infinity, isCommitted: false });
  };
  const see = (call: Call, list: List | undefined): List => {
    const { key, ids } = list!;

    if (!call.reads.has(key)) call.reads.set(key, ids);
    return list!;
  };
  const longer = (call: Call, list: List | undefined): List => {
    const { key, ids } = see(call, list);
    call.appended.add(key);
    return { key, ids: [...ids, call.id] };
  };
  const step = async (tx: DatabaseTransaction, call: Call, key: number, kind: number): Promise<unknown> => {
    const change = (list: List | undefined): List => longer(call, list);
    const get = (): Promise<List | undefined> => (key < 3 ? tx.get<List>(key) : lists.in(tx).get(key));
    if (kind === 0)
      return (await tx.entries<List>({ lt: NESTED }).toArray()).map(([, list]) => see(call, list));
    if (kind === 1) return (await lists.in(tx).by.length.values().toArray()).map((list) => see(call, list));
    if (kind < 5) return see(call, await get());
    if (kind < 8) return key < 3 ? tx.update<List>(key, change) : lists.in(tx).update(key, change);
    const list = change(await get());
    return key < 3 ? tx.put(key, list) : lists.in(tx).put(list);
  };
  for (let round = 0; round < CALLS; round += 1) {
    const began = (clock.now += 1);
    const first = random.below(KEYS.length);
    const plan = KEYS.slice(random.below(5)).map((key) => [(first + key) % KEYS.length, random.below(11)]);
    const ending = random.below(10);
    let call: Call | undefined;
    const body = async (tx: DatabaseTransaction): Promise<void> => {
      const own = (call = begin(began));
      for (const [key, kind] of plan) await step(tx, own, key!, kind!).then(() => pause(random));
      if (ending === 1)
        await tx.outside(() =>
          db.transaction((inner) => inner.update<number>(NESTED, (count = 0) => count + 1)),
        );
      if (ending === 2) throw REFUSAL;
    };
    try {
      if (ending === 0)
        await lists.update(3 + (first % 3), (list) => longer((call = begin(began, true)), list));
      else await db.transaction(body);
      call!.isCommitted = true;
    } catch (error) {
      if (error !== REFUSAL) throw error;
    }
    call!.ended = clock.now += 1;
    await pause(random);
  }
}

function isDiscardedUpdate({ isUpdate, isCommitted }: Call): boolean {
  return isUpdate && !isCommitted;
}

/** Updates of one key share an attempt, in which each sees the results of those before it. They are discarded together. */
function withoutGroup(ids: readonly number[], calls: readonly Call[]): readonly number[] {
  return ids.slice(0, ids.findLastIndex((id) => !isDiscardedUpdate(calls[id]!)) + 1);
}

/** The calls that no serial order can place. */
function inCycles(calls: readonly Call[], final: ReadonlyMap<number, readonly number[]>): number[] {
  const before = new Map(calls.map(({ id }) => [id, new Set<number>()]));
  for (const call of calls) {
    for (const other of calls) if (other.ended < call.began) before.get(call.id)!.add(other.id);
    for (const [key, seen] of call.reads) {
      const ids = isDiscardedUpdate(call) ? withoutGroup(seen, calls) : seen;
      const all = final.get(key)!;
      expect(all.slice(0, ids.length)).toEqual(ids);
      if (ids.length > 0) before.get(call.id)!.add(ids.at(-1)!);
      const next = all[ids.length];
      if (call.isCommitted && call.appended.has(key)) expect(next).toBe(call.id);
      else if (next !== undefined) before.get(next)!.add(call.id);
    }
  }
  for (let size = -1; size !== before.size;) {
    size = before.size;
    for (const [id, earlier] of before)
      if ([...earlier].every((each) => !before.has(each))) before.delete(id);
  }
  return [...before.keys()];
}

test.for(LOCATIONS)('in %s, concurrent calls have a serial order', async (location) => {
  const handles = await handlesAt(location);
  const [db] = handles;
  await forSeeds('serial history', 2, async (seed) => {
    const lists = await listsOf(db);
    for (const key of KEYS) await (key < 3 ? db.put(key, { key, ids: [] }) : lists.put({ key, ids: [] }));
    const [calls, clock] = [[] as Call[], { now: 0 }];
    const callers = Array.from({ length: CALLERS }, (_, index) =>
      runCaller(handles[index % 4 === 3 ? 1 : 0], randomOf(`${seed} ${index}`), calls, clock),
    );
    await Promise.all(callers);
    const found = await Promise.all(KEYS.map((key) => (key < 3 ? db.get<List>(key) : lists.get(key))));
    const final = new Map(found.map((list) => [list!.key, list!.ids]));
    expect([...final.values()].flat().filter((id) => !calls[id]!.isCommitted)).toEqual([]);
    // Only over a network may a discarded attempt have seen several states.
    expect(
      inCycles(
        calls.filter(({ ended }) => !isRemote(location) || ended < Infinity),
        final,
      ),
    ).toEqual([]);
  });
});
