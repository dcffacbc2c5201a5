/** Watches: every change once, in order, from any position on. */
import { deepEqual, equal, ok } from 'node:assert/strict';

import type { KvStore, StoreWatch } from '@htkv/store';

import { failsWith, text, type StoreCheck } from './store-check.ts';

/** Changes as they can be compared: if the store orders only those of each key, sorted by key. */
function comparable({ supports }: KvStore, changes: readonly string[]): readonly string[] {
  const keyOf = (change: string): string => change.slice(1).split('=')[0]!;
  if (supports.watchOrder === undefined) return changes;
  return changes.toSorted((left, right) =>
    keyOf(left) < keyOf(right) ? -1 : Number(keyOf(left) > keyOf(right)),
  );
}

/** The next changes, as `+key=value` and `-key`. */
async function take(watch: StoreWatch, count: number): Promise<string[]> {
  const changes: string[] = [];
  while (changes.length < count) {
    const { value: change } = await watch.next();
    ok(change !== undefined, 'expected the watch to continue');
    const key = text(change.key)!;
    changes.push(change.type === 'set' ? `+${key}=${text(change.value)}` : `-${key}`);
  }
  return changes;
}

export const watchChecks: Record<string, StoreCheck> = {
  async 'a watch gives each change once and in order'(store) {
    await store.put('before', 'v');
    const watch = store.watch();
    await store.put('a', '1');
    await store.commit([
      { type: 'set', key: 'b', value: '2' },
      { type: 'delete', key: 'a' },
      { type: 'delete', key: 'never' },
    ]);
    await store.put('a', '3', { ifPresent: true });
    await store.put('b', '4');
    deepEqual(comparable(store, await take(watch, 4)), comparable(store, ['+a=1', '+b=2', '-a', '+b=4']));
    await watch.return();
    equal((await watch.next()).done, true);
  },

  async 'a watch continues after a commit, and after another watch'(store) {
    const { sequence } = await store.commit([{ type: 'set', key: 'a', value: '1' }]);
    await store.put('b', '2');
    await store.put('c', '3');
    const first = store.watch({ since: sequence });
    const changes = await take(first, 1);
    const { position } = first;
    await first.return();
    const second = store.watch({ since: position });
    changes.push(...(await take(second, 1)));
    deepEqual(comparable(store, changes), ['+b=2', '+c=3']);
    await second.return();
  },

  async 'a change has the metadata of its entry'(store) {
    const watch = store.watch();
    await store.put('k', 'v', { expiresAt: 9_000_000_000_000 });
    const { value: change } = await watch.next();
    const { value, ...metadata } = (await store.getEntry('k'))!;
    ok(change?.type === 'set');
    const { version, timestamp, expiresAt } = change;
    deepEqual({ version, timestamp, expiresAt }, metadata);
    deepEqual(change.value, value);
    await watch.return();
  },

  async 'a watch of some keys skips the others'(store) {
    const watches = [
      store.watch({ key: 'b' }),
      store.watch({ prefix: 'a' }),
      store.watch({ gte: 'b', lt: 'c' }),
    ];
    for (const key of ['a', 'a1', 'b', 'b1', 'c']) await store.put(key, 'v');
    const seen = [await take(watches[0]!, 1), await take(watches[1]!, 2), await take(watches[2]!, 2)];
    const sorted = seen.map((changes) => comparable(store, changes));
    deepEqual(sorted, [['+b=v'], ['+a=v', '+a1=v'], ['+b=v', '+b1=v']]);
    for (const watch of watches) await watch[Symbol.asyncDispose]();
  },

  async 'a watch waits, and ends by its signal'(store) {
    const controller = new AbortController();
    const watch = store.watch({ signal: controller.signal });
    const next = watch.next();
    await store.put('k', 'v');
    equal((await next).value?.type, 'set');
    const never = watch.next();
    controller.abort(new Error('enough'));
    equal(
      await never.then(
        () => 'a change',
        (error: Error) => error.message,
      ),
      'enough',
    );
  },

  async 'changes come in groups too'(store) {
    const watch = store.watch();
    await store.putMany([
      ['a', '1'],
      ['b', '2'],
    ]);
    const { value = [] } = await watch.batches().next();
    deepEqual(
      comparable(
        store,
        value.map(({ key }) => `+${text(key)}`),
      ),
      ['+a', '+b'],
    );
    await watch.return();
  },

  async 'what is no watch is refused'(store) {
    await failsWith('VALIDATION_TYPE', () => store.watch({ from: 1 } as never).next());
    await failsWith('VALIDATION_TYPE', () => store.watch({ key: 'a', prefix: 'a' }).next());
  },
};
