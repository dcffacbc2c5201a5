/** Proves that only a mark deletes: a namespace that has lost its name keeps its keys, and can be named again or deleted. */
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { until } from '@htkv/development/real-time';
import { SingleNodeEngine } from '@htkv/engine';
import type { StorageManager } from '@htkv/namespaces';
import { markTotals } from '@htkv/namespaces/internal';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';

import { dataOf, TOTALS } from '../src/backing/key-layout.ts';
import { freshDirectory } from './fresh-directory.ts';
import { storageOf, text } from './storage-of.ts';

const ENGINE = { memoryBudget: 2 ** 20, workerThreads: 0, ballastBytes: 0, durability: 'memory' } as const;
const KEYS = Array.from({ length: 40 }, (_, index) => `order/${index}`).sort();

let warnings: unknown[];

beforeEach(() => {
  warnings = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((_, options) => void warnings.push(options));
});
afterEach(() => void vi.restoreAllMocks());

async function fill(storage: StorageManager, shardCount = 1): Promise<void> {
  const shop = await storage.createNamespace('shop', { shardCount });
  for (const key of KEYS) await shop.set(key, 'paid', { contentType: 'text/plain' });
}

async function shopInStore(): Promise<{
  store: SingleNodeEngine;
  storage: StorageManager;
  snapshotDir: string;
}> {
  const store = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...ENGINE });
  onTestFinished(() => store.close());
  const snapshotDir = freshDirectory();
  const storage = await storageOf({ store, snapshotDir });
  await fill(storage);
  await storage.saveAll('all');
  return { store, storage, snapshotDir };
}

function idIn(record: Uint8Array | undefined): string {
  return /[\da-f-]{36}/.exec(text(record)!)![0];
}

async function loseName(store: SingleNodeEngine): Promise<string> {
  return idIn((await store.system('namespaces').consume('names/shop'))?.value);
}

async function expectKeys(storage: StorageManager, keys: readonly string[]): Promise<void> {
  const shop = storage.namespace('shop');
  expect((await shop.store.getMany(keys)).map(text)).toEqual(keys.map(() => 'paid'));
  expect(await shop.stats()).toEqual({ keyCount: keys.length, totalSize: 4 * keys.length });
  expect(await shop.contentTypeOf(keys[0]!)).toBe('text/plain');
  expect(await storage.listUnnamedNamespaces()).toEqual([]);
}

test('a namespace without a name is reported, and is counted when it is named again', async () => {
  const { store } = await shopInStore();
  const id = await loseName(store);
  await dataOf(store.system('namespaces'), id).delete(KEYS[0]!);
  const storage = await storageOf({ store });
  expect(warnings).toEqual([{ code: 'NAMESPACES_UNNAMED' }]);
  const firstKeys = KEYS.slice(1, 11).map((key) => new TextEncoder().encode(key));
  expect(await storage.listUnnamedNamespaces()).toEqual([{ id, keyCount: 39, firstKeys }]);
  await storage.createNamespace('other');
  await expect(storage.nameNamespace(id, 'other')).rejects.toMatchObject({ code: 'NAMESPACES_EXISTS' });
  const shop = await storage.nameNamespace(id, 'shop', { maxKeys: 39 });
  await expect(shop.set('more', '')).rejects.toMatchObject({ code: 'NAMESPACES_FULL' });
  for (const wrong of [id, '', `${id}/order`]) {
    await expect(storage.deleteUnnamedNamespace(wrong)).rejects.toMatchObject({
      code: 'NAMESPACES_NOT_FOUND',
    });
    await expect(storage.nameNamespace(wrong, 'twin')).rejects.toMatchObject({
      code: 'NAMESPACES_NOT_FOUND',
    });
  }
  await expectKeys(await storageOf({ store }), KEYS.slice(1));
});

