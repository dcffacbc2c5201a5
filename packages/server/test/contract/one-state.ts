/** Rule 1: a read beside transfers shows the balances after some number of them. */
import { setImmediate } from 'node:timers/promises';

import type { Database } from '@htkv/open';
import { errorCode } from '@htkv/store';
import { expect } from 'vitest';

import { ACCOUNTS, accountsIn, type Account, type Round, type Scene } from './scene.ts';

type Accounts = Awaited<ReturnType<typeof accountsIn>>;

const IDS = Array.from({ length: ACCOUNTS }, (_, id) => id);
const any = (): boolean => true;

const CALLS: Readonly<
  Record<string, (accounts: Accounts, db: Database) => Promise<(Account | undefined)[]>>
> = {
  keys: (accounts) => accounts.values().toArray(),
  'filtered keys': (accounts) => accounts.values({ filter: any, reverse: true }).toArray(),
  'a page': async (accounts) => (await accounts.page({ limit: ACCOUNTS })).items,
  getMany: (accounts) => accounts.getMany(IDS),
  'an index': ({ by }) => by.balance.values().toArray(),
  'a filtered page of an index': async ({ by }) =>
    (await by.balance.page({ filter: any, limit: ACCOUNTS })).items,
  'a transaction': (accounts, db) =>
    db.transaction((tx) => accounts.in(tx).by.balance.values().toArray(), { attempts: 2 }),
};

const LOOPS: Readonly<Record<string, (accounts: Accounts) => AsyncIterable<Account>>> = {
  keys: (accounts) => accounts.values(),
  'filtered keys': (accounts) => accounts.values({ filter: any, reverse: true }),
  'an index': ({ by }) => by.balance.values(),
  'a reversed index': ({ by }) => by.balance.values({ reverse: true }),
};

/** Moves money between two distant accounts, and changes the model when it begins. */
async function transfer({ balances }: Scene, db: Database, accounts: Accounts, turn: number): Promise<void> {
  const from = turn % 50;
  const changes = [
    [from, -700],
    [ACCOUNTS - 1 - from, 700],
  ].map(([id, by]) => [id!, turn % 3 === 0 ? -by! : by!] as const);
  for (const [id, by] of changes) balances[id]! += by;
  await db.transaction(async (tx) => {
    for (const [id, by] of changes)
      await accounts.in(tx).update(id, ({ balance }) => ({ id, balance: balance + by }));
  });
}

function balancesOf(found: readonly (Account | undefined)[]): string {
  return found
    .toSorted((one, other) => one!.id - other!.id)
    .map((account) => account!.balance)
    .join();
}

export const callBesideTransfers: Round = async (scene) => {
  const { db, other } = scene.place.handles;
  const [accounts, written] = [await accountsIn(db), await accountsIn(other)];
  const [name, turn] = [scene.random.pick(Object.keys(CALLS)), scene.random.below(1000)];
  const states = [scene.balances.join()];
  const reading = { hasEnded: false };
  const write = async (): Promise<void> => {
    // Their number depends on the location, so the last puts back what they have moved.
    const before = [...scene.balances];
    while (!reading.hasEnded) {
      await transfer(scene, other, written, turn + states.length);
      states.push(scene.balances.join());
      await setImmediate();
    }
    await written.putMany(
      IDS.filter((id) => before[id] !== scene.balances[id]).map((id) => ({
        id,
        balance: (scene.balances[id] = before[id]!),
      })),
    );
  };
  const [found] = await Promise.all([
    CALLS[name]!(accounts, db).finally(() => (reading.hasEnded = true)),
    write(),
  ]);
  expect(states.includes(balancesOf(found)), name).toBe(true);
};

export const loopThatTransfers: Round = async (scene) => {
  const { random, place } = scene;
  const { db, other } = place.handles;
  const writer = random.pick([db, other]);
  const [accounts, written] = [await accountsIn(db), await accountsIn(writer)];
  const [name, turn, isKilled] = [random.pick(Object.keys(LOOPS)), random.below(1000), random.below(6) === 0];
  const [before, found] = [scene.balances.join(), [] as Account[]];
  try {
    for await (const account of LOOPS[name]!(accounts)) {
      if (found.push(account) <= 3) await transfer(scene, writer, written, turn + found.length);
      if (found.length === 4 && isKilled) await place.kill();
    }
  } catch (error) {
    if (isKilled && /^(?:ENGINE_SNAPSHOT_LOST|CLIENT_CLOSED|ENGINE_CLOSED)$/.test(errorCode(error) ?? ''))
      return;
    throw error;
  }
  expect(balancesOf(found) === before, name).toBe(true);
};
