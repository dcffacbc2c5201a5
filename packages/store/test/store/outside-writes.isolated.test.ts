/** A transaction of a store of bytes may write outside itself, and never waits for such a write. */
import { BaseStore, type KvStore } from '@htkv/store';
import { realTime } from '@htkv/store/internal';
import { describe, expect, test, vi } from 'vitest';

import { openEngine } from '../open-engine.ts';

class OptimisticStore extends BaseStore {
  readonly #engine: KvStore = openEngine();
  readonly supports = { ...this.#engine.supports, synchronous: false };
  readonly getEntry = this.#engine.getEntry.bind(this.#engine);
  readonly fullEntries = this.#engine.fullEntries.bind(this.#engine);
  readonly commit = this.#engine.commit.bind(this.#engine);
  readonly watch = this.#engine.watch.bind(this.#engine);
  async close(): Promise<void> {}
}

describe.for<[string, () => KvStore]>([
  ['an engine', openEngine],
  ['a BaseStore', () => new OptimisticStore()],
])('%s', ([, openStore]) => {
  test.for([{ last: 10 }, { last: 20, attempts: 20 }])(
    'can force retries up to attempt $last',
    async ({ last, ...options }) => {
      const store = openStore();
      const done = store.transaction(async (tx) => {
        await tx.get('key');
        if (tx.attempt < last) await store.increment('key');
        tx.put('order', '');
        return tx.attempt;
      }, options);
      expect(await done).toBe(last);
    },
  );

  test('does not wait for its own reservation, even if no timer fires', async () => {
    using _ = vi.spyOn(realTime, 'later').mockReturnValue(() => undefined);
    const store = openStore();
    const done = store.transaction(async (tx) => {
      await tx.get('key');
      if (tx.attempt > 5) return tx.attempt;
      await store.increment('key');
      // This one reserves too.
      await store.transaction(async (inner) => {
        await inner.get('key');
        if (inner.attempt < 4) await store.increment('key');
        inner.put('key', '0');
      });
      return tx.put('order', '');
    });
    expect(await done).toBe(6);
  });

  test('outlasts a rival, whatever harmless writes it makes outside', async () => {
    const [store, mirror] = [openStore(), openStore()];
    await store.put('key', '');
    let turn = Promise.withResolvers<() => void>();
    const rival = async (): Promise<void> => {
      for (let round = 1; round < 20; round += 1) {
        const resume = await turn.promise;
        turn = Promise.withResolvers();
        await store.putMany([['key', 'rival']]);
        resume();
      }
    };
    const done = store.transaction(async (tx) => {
      await tx.get('key');
      await tx.get('absent');
      await mirror.put('key', '');
      await store.put('key', '', { ifAbsent: true });
      await store.delete('absent');
      await store.increment('unread');
      if (tx.attempt < 20) await new Promise<void>((resume) => turn.resolve(resume));
      tx.put('order', '');
      return tx.attempt;
    });
    expect(await Promise.all([done, rival()])).toEqual([20, undefined]);
  });
});
