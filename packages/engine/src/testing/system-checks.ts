/** System keys: metadata of packages, in the same commits as user keys and hidden from the other calls. */
import { deepEqual, equal } from 'node:assert/strict';

import { prefixed } from '@htkv/store';

import { contentOf, failsWith, text, type StoreCheck } from './store-check.ts';

export const systemChecks: Record<string, StoreCheck> = {
  async 'system keys are no keys of users, whatever they are called'(store) {
    const own = store.system('package');
    await store.put('k', 'of users');
    await own.put('k', 'own');
    await own.put('other', 'own');
    deepEqual([text(await store.get('k')), text(await own.get('k'))], ['of users', 'own']);
    equal(await store.has('other'), false);
    await store.delete('k');
    equal(await store.clear(), 0);
    equal(text(await own.get('k')), 'own');
    deepEqual([await store.count(), await own.count()], [0, 2]);
    deepEqual([await contentOf(store), await contentOf(own)], [{}, { k: 'own', other: 'own' }]);
  },

  async 'each package has its own, and so has each part'(store) {
    const part = prefixed(store, 'part/');
    const stores = [
      store.system('one'),
      store.system('two'),
      part.system('one'),
      prefixed(store, new TextEncoder().encode('pa')),
    ];
    for (const [index, each] of stores.entries()) await each.put('rt/k', String(index));
    for (const [index, each] of stores.entries()) deepEqual(await contentOf(each), { 'rt/k': String(index) });
    await part.clear();
    equal(text(await part.system('one').get('rt/k')), '2');
  },

  async 'one commit writes both, or neither'(store) {
    const own = store.system('package');
    const both = [
      { type: 'set', key: 'k', value: 'of users' },
      { type: 'set', key: 'k', value: 'own', system: 'package', ifAbsent: true },
    ] as const;
    const first = await store.commit(both, { atomic: 'allOrNothing' });
    deepEqual([first.applied, first.existed], [true, [false, false]]);
    deepEqual([text(await store.get('k')), text(await own.get('k'))], ['of users', 'own']);
    await store.delete('k');
    equal((await store.commit(both, { atomic: 'allOrNothing' })).applied, false);
    equal(await store.has('k'), false);
    const condition = { key: 'k', version: first.versions[1], system: 'package' };
    const removal = { type: 'delete', key: 'k', system: 'package' } as const;
    equal((await store.commit([removal], { conditions: [{ key: 'k' }, condition] })).applied, true);
    equal((await store.commit([removal], { conditions: [condition] })).applied, false);
    equal(await own.has('k'), false);
  },

  async 'a part writes both in one commit too'(store) {
    const part = prefixed(store, 'part/');
    await part.submitBatch([
      { type: 'set', key: 'k', value: 'of users' },
      { type: 'set', key: 'k', value: 'own', system: 'package' },
    ]);
    deepEqual(await contentOf(store), { 'part/k': 'of users' });
    equal(text(await part.system('package').get('k')), 'own');
    equal(await store.system('package').count(), 0);
  },

  async 'a transaction writes both'(store) {
    await store.system('package').put('old', 'own');
    await store.transaction((transaction) => {
      transaction.put('k', 'of users');
      transaction.put('k', 'own', { system: 'package' });
      transaction.delete('old', { system: 'package' });
    });
    deepEqual(await contentOf(store), { k: 'of users' });
    deepEqual(await contentOf(store.system('package')), { k: 'own' });
  },

  async 'a name that is none is refused'(store) {
    for (const name of ['', 'two words', 'a'.repeat(100), 7 as never]) {
      const code = typeof name === 'string' && name.length > 10 ? 'VALIDATION_RANGE' : 'VALIDATION_TYPE';
      await failsWith(code, () => store.system(name));
    }
    const command = { type: 'set', key: 'k', value: 'v', system: 'two words' } as const;
    await failsWith('VALIDATION_TYPE', () => store.commit([command]));
  },
};
