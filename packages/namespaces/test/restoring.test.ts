/** Proves that one namespace comes back from a snapshot of all, and that the present one is only replaced by a whole one. */
import { readFileSync, writeFileSync } from 'node:fs';

import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf, text } from './storage-of.ts';

/** Both namespaces are saved in `all` with the value `saved`, and have `present` now. */
async function twoTenants(): Promise<{
  storage: StorageManager;
  store: SingleNodeEngine;
  snapshotDir: string;
}> {
  const options = { memoryBudget: 4 * 1024 * 1024, workerThreads: 0, durability: 'memory' } as const;
  const store = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...options });
  onTestFinished(() => store.close());
  const snapshotDir = freshDirectory();
  const storage = await storageOf({ store, snapshotDir, maxNamespaces: 2 });
  for (const name of ['a', 'b']) await (await storage.createNamespace(name)).set('key', `saved ${name}`);
  await storage.saveAll('all');
  for (const name of ['a', 'b']) await storage.namespace(name).set('key', 'present');
  return { storage, store, snapshotDir };
}

async function contentOf(storage: StorageManager): Promise<unknown[]> {
  return Promise.all(
    storage.listNamespaces().map(async (name) => text(await storage.namespace(name).get('key'))),
  );
}

test('a namespace is chosen by its name, or by from', async () => {
  const { storage, store } = await twoTenants();
  const replaced = storage.namespace('b');
  const keyCount = store.system('namespaces').count();
  await replaced.set('later', 'x');
  expect(await storage.loadNamespace('all', 'b', { replace: true })).toBe('b');
  expect(await contentOf(storage)).toEqual(['present', 'saved b']);
  expect(await storage.namespace('b').stats()).toEqual({ keyCount: 1, totalSize: 7 });
  expect(store.system('namespaces').count()).toBe(keyCount);
  await expect(replaced.set('key', 'lost')).rejects.toMatchObject({ code: 'NAMESPACES_NOT_FOUND' });

  await storage.loadNamespace('all', 'b', { from: 'a', replace: true });
  await storage.deleteNamespace('a');
  expect(await storage.loadNamespace('all', 'a')).toBe('a');
  expect(await contentOf(storage)).toEqual(['saved a', 'saved a']);
});

test('a load that is refused changes nothing', async () => {
  const { storage, snapshotDir } = await twoTenants();
  writeFileSync(`${snapshotDir}/cut`, readFileSync(`${snapshotDir}/all`).subarray(0, -1));
  await storage.saveNamespace('a', 'only-a');
  for (const [code, ...args] of [
    ['NAMESPACES_SNAPSHOT_DAMAGED', 'cut', 'a', { replace: true }],
    ['NAMESPACES_EXISTS', 'all', 'a', {}],
    ['NAMESPACES_NOT_FOUND', 'all', undefined, { replace: true }],
    ['NAMESPACES_NOT_FOUND', 'all', 'a', { from: 'c', replace: true }],
    ['NAMESPACES_NOT_FOUND', 'only-a', 'b', { replace: true }],
    ['NAMESPACES_TOO_MANY', 'all', 'c', { from: 'a', replace: true }],
    ['VALIDATION_TYPE', 'all', 'a', { replace: 'no' as never }],
  ] as const) {
    await expect(storage.loadNamespace(args[0], args[1], args[2])).rejects.toMatchObject({ code });
  }
  expect(await contentOf(storage)).toEqual(['present', 'present']);
});

test('whichever commit is the last before a crash, the next opening finds the old namespace or the new one', async () => {
  const found = new Set<unknown>();
  for (let last = 0, hasCrashed = true; hasCrashed; last += 1) {
    const { storage, store, snapshotDir } = await twoTenants();
    const system = store.system('namespaces');
    const keyCount = system.count();
    const all = Object.getPrototypeOf(Object.getPrototypeOf(system)) as Record<
      string,
      (...args: unknown[]) => unknown
    >;
    let count = 0;
    const spies = ['put', 'putMany', 'delete', 'commit', 'clear', 'submit', 'submitBatch'].map((name) => {
      const write = all[name]!;
      return vi.spyOn(all, name).mockImplementation(function (this: unknown, ...args) {
        return (count += 1) > last ? Promise.reject(new Error('crashed')) : write.apply(this, args);
      });
    });
    await storage.loadNamespace('all', 'b', { replace: true }).catch(() => undefined);
    hasCrashed = count > last;
    // Nothing that closing writes reaches the store.
    count = Number.POSITIVE_INFINITY;
    await storage.close().catch(() => undefined);
    vi.spyOn(storage, 'close').mockResolvedValue();
    for (const spy of spies) spy.mockRestore();

    // Only a load that is an hour old is known not to be that of another storage.
    for (const [key, value] of system.entries({ prefix: 'unnamed/' }).toArray())
      await system.submit({ type: 'set', key, value, timestamp: 1 });
    await using reopened = await StorageManager.open({ store, snapshotDir });
    found.add((await contentOf(reopened)).join());
    // A load that lacks only its name looks like one whose name was lost.
    for (const { id } of await reopened.listUnnamedNamespaces()) {
      expect(found.size).toBe(1);
      await reopened.deleteUnnamedNamespace(id);
    }
    expect(system.count()).toBe(keyCount);
  }
  expect([...found]).toEqual(['present,present', 'present,saved b']);
});

test('settings that are changed during a replacement do not give the name back to the old keys', async () => {
  const { storage, store } = await twoTenants();
  const old = storage.namespace('b');
  const loading = storage.loadNamespace('all', 'b', { replace: true });
  await Promise.all([old.setMaxKeys(5), loading]);
  await expect(old.setMaxKeys(6)).rejects.toMatchObject({ code: 'NAMESPACES_NOT_FOUND' });
  expect(storage.namespace('b').config.maxKeys).toBe(0);
  await storage.close();
  expect(await contentOf(await storageOf({ store }))).toEqual(['present', 'saved b']);
});
