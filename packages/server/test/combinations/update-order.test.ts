/** An update follows the writes of its document that were made before it, and is not delayed where a read takes no time. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { Resources } from '@htkv/development/resources';
import { collection } from '@htkv/documents';
import { errorCode } from '@htkv/engine';
import { describe, expect, onTestFinished, test } from 'vitest';

import { SAME_AS_ENGINE, STORE_NAMES, STORES } from './stores.ts';

interface Account {
  readonly id: string;
  readonly balance: number;
}

/** On shards, an update reads in the call, before such a write has committed. */
const LEFT_OUT = new Set([...SAME_AS_ENGINE, 'shards']);
const READING_AT_ONCE = ["`open(':memory:')`", 'engine', 'prefixed view', 'shards', 'shared owner'];
const BY_BALANCE = { of: ({ balance }: Account): number => balance, unique: true };
const addOne = (account: Account): Account => ({ ...account, balance: account.balance + 1 });

async function accountsIn(name: string, isIndexed: boolean) {
  const [directory, resources] = [freshDirectory(), new Resources()];
  onTestFinished(() => resources.close());
  const { store } = await STORES[name]!.open(directory, resources.use);
  const indexes: Record<string, typeof BY_BALANCE> = isIndexed ? { balance: BY_BALANCE } : {};
  const accounts = await collection(store, 'accounts', { key: ({ id }: Account) => id, indexes });
  await accounts.putMany(['a', 'b'].map((id, at) => ({ id, balance: 10 * at })));
  return accounts;
}

describe.for([
  ['without an index', false],
  ['with a unique index', true],
] as const)('%s', ([, isIndexed]) => {
  test.for(STORE_NAMES.filter((name) => !LEFT_OUT.has(name)))(
    'in %s, updates follow a put, an add and a delete that were not awaited',
    async (name) => {
      const accounts = await accountsIn(name, isIndexed);
      const balanceAfter = (id: string): Promise<unknown> =>
        accounts.update(id, addOne).then(({ balance }) => balance, errorCode);
      const results = [
        await Promise.all([accounts.put({ id: 'a', balance: 100 }), balanceAfter('a')]),
        await Promise.all([accounts.add({ id: 'c', balance: 200 }), balanceAfter('c')]),
        await Promise.all([accounts.delete('b'), balanceAfter('b'), balanceAfter('b')]),
      ];
      expect(results).toEqual([
        ['a', 101],
        ['c', 201],
        [true, 'ENGINE_KEY_ABSENT', 'ENGINE_KEY_ABSENT'],
      ]);
    },
  );

  test('on shards, a put after an update replaces its result', async () => {
    const accounts = await accountsIn('shards', isIndexed);
    const put = (balance: number): Promise<unknown> => accounts.put({ id: 'a', balance });
    await Promise.all([accounts.update('a', addOne), put(200)]);
    expect(await accounts.get('a')).toMatchObject({ balance: 200 });
  });

  test.for(READING_AT_ONCE)('in %s, a loop of updates can reuse a variable', async (name) => {
    const accounts = await accountsIn(name, isIndexed);
    let amount = 0;
    const credit = (account: Account): Account => ({ ...account, balance: account.balance + amount });
    const updates = ['a', 'b'].map((id) => {
      amount += 1;
      return accounts.update(id, credit);
    });
    expect(await Promise.all(updates)).toMatchObject([{ balance: 1 }, { balance: 12 }]);
  });
});
