/** Transactions: as if each had run alone. */
import { deepEqual, equal, rejects } from 'node:assert/strict';

import type { KvStore, StoreTransaction } from '@htkv/store';

import { failsWith, text, texts, type StoreCheck } from './store-check.ts';

export const transactionChecks: Record<string, StoreCheck> = {
  async 'a transaction reads its own writes, and writes all or nothing'(store) {
    await store.put('a', '1');
    const result = await store.transaction(async (transaction) => {
      transaction.put('b', '2');
      transaction.delete('a');
      transaction.put('gone', 'v', { expiresAt: 1 });
      equal(text(await transaction.get('b')), '2');
      equal(await transaction.has('a'), false);
      equal(await transaction.has('gone'), false);
      equal(await store.has('b'), false);
      return 'result';
    });
    equal(result, 'result');
    deepEqual(await store.hasMany(['a', 'b', 'gone']), [false, true, false]);
    const failed = store.transaction((transaction) => {
      transaction.put('c', '3');
      throw new Error('of the caller');
    });
    await rejects(failed, /of the caller/);
    equal(await store.has('c'), false);
  },

  async 'a transaction that has read what changes runs again'(store) {
    await store.put('n', '1');
    let attempts = 0;
    await store.transaction(async (transaction) => {
      attempts = transaction.attempt;
      const count = Number(text(await transaction.get('n')));
      if (transaction.attempt === 1) await store.put('n', '10');
      transaction.put('n', String(count + 1));
    });
    deepEqual([attempts, text(await store.get('n'))], [2, '11']);
  },

  async 'a key that was absent when it was read counts as read'(store) {
    await store.transaction(async (transaction) => {
      const isThere = await transaction.has('k');
      if (transaction.attempt === 1) await store.put('k', 'theirs');
      if (!isThere) transaction.put('k', 'mine');
    });
    equal(text(await store.get('k')), 'theirs');
  },

  async 'transactions at the same time lose nothing'(store) {
    await store.put('from', '100');
    await store.put('to', '0');
    const move = async (transaction: StoreTransaction): Promise<void> => {
      const [from, to] = [
        Number(text(await transaction.get('from'))),
        Number(text(await transaction.get('to'))),
      ];
      equal(from + to, 100);
      transaction.put('from', String(from - 1));
      transaction.put('to', String(to + 1));
    };
    await Promise.all(Array.from({ length: 15 }, () => store.transaction(move)));
    deepEqual((await store.getMany(['from', 'to'])).map(text), ['85', '15']);
  },

  async 'a range that was read counts as read, with what it did not have'(store) {
    if (!store.supports.ranges) return;
    await store.putMany([
      ['a1', '1'],
      ['a2', '2'],
      ['b', '3'],
    ]);
    const seen: string[][] = [];
    await store.transaction(async (transaction) => {
      transaction.put('a0', '0');
      transaction.delete('a2');
      const keys: string[] = [];
      for await (const [key] of transaction.entries({ prefix: 'a' })) keys.push(text(key)!);
      seen.push(keys);
      if (transaction.attempt === 1) await store.put('a3', 'theirs');
      transaction.put('keys', keys.join());
    });
    deepEqual(seen, [
      ['a0', 'a1'],
      ['a0', 'a1', 'a3'],
    ]);
    deepEqual(texts(await store.keys().toArray()), ['a0', 'a1', 'a3', 'b', 'keys']);
  },

  async 'a range in a transaction has its limits'(store) {
    if (!store.supports.ranges) return;
    await store.putMany([
      ['a', '1'],
      ['b', '2'],
      ['c', '3'],
    ]);
    await store.transaction(async (transaction) => {
      transaction.put('d', '4');
      const keysOf = async (range: Parameters<KvStore['keys']>[0]): Promise<string[]> =>
        texts((await transaction.entries(range).toArray()).map(([key]) => key));
      deepEqual(await keysOf({ reverse: true, limit: 2 }), ['d', 'c']);
      deepEqual(await keysOf({ gt: 'a', lt: 'c' }), ['b']);
      deepEqual(await keysOf({ gt: 'c', lt: 'a' }), []);
    });
  },

  async 'a transaction that has ended takes nothing more'(store) {
    const ended = await store.transaction((transaction) => [transaction]);
    await failsWith('ENGINE_TRANSACTION_ENDED', () => ended[0]!.get('k'));
    await failsWith('ENGINE_TRANSACTION_ENDED', () => ended[0]!.put('k', 'v'));
    await failsWith('ENGINE_CONFLICT', () =>
      store.transaction(
        async (transaction) => {
          await transaction.get('k');
          await store.increment('k');
          transaction.put('k', '0');
        },
        { attempts: 2 },
      ),
    );
    equal(text(await store.get('k')), '2');
  },
};
