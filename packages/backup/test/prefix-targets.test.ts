/** Proves that `restorePrefix` gives a view or a namespace its own keys, and changes no part of a collection or queue. */
import { restorePrefix, type PrefixOptions } from '@htkv/backup';
import { prefixed, type CodedError, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

import { Trial } from './trial.ts';

type Target = (store: KvStore) => KvStore | Promise<KvStore>;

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

test.each([...VIEWS, ...NAMESPACES])('%s gets the keys of the root only on request', async (_, open) => {
  await using shop = new Shop();
  const target = await open(shop.engine);
  await shop.engine.putMany(Object.entries(ROOT));
  const at = await shop.backUp();
  await target.putMany(Object.entries(OWN));
  await shop.backUp();
  expect(await shop.restoreInto(target, { at })).toEqual({});
  expect(await shop.restoreInto(target, { source: 'root' })).toEqual(ROOT);
  expect(await shop.restoreInto(target)).toEqual(OWN);
  await expect(shop.restoreInto(target, { source: 'all' as never })).rejects.toThrow(TypeError);
});

test('a namespace that did not exist yet is refused', async () => {
  await using shop = new Shop();
  await shop.engine.putMany(Object.entries(ROOT));
  await shop.backUp();
  await expect(shop.restoreInto(await namespace(shop.engine))).rejects.toMatchObject({
    code: 'NAMESPACES_NOT_FOUND',
  });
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

const OLDER = [
  'collections/empty/catalog',
  'collections/htkv.values/d/1',
  'collections/users/d/1',
  'queues/mail/pending/1',
  'queues/own/1',
  'tenant/collections/users/d/1',
];
const NEWER = [
  'collections/empty/d/1',
  'collections/htkv.values/d/2',
  'collections/late/d/1',
  'collections/users/i/city/Rome',
  'queues/mail/pending/2',
  'queues/own/2',
  'tenant/collections/users/d/2',
  'queues/late/pending/1',
  'other/collections/late/d/1',
];

test.each<[prefix: string, deleteOthers: boolean, deleted: number[] | 'refused']>([
  ['', true, [0, 1, 2, 3, 4, 5, 6, 7, 8]],
  ['collections/', false, [0, 2, 3]],
  ['collections/late/', false, [2]],
  ['queues/late/', false, [7]],
  ['other/', false, 'refused'],
  ['collections/use', false, [3]],
  ['queues/', false, [4, 7]],
  ['queues/own/2', true, [5]],
  ['collections/htkv.values/d/2', true, [1]],
  ['tenant/', true, [6]],
  ['tenant/', false, 'refused'],
  ['tenant/collections/users/d/', true, 'refused'],
  ['collections/users/d/', true, 'refused'],
  ['collections/late/d/1', true, 'refused'],
  ['queues/mail/p', false, 'refused'],
])(
  'the prefix %j with deleteOthers %s leaves no collection or queue mixed',
  async (prefix, deleteOthers, deleted) => {
    await using shop = new Shop();
    await shop.engine.putMany(OLDER.map((key) => [key, 'older'] as const));
    await shop.backUp();
    await shop.engine.putMany(NEWER.map((key) => [key, 'newer'] as const));
    const sequence = shop.engine.latestSequence();
    const outcome = await shop.restoreInto(shop.engine, { prefix, deleteOthers }).then(
      () => NEWER.flatMap((key, index) => (shop.engine.has(key) ? [] : index)),
      (error: CodedError) => [error.code, shop.engine.latestSequence()],
    );
    expect(outcome).toEqual(deleted === 'refused' ? ['BACKUP_PARTIAL_RANGE', sequence] : deleted);
  },
);

test.each<[string, string, string]>([
  ['the store', '', 'shop/'],
  ['the store, for a part of them', '', 'shop/auth/user/'],
  ['a view above them', 'sh', ''],
  ['their view', 'shop/', ''],
  ['a view among them', 'shop/auth/', ''],
])('the users of a view stay as they are in a restore into %s', async (_, scope, prefix) => {
  for (const [before, after] of [
    [
      ['secret', 'user/usr-old', 'apikey/key-old'],
      ['secret', 'user/usr-new'],
    ],
    [['secret', 'user/usr-old'], []],
    [[], ['secret', 'user/usr-new']],
  ] as const) {
    await using shop = new Shop();
    const records = prefixed(shop.engine, 'shop/auth/');
    await records.putMany(before.map((key) => [key, 'before']));
    await shop.backUp();
    await records.clear();
    await records.putMany(after.map((key) => [key, 'after']));
    const options = { from: shop.objects, prefix, deleteOthers: true };
    const target = scope === '' ? shop.engine : prefixed(shop.engine, Buffer.from(scope));
    expect(await restorePrefix(target, options)).toMatchObject({ written: 0, deleted: 0 });
  }
});

test.each(['', 'oauth/'])('keys that only look like records are restored into the view %j', async (scope) => {
  await using shop = new Shop();
  await shop.engine.putMany(['oauth/secret', 'oauth/attempts/1'].map((key) => [key, '']));
  await shop.backUp();
  const report = await restorePrefix(prefixed(shop.engine, scope), { from: shop.objects, prefix: '' });
  expect(report.written).toBe(2);
});
