/** A write that races with the end of its transaction is committed, is refused, or fails the transaction, on every store. */
import { openQueue } from '@htkv/coordination';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { Resources } from '@htkv/development/resources';
import { collection } from '@htkv/documents';
import { PlainValues } from '@htkv/documents/internal';
import { errorCode, prefixed } from '@htkv/engine';
import type { DatabaseTransaction } from '@htkv/open';
import { addLastStep, joinTransaction, type PrefixedTransaction } from '@htkv/store/internal';
import { expect, onTestFinished, test } from 'vitest';

import { SAME_AS_ENGINE, STORE_NAMES, STORES } from './stores.ts';

interface Write {
  readonly make: (tx: DatabaseTransaction, key: string) => unknown;
  readonly isMade: (key: string) => boolean | Promise<boolean>;
}

const ENDED = 'ENGINE_TRANSACTION_ENDED';
/** Microtasks after an event; beyond these, only the next macrotask differs. */
const DELAYS = [...Array(20).keys(), 'macrotask'] as const;

async function after(event: unknown, delay: (typeof DELAYS)[number]): Promise<void> {
  await event;
  if (delay === 'macrotask') await new Promise(setImmediate);
  else for (let left = delay; left > 0; left -= 1) await Promise.resolve();
}

test.for(STORE_NAMES.filter((name) => !SAME_AS_ENGINE.has(name)))('%s', async (name) => {
  const [directory, resources] = [freshDirectory(), new Resources()];
  onTestFinished(() => resources.close());
  const { store } = await STORES[name]!.open(directory, resources.use);
  const [values, raw, jobs] = [new PlainValues(store), prefixed(store, 'raw/'), openQueue(store, 'jobs')];
  const words = await collection(store, 'words', {
    key: (word: string) => word,
    indexes: { length: (word: string) => word.length },
  });
  const writes: Readonly<Record<string, Write>> = {
    put: { make: (tx, key) => joinTransaction(raw, tx).put(key, ''), isMade: (key) => raw.has(key) },
    delete: {
      make: (tx, key) => joinTransaction(raw, tx).delete(key),
      isMade: async (key) => !(await raw.has(key)),
    },
    value: { make: (tx, key) => tx.put(key, 1), isMade: async (key) => (await values.get(key)) === 1 },
    update: {
      make: (tx, key) => tx.update(key, () => 1),
      isMade: async (key) => (await values.get(key)) === 1,
    },
    document: { make: (tx, key) => words.in(tx).put(key), isMade: (key) => words.has(key) },
    job: {
      make: (tx, id) => jobs.in(tx).add(1, { id }),
      isMade: (id) => store.has(`queues/jobs/data/${id}`),
    },
    // This is how `lock.check()` adds its condition.
    step: {
      make: (tx, key) => {
        const joined = joinTransaction(raw, tx) as PrefixedTransaction;
        addLastStep(joined.whole, async () => joined.put(key, ''));
      },
      isMade: (key) => raw.has(key),
    },
  };
  /** What the callback leaves unfinished when it returns. */
  const events: Readonly<Record<string, (tx: DatabaseTransaction) => unknown>> = {
    nothing: () => undefined,
    'a read': (tx) => tx.get('other'),
    'a write': (tx) => words.in(tx).put('other'),
    // With a synchronous store, only this keeps the transaction open after its callback.
    'a step': (tx) =>
      addLastStep((joinTransaction(raw, tx) as PrefixedTransaction).whole, () => after(undefined, 2)),
  };

  const outcomes = new Set<unknown>();
  for (const [event, start] of Object.entries(events)) {
    for (const delay of DELAYS) {
      const keyOf = (kind: string): string => `${kind}, ${delay} after ${event}`;
      await raw.put(keyOf('delete'), '', { durability: 'memory' });
      let late: Promise<unknown>[] = [];
      const body = (tx: DatabaseTransaction): void => {
        const moment = after(start(tx), delay);
        late = Object.entries(writes).map(([kind, { make }]) =>
          moment.then(() => make(tx, keyOf(kind))).then(() => 'accepted', errorCode),
        );
      };
      const failure = await values.transaction(body, { durability: 'memory' }).catch(errorCode);
      const reported = await Promise.all(late);
      const made = await Promise.all(
        Object.entries(writes).map(async ([kind, { isMade }]) => isMade(keyOf(kind))),
      );
      if (failure === undefined)
        expect(reported, keyOf('all')).toEqual(made.map((isMade) => (isMade ? 'accepted' : ENDED)));
      else expect([failure, made.includes(true)], keyOf('all')).toEqual([ENDED, false]);
      outcomes.add(failure);
    }
  }
  expect([outcomes.size, await words.verify()]).toEqual([2, []]);
});
