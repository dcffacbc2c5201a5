/**
 * Proves for each kind of store that writes without a condition replace a damaged key, with totals and indexes right
 * afterwards, and that it is read, and refuses writes, over an engine that has lost writes of unknown keys.
 */
import { Buffer } from 'node:buffer';
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { someOf } from '@htkv/development/trials';
import { indexed } from '@htkv/documents';
import { encoded, prefixed, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { openShared } from '@htkv/shared-store';
import { ShardedStore } from '@htkv/sharding';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';

const CONFIG = { memoryBudget: 2 ** 20, ballastBytes: 0, workerThreads: 0, tolerateDamage: true };
const KINDS = [
  'engine',
  'shards',
  'tier',
  'shared',
  'namespace',
  'namespace, tier',
  'namespace, shared',
  'folder',
];
const CORRUPT = { code: 'STORAGE_CORRUPT' };
const READ_ONLY = { code: 'STORAGE_READ_ONLY' };

beforeEach(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined));
afterEach(() => void vi.restoreAllMocks());

async function withStore(
  kind: string,
  folder: string,
  use: (store: KvStore, storage?: StorageManager) => Promise<unknown>,
): Promise<void> {
  const config = (index: number) => ({ dataDir: join(folder, `${index}`), ...CONFIG });
  const open = (index: number): Promise<KvStore> => SingleNodeEngine.open(config(index));
  await using owner = kind.includes('shared') ? await openShared(config(0)) : undefined;
  await using base = kind === 'folder' ? undefined : await (owner ? openShared(config(0)) : open(0));
  await using shards =
    kind === 'shards' ? await ShardedStore.open([base!, await open(1)], { open }) : undefined;
  await using tier = kind.includes('tier')
    ? await TieredStore.open(base!, { objects: new MemoryObjects() })
    : undefined;
  const store = shards ?? tier ?? base;
  if (store && !kind.includes('namespace')) return void (await use(store));
  const backing = store ? { store } : { dataDir: folder, engine: CONFIG };
  await using storage = await StorageManager.open({ ...backing, snapshotDir: join(folder, 'saved') });
  if (storage.listNamespaces().length === 0)
    await storage.createNamespace('shop', { shardCount: store ? 1 : 2 });
  await use(storage.namespace('shop').store, storage);
}

/** The term of a document is its first word. */
const usersIn = (store: KvStore) =>
  indexed(encoded(prefixed(store, 'user/'), { key: 'text', value: 'text' }), {
    word: { of: (text) => text.split(' ', 1), unique: true },
  });

/** Lets `change` damage each occurrence of `text` in the logs. */
function damage(
  folder: string,
  text: string,
  change = (bytes: Buffer, at: number): unknown => (bytes[at]! ^= 1),
): void {
  for (const file of globSync(join(folder, '*', 'segment-*'))) {
    const bytes = readFileSync(file);
    for (const { index } of bytes.toString('latin1').matchAll(new RegExp(text, 'g'))) change(bytes, index);
    writeFileSync(file, bytes);
  }
}

async function filled(kind: string): Promise<string> {
  const folder = freshDirectory();
  await withStore(kind, folder, async (store) =>
    (await usersIn(store)).putMany([
      ['ada', 'old victim'],
      ['bob', 'kept'],
    ]),
  );
  return folder;
}

type Users = Awaited<ReturnType<typeof usersIn>>;
const WRITES: [name: string, write: (users: Users, store: KvStore) => Promise<unknown>, values: string[]][] =
  [
    ['put', (users) => users.put('ada', 'new'), ['new']],
    ['delete', (users) => users.delete('ada'), []],
    ['clear', (users) => users.clear({ lt: 'b' }), []],
    ['the clear of the store', (_, store) => store.clear({ prefix: 'user/a' }), []],
    ['a transaction', (users) => users.transaction((each) => each.put('ada', 'new')), ['new']],
    [
      'a batch that takes its term',
      (users) =>
        users.putMany([
          ['eve', 'old'],
          ['ada', 'new'],
        ]),
      ['new', 'old'],
    ],
  ];