test('a loaded namespace stays if the commit that named it is lost', async () => {
  const { store, storage } = await shopInStore();
  await storage.loadNamespace('all', 'shop', { replace: true });
  const id = await loseName(store);
  await store
    .system('namespaces')
    .submit({ type: 'set', key: `unnamed/${id}`, value: 'loading', timestamp: 1 });
  expect(await (await storageOf({ store })).listUnnamedNamespaces()).toMatchObject([{ id, keyCount: 40 }]);
});

test('after a loss, the mark of a load neither hides nor deletes keys, although their totals are lost too', async () => {
  const { store } = await shopInStore();
  const id = await loseName(store);
  await dataOf(store.system('namespaces'), id).system(TOTALS).clear();
  await store
    .system('namespaces')
    .submit({ type: 'set', key: `unnamed/${id}`, value: 'loading', timestamp: 1 });
  await markTotals(store, undefined);
  expect(await (await storageOf({ store })).listUnnamedNamespaces()).toMatchObject([{ id, keyCount: 40 }]);
});

test.for([0, 20, 100, 1000])(
  'of two storages that name and delete it, %i steps apart, one succeeds',
  async (steps) => {
    const { store, storage } = await shopInStore();
    const id = await loseName(store);
    const other = await storageOf({ store });
    const deleteLater = async (): Promise<void> => {
      for (let step = 0; step < steps; step += 1) await Promise.resolve();
      await other.deleteUnnamedNamespace(id);
    };
    const [named, deleted] = await Promise.allSettled([storage.nameNamespace(id, 'shop'), deleteLater()]);
    expect(named.status).not.toBe(deleted.status);
    const left = [storage.listNamespaces(), store.system('namespaces').count({ prefix: 'data/' })];
    expect(left).toEqual(named.status === 'fulfilled' ? [['shop'], 40] : [[], 0]);
  },
);

test('an autosave keeps the last file that had the namespace', async () => {
  const { store, storage, snapshotDir } = await shopInStore();
  const id = await loseName(store);
  for (let start = 0; start < 2; start += 1) {
    await using saving = await storageOf({
      store,
      snapshotDir,
      managerAutosave: { filename: 'all', intervalMs: 1 },
    });
    await until(() => saving.listRunningAutosaveTasks().manager?.savedAt !== undefined);
  }
  expect(await storage.loadAll(`before-unnamed-${id}`)).toEqual(['shop']);
});

test('an outdated first store of a folder costs only its own keys', async () => {
  const [dataDir, yesterday] = [freshDirectory(), freshDirectory()];
  await (await storageOf({ dataDir })).close();
  cpSync(join(dataDir, '0'), yesterday, { recursive: true });
  const before = await storageOf({ dataDir });
  await fill(before, 3);
  const [, ...others] = await before.namespace('shop').shardKeyCounts();
  await before.close();
  rmSync(join(dataDir, '0'), { recursive: true });
  cpSync(yesterday, join(dataDir, '0'), { recursive: true });
  const storage = await storageOf({ dataDir });
  const [unnamed] = await storage.listUnnamedNamespaces();
  const shop = await storage.nameNamespace(unnamed!.id, 'shop');
  expect(await shop.shardKeyCounts()).toEqual([0, ...others]);
  const keys = (await shop.listKeys()).map((key) => text(key)!);
  await storage.close();
  await expectKeys(await storageOf({ dataDir }), keys);
});

test.for([
  ['layout', '0'],
  ['place', '0'],
  ['place', '2'],
] as const)(
  'a namespace whose record "%s" is missing in store %s has all its keys',
  async ([record, index]) => {
    const dataDir = freshDirectory();
    const before = await storageOf({ dataDir });
    await fill(before, 3);
    await before.close();
    {
      await using engine = await SingleNodeEngine.open({ dataDir: join(dataDir, index), ...ENGINE });
      const id = idIn(engine.keys({ prefix: 'data/' }).toArray()[0]);
      expect(await dataOf(engine, id).system('sharding').delete(record)).toBe('removed');
    }
    const storage = await storageOf({ dataDir });
    await expectKeys(storage, KEYS);
    await storage.namespace('shop').resizeShards(4);
    await expectKeys(storage, KEYS);
  },
);
