/** Proves that a view made by another copy of this package, which is no instance of this one's class, is still known as a view. */
import { prefixed, type SyncStore } from '@htkv/store';
import { expect, test } from 'vitest';

import { openEngine } from '../open-engine.ts';

/** The same calls on an object of no class. */
function foreign(store: SyncStore): SyncStore {
  return new Proxy({} as SyncStore, {
    has: (_, name) => name in store,
    get(_, name) {
      if (name === 'system') return (system: string) => foreign(store.system(system));
      const member: unknown = Reflect.get(store, name);
      return typeof member === 'function' ? (member.bind(store) as unknown) : member;
    },
  });
}

test('its system keys are where one copy has them', async () => {
  const engine = openEngine();
  await prefixed(foreign(prefixed(engine, 'a/')), 'b/')
    .system('own')
    .put('nested', '');
  await prefixed(foreign(engine), 'a/b/').system('own').put('direct', '');
  const keys = prefixed(engine, 'a/b/').system('own');
  expect(keys.hasMany(['nested', 'direct'])).toEqual([true, true]);
  expect(prefixed(foreign(engine), 'a/').system('own')).toHaveProperty(
    'whole.keys.bytes.length',
    1 + 'own:2a/'.length,
  );
});