describe.for(KINDS)('%s', (kind) => {
  test.for(someOf(kind, WRITES))('%s replaces a damaged key', async ([, write, values]) => {
    const folder = await filled(kind);
    damage(folder, 'victim');
    await withStore(kind, folder, async (store, storage) => {
      const users = await usersIn(store);
      await expect(users.put('ada', 'new', { ifPresent: true })).rejects.toMatchObject(CORRUPT);
      await expect(users.put('eve', 'old')).rejects.toMatchObject(CORRUPT);
      await write(users, store);
      expect(await users.by.word.values().toArray()).toEqual(['kept', ...values]);
      await users.put('eve', 'old');
      const all = await store.values().toArray();
      expect(await storage?.stats()).toEqual(
        storage && { shop: { keyCount: all.length, totalSize: Buffer.concat(all).length } },
      );
    });
  });

  test('it is read after a loss of unknown keys', async () => {
    const folder = await filled(kind);
    await withStore(kind, folder, async (store) => {
      await store.put('{a}pad', 'x'.repeat(300));
      await store.put('{a}lost', 'vanishes');
      await store.put('{a}later', 'write');
    });
    for (const file of globSync(join(folder, '*', '{checkpoint,order}-*'))) rmSync(file);
    damage(folder, 'vanishes', (bytes, at) => bytes.fill(0, at - 150, at + 8));
    await withStore(kind, folder, async (store, storage) => {
      expect(store.supports).toMatchObject({
        writes: false,
        uncertainUpToVersion: expect.any(Number) as unknown,
      });
      expect(await (await usersIn(store)).by.word.keys().toArray()).toEqual(['bob', 'ada']);
      for (const key of 'abcd') await expect(store.put(key, '')).rejects.toMatchObject(READ_ONLY);
      if (store instanceof TieredStore) await expect(store.tier.takeOver()).rejects.toMatchObject(READ_ONLY);
      if (storage === undefined) return;
      expect(await storage.stats()).toHaveProperty('shop');
      await expect(storage.saveAll('file')).rejects.toMatchObject(CORRUPT);
      await expect(storage.deleteNamespace('shop')).rejects.toMatchObject(READ_ONLY);
      expect(storage.listNamespaces()).toEqual(['shop']);
    });
  });
});

test.for(['layout', 'place'])(
  'a folder is read if the records "%s" of its shards are among the lost',
  async (record) => {
    const folder = await filled('folder');
    for (const file of globSync(join(folder, '*', '{checkpoint,order}-*'))) rmSync(file);
    damage(folder, `/${record}`, (bytes, at) => bytes.fill(0, at - 70, at + 7));
    await withStore('folder', folder, async (store) =>
      expect([store.supports.writes, await store.hasMany(['user/ada', 'user/bob'])]).toEqual([
        false,
        [true, true],
      ]),
    );
  },
);

test('a damaged catalog of indexes is replaced', async () => {
  const folder = await filled('engine');
  damage(folder, 'lastId');
  await withStore('engine', folder, async (store) =>
    expect((await usersIn(store)).put('eve', 'kept')).rejects.toMatchObject({ code: 'DOCUMENTS_NOT_UNIQUE' }),
  );
});

test('a resize that damaged keys have stopped continues when they are replaced', async () => {
  const [folder, keys] = [freshDirectory(), Array.from({ length: 12 }, (_, index) => `key ${index}`)];
  await withStore('shards', folder, async (store) =>
    Promise.all(keys.map((key) => store.put(key, 'victim'))),
  );
  damage(folder, 'victim');
  await withStore('shards', folder, async (store) => {
    await expect((store as ShardedStore).resize(1)).rejects.toMatchObject(CORRUPT);
    for (const [index, key] of keys.entries()) {
      await expect(store.put(key, 'new', { ifAbsent: true })).rejects.toMatchObject(CORRUPT);
      await (index % 2 === 0 ? store.put(key, 'new') : store.delete(key));
    }
    await (store as ShardedStore).resize(1);
    expect(await store.hasMany(keys)).toEqual(keys.map((_, index) => index % 2 === 0));
  });
});
