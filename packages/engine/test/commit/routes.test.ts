/** Runs every durability scenario over every commit route, and asserts which route ran. */
import { AT_MEMORY } from '@htkv/development/durability';
import { resultOfSync } from '@htkv/development/results';
import { beforeEach, describe, expect, test } from 'vitest';

import { RoutedStore, type Setting } from './routed-store.ts';

const SETTINGS: readonly Setting[] = [
  { name: 'an awaited put without a commit thread', route: 'caller', config: { workerThreads: 0 } },
  {
    name: 'putSync at level disk',
    route: 'caller',
    write: async ({ engine }, key) => engine.putSync(key, 'value', { durability: 'disk' }),
  },
  { name: 'an awaited put on a fast disk', route: 'inline', syncMs: 0.1 },
  { name: 'an awaited put on a slow disk', route: 'thread' },
  { name: 'an awaited put while the thread starts', route: 'caller', thread: 'starting' },
  { name: 'an awaited put after the thread has failed', route: 'caller', thread: 'failed' },
  { name: 'an awaited put without inlineSync', route: 'thread', syncMs: 0.1, config: { inlineSync: false } },
  {
    name: 'concurrent puts',
    route: 'thread',
    syncMs: 0.1,
    write: ({ engine }, key) => Promise.all([engine.put(key, 'value'), engine.put(`${key} too`, 'value')]),
  },
  {
    name: 'putSync before a long computation',
    route: 'overdue',
    write: async (store, key) => {
      store.engine.putSync(key, 'value', AT_MEMORY);
      store.blockEventLoop(100);
      await store.engine.flush();
    },
  },
];

const isSegment = (path: string): boolean => path.includes('segment-');

describe.for(SETTINGS)('$name takes the route $route', (setting) => {
  let store: RoutedStore;

  beforeEach(async () => {
    store = new RoutedStore(setting);
    for (let count = 0; count < 20; count += 1) await store.write('earlier');
  });

  /** Makes the write of a scenario. */
  async function write(key: string): Promise<string> {
    store.routes.length = 0;
    const outcome = await store.write(key);
    expect(store.routes[0]).toBe(setting.route);
    return outcome;
  }

  function durableKeys(...keys: string[]): string[] {
    const engine = store.machine.afterPowerLoss().open();
    return ['earlier', ...keys].filter((key) => engine.has(key));
  }

  test('an acknowledged write survives a power failure', async () => {
    expect(await write('key')).toBe('durable');
    expect(durableKeys('key')).toEqual(['earlier', 'key']);
  });

  test.for(['write', 'sync'] as const)('a failed %s stops all writes', async (kind) => {
    store.machine.faults.plan({ at: 1, kinds: [kind], path: isSegment });
    expect(await write('key')).toBe('ENGINE_COMMIT_UNKNOWN');
    expect(await store.write('later')).toBe('ENGINE_POISONED');
    expect(durableKeys('later')).toEqual(['earlier']);
  });

  test.for(['write', 'sync'] as const)('a second writer during the %s stops all writes', async (kind) => {
    store.onLogCall = (call) => void (call === kind && store.loseDirectory());
    expect(await write('key')).toBe('ENGINE_COMMIT_UNKNOWN');
    expect(await store.write('later')).toBe('ENGINE_POISONED');
  });

  test('a full disk rolls the write back, and writes resume when there is space', async () => {
    const { faults } = store.machine;
    faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', effect: 'prefix', isSticky: true });
    expect(await write('key')).toBe('STORAGE_NO_SPACE');
    expect(store.engine.has('key')).toBe(false);
    faults.heal();
    store.machine.advance(1000);
    await store.machine.settle();
    expect(await store.write('later')).toBe('durable');
    expect(durableKeys('key', 'later')).toEqual(['earlier', 'later']);
  });

  test('closing during or after the commit keeps the write', async () => {
    store.betweenTurns = () => store.engine.closeSync();
    expect(await write('key')).toBe('durable');
    expect(resultOfSync(() => store.engine.closeSync())).toBeUndefined();
    expect(durableKeys('key')).toEqual(['earlier', 'key']);
  });
});

test.for([
  { name: 'without inlineSync', config: { inlineSync: false }, routes: ['thread', 'thread'] },
  { name: 'after one slow commit', syncMs: 20, routes: ['caller', 'thread'] },
])('$name, a put waits for the thread to start', async ({ routes, ...setting }) => {
  const store = new RoutedStore({ ...setting, route: 'thread', thread: 'starting' });
  for (const route of routes)
    expect([await store.write('key'), store.routes.at(-1)]).toEqual(['durable', route]);
});

test.for([0, 20])('the interval holds in a blocked event loop after %i inline puts', async (puts) => {
  const store = new RoutedStore({ name: 'a fast disk', route: 'overdue', syncMs: 0.1 });
  for (let count = 0; count < puts; count += 1) await store.write('earlier');
  store.engine.putSync('key', 'value', AT_MEMORY);
  store.blockEventLoop(30);
  expect([store.routes.at(-1), store.machine.afterPowerLoss().open().has('key')]).toEqual(['overdue', true]);
});
