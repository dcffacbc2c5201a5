/** Proves that `restorePrefix` gives a view or a namespace its own keys, and that a scratch area gets those of the root. */
import { restorePrefix, type PrefixOptions } from '@htkv/backup';
import { prefixed, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test, vi } from 'vitest';

import { Trial } from './trial.ts';

type Target = (store: KvStore) => KvStore | Promise<KvStore>;

const AMBIGUOUS = { code: 'BACKUP_AMBIGUOUS' };
const ROOT = { 'order/2': 'root', 'order/secret': 'root' };
const OWN = { 'order/1': 'a', 'order/2': 'b' };
const VIEWS: [string, Target][] = [
  ['a view', view],
  ['a nested view', (store) => view(view(store))],
  ['system keys', (store) => view(store).system('app')],
];
const NAMESPACES: [string, Target][] = [
  ['a namespace', namespace],
  ['a view of a namespace', async (store) => view(await namespace(store))],
  ['a namespace in a view', (store) => namespace(view(store))],
];

class Shop extends Trial {
  readonly engine = this.open();

  /** Backs up the current state, and returns its time. */
  async backUp(): Promise<number> {
    await (await this.start(this.engine)).close();
    return this.now++;
  }

  async restoreInto(target: KvStore, options: Partial<PrefixOptions> = {}): Promise<object> {
    await restorePrefix(target, { from: this.objects, prefix: 'order/', deleteOthers: true, ...options });
    return contentsOf(target);
  }
}

function view(store: KvStore): KvStore {
  return prefixed(store, 'tenant/');
}

/** Deletes any earlier namespace of that name. */
async function namespace(store: KvStore): Promise<KvStore> {
  const storage = await StorageManager.open({ store });
  if (storage.listNamespaces().includes('tenant')) await storage.deleteNamespace('tenant');
  await storage.createNamespace('tenant');
  return storage.namespace('tenant').store;
}

async function contentsOf(store: KvStore): Promise<object> {
  const entries = await store.entries({ prefix: 'order/' }).toArray();
  return Object.fromEntries(entries.map((entry) => entry.map((bytes) => Buffer.from(bytes).toString())));
}

test.each(NAMESPACES)(
  '%s gets its own keys, also after it was deleted and created again',
  async (_, open) => {
    await using shop = new Shop();
    const target = await open(shop.engine);
    await shop.engine.putMany(Object.entries(ROOT));
    await target.putMany(Object.entries(OWN));
    await shop.backUp();
    await target.delete('order/1');
    await target.put('order/3', 'c');
    expect(await shop.restoreInto(target)).toEqual(OWN);
    expect(await shop.restoreInto(await open(shop.engine))).toEqual(OWN);
    expect(await contentsOf(shop.engine)).toEqual(ROOT);
  },
);

test.each(VIEWS)(
  'a restore into %s requires `source` only if the root has the range too',
  async (_, open) => {
    await using shop = new Shop();
    const target = await open(shop.engine);
    await target.putMany(Object.entries(OWN));
    const at = await shop.backUp();
    await shop.engine.putMany(Object.entries(ROOT));
    await shop.backUp();
    await target.clear();
    await expect(shop.restoreInto(target, { deleteOthers: false })).rejects.toMatchObject(AMBIGUOUS);
    expect(await contentsOf(target)).toEqual({});
    expect(await shop.restoreInto(target, { at })).toEqual(OWN);
    expect(await shop.restoreInto(target, { source: 'root' })).toEqual(ROOT);
    expect(await shop.restoreInto(target, { source: 'own' })).toEqual(OWN);
    await expect(shop.restoreInto(target, { source: 'all' as never })).rejects.toThrow(TypeError);
  },
);

