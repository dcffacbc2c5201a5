/** Runs the same seeded programs in every location, and compares them with a sequential store. See docs/reference/contract.md. */
import { randomOf } from '@htkv/development/damage';
import { forSeeds } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { LOCATIONS } from '../locations.ts';
import { settableClock } from '../settable-clock.ts';
import { callsTogether } from './call-order.ts';
import { callBesideTransfers, loopThatTransfers } from './one-state.ts';
import {
  changedIndex,
  clockIsCorrected,
  killAfterRead,
  timePasses,
  transactionWithMistake,
  withResumedWatch,
} from './other-rules.ts';
import { placeAt } from './place.ts';
import { ACCOUNTS, accountsIn, itemsIn, type Round, type Scene } from './scene.ts';

/** Each program has these, in its own order. */
const ROUNDS: readonly (readonly [name: string, round: Round, times: number])[] = [
  ['calls together', callsTogether, 8],
  ['watched calls', withResumedWatch(callsTogether), 1],
  ['a call beside transfers', callBesideTransfers, 3],
  ['a loop that transfers', loopThatTransfers, 2],
  ['a transaction with a mistake', transactionWithMistake, 3],
  ['a kill after a read', withResumedWatch(killAfterRead), 1],
  ['a changed index', changedIndex, 2],
  ['time passes', withResumedWatch(timePasses), 1],
  ['the clock is corrected', clockIsCorrected, 1],
];

/** A read-only handle shows what the others have written. */
async function compareWithModel({ place, values, items }: Scene): Promise<void> {
  const { reader } = place.handles;
  expect(new Map(await reader.entries().toArray())).toEqual(values);
  const stored = await itemsIn(place.handles.other);
  expect(new Map(await stored.entries().toArray())).toEqual(items);
  expect(new Map(await stored.by.rank.entries().toArray())).toEqual(items);
}

test.for(LOCATIONS)('in %s, programs observe what a sequential store would show', async (location) => {
  const setClock = settableClock();
  let [aheadMs, count] = [0, 0];
  await forSeeds('contract', 4, async (seed) => {
    await using place = await placeAt(location);
    const random = randomOf(seed);
    const scene: Scene = {
      location,
      place,
      random,
      values: new Map(),
      items: new Map(),
      balances: Array.from({ length: ACCOUNTS }, (_, id) => id),
      moveClock: (ms) => setClock((aheadMs += ms)),
      fresh: () => (count += 1),
    };
    await (
      await accountsIn(place.handles.db)
    ).putMany(scene.balances.map((balance, id) => ({ id, balance })));
    const left = ROUNDS.flatMap((round) => Array.from({ length: round[2] }, () => round));
    while (left.length > 0) {
      const [name, round] = left.splice(random.below(left.length), 1)[0]!;
      try {
        await round(scene);
        await compareWithModel(scene);
      } catch (error) {
        (error as Error).message = `${name}: ${(error as Error).message}`;
        throw error;
      }
    }
    const accounts = await (await accountsIn(place.handles.db)).values().toArray();
    expect(accounts.map(({ balance }) => balance)).toEqual(scene.balances);
  });
});