test('a scratch view gets the keys of the root at any time, also after it was backed up itself', async () => {
  await using shop = new Shop();
  const scratch = prefixed(shop.engine, 'scratch/');
  await shop.engine.put('order/2', 'early');
  const at = await shop.backUp();
  await shop.engine.putMany(Object.entries(ROOT));
  for (let round = 0; round < 2; round += 1) {
    await shop.backUp();
    expect(await shop.restoreInto(scratch)).toEqual(ROOT);
  }
  expect(await shop.restoreInto(scratch, { at })).toEqual({ 'order/2': 'early' });
});

test('a new namespace, or a view with other keys, is a scratch area only while it loses nothing', async () => {
  await using shop = new Shop();
  await shop.engine.putMany(Object.entries({ ...ROOT, 'tenant/profile': '' }));
  await shop.backUp();
  const late = await namespace(shop.engine);
  await expect(shop.restoreInto(late, { source: 'own' })).rejects.toMatchObject({
    code: 'NAMESPACES_NOT_FOUND',
  });
  for (const target of [late, view(shop.engine)]) {
    expect(await shop.restoreInto(target)).toEqual(ROOT);
    expect(await shop.restoreInto(target)).toEqual(ROOT);
    await target.put('order/1', 'a');
    await expect(shop.restoreInto(target)).rejects.toMatchObject(AMBIGUOUS);
    await target.put('order/2', 'b');
    await expect(shop.restoreInto(target, { deleteOthers: false })).rejects.toMatchObject(AMBIGUOUS);
    expect(await contentsOf(target)).toEqual({ ...ROOT, ...OWN });
  }
});

test.each<[string, Target, Target]>([
  ['a view of a tier', (store) => store, view],
  ['a namespace in a tier', (store) => store, namespace],
  ['a tier over a view', view, (store) => store],
])('%s gets its offloaded values', async (_, below, above) => {
  await using shop = new Shop();
  const tier = { objects: new MemoryObjects(), intervalMs: 0, now: () => shop.now };
  await using tiered = await TieredStore.open(await below(shop.engine), tier);
  const target = await above(tiered);
  const orders = { 'order/1': 'a'.repeat(1000) };
  await target.putMany(Object.entries(orders));
  await tiered.tier.migrate(0);
  await shop.backUp();
  await target.clear();
  await expect(shop.restoreInto(target)).rejects.toThrow('pass its bucket');
  expect(await shop.restoreInto(target, { tier })).toEqual(orders);
});

test('a view neither restores nor deletes the API keys of the store below', async () => {
  await using shop = new Shop();
  const target = prefixed(shop.engine, 'auth/');
  await target.put('apikey/key-revoked', '');
  await shop.backUp();
  await target.clear();
  await target.put('apikey/key-new', '');
  await shop.restoreInto(target, { prefix: 'apikey/' });
  expect(target.hasMany(['apikey/key-revoked', 'apikey/key-new'])).toEqual([false, true]);
});

test.each<[Partial<PrefixOptions>, string[]]>([
  [{ prefix: '' }, []],
  [{ prefix: 'collections/users/' }, []],
  [{ prefix: '', deleteOthers: false }, ['collections/users/', 'queues/mail/']],
  [{ prefix: 'collections/users/d/' }, ['collections/users/']],
  [{ prefix: 'collections/same/', deleteOthers: false }, []],
])('%j warns about the collections and queues that it restores in part', async (options, folders) => {
  await using shop = new Shop();
  const keys = ['collections/same/d/1', 'collections/users/d/1', 'queues/mail/pending/1'];
  await shop.engine.putMany(keys.map((key) => [key, ''] as const));
  await shop.engine.put('collections/htkv.values/d/1', '');
  await shop.backUp();
  await shop.engine.put('collections/htkv.values/d/2', '');
  await shop.engine.put('collections/users/i/city/Rome', '');
  await shop.engine.put('queues/mail/pending/2', '');
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await shop.restoreInto(shop.engine, options);
  expect(warn.mock.calls).toEqual(
    folders.map((folder) => [expect.stringContaining(folder), { code: 'HTKV_RESTORE_PARTIAL' }]),
  );
});
