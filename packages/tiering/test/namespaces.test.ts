/** Proves that values of namespaces move, and that namespaces and their backups work as before. */
import { join } from 'node:path';

import { errorCode, prefixed, restoreSnapshot, SingleNodeEngine, type PortableSnapshot } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { afterEach, beforeEach, expect, test } from 'vitest';

import { TrialTier } from './trial-tier.ts';

const DAY = 86_400_000;
const valueOf = (key: string): Uint8Array => new TextEncoder().encode(key.repeat(500));

let trial: TrialTier;

beforeEach(() => {
  trial = new TrialTier();
});

afterEach(() => trial.close());

async function fill(storage: StorageManager): Promise<void> {
  await storage.createNamespace('shop', { maxKeys: 4 });
  for (const key of ['a', 'b', 'c']) await storage.namespace('shop').set(key, valueOf(key));
}

test.for(['an engine', 'a prefixed view'])(
  'unused values of namespaces in %s move, and come back',
  async (kind) => {
    await using store = await trial.open(
      {},
      kind === 'an engine' ? trial.engine : prefixed(trial.engine, 'app/'),
    );
    await using storage = await StorageManager.open({ store });
    await fill(storage);
    const shop = storage.namespace('shop');
    trial.now += 2 * DAY;
    await store.tier.migrate(Infinity);
    await shop.get('b');
    expect((await store.tier.migrate()).values).toBe(2);
    await store.tier.erase();
    expect(await store.tier.verify()).toEqual({ objects: 1, values: 2, damages: [] });
    expect(await shop.store.values().toArray()).toEqual(['a', 'b', 'c'].map(valueOf));
    expect([await shop.get('a'), await shop.set('c', 'short')]).toEqual([valueOf('a'), valueOf('c')]);
    expect(await shop.stats()).toEqual({ keyCount: 3, totalSize: 1_005 });
    expect(await store.tier.fetchAll()).toBe(1);
  },
);

test('namespaces that were opened over the engine, or are excluded, stay local', async () => {
  await using storage = await StorageManager.open({ store: trial.engine });
  await fill(storage);
  await using store = await trial.open();
  expect((await store.tier.migrate(0)).values).toBe(0);
  await using excluding = await trial.open({ namespaces: false });
  excluding.system('namespaces');
  expect((await excluding.tier.migrate(0)).values).toBe(0);
  await using including = await trial.open({ namespaces: true });
  expect((await including.tier.migrate(0)).values).toBe(3);
  await using excludingAgain = await trial.open({ namespaces: false });
  await excludingAgain.tier.migrate();
  expect(await storage.namespace('shop').get('a')).toEqual(valueOf('a'));
});

test('after a crash a namespace is counted, and written as a store, without the bucket', async () => {
  await using store = await trial.open();
  await fill(await StorageManager.open({ store }));
  await store.tier.migrate(0);
  trial.objects.fault = 'busy';
  await using storage = await StorageManager.open({ store });
  const shop = storage.namespace('shop');
  await shop.store.put('a', 'short');
  await shop.store.delete('b');
  expect(await shop.stats()).toEqual({ keyCount: 2, totalSize: 505 });
  expect(await shop.get('c').catch(errorCode)).toBe('TIERING_UNAVAILABLE');
});

test('a snapshot with values skips and names a lost one, on request', async () => {
  await using store = await trial.open();
  await store.put('lost', valueOf('lost'));
  await store.tier.migrate(0);
  await store.put('local', valueOf('local'));
  trial.objects.objects.clear();
  using snapshot = await store.takeFullSnapshot({ skipDamaged: true });
  expect(await restoreSnapshot(snapshot, { put: () => undefined })).toMatchObject({ entries: 1 });
  expect(snapshot.skipped).toEqual({ keys: [{ key: new TextEncoder().encode('lost') }], unnamed: 0 });
});

test.for(['pointers', 'values'])('a snapshot with their %s restores them', async (kind) => {
  await using store = await trial.open();
  await using storage = await StorageManager.open({ store });
  await fill(storage);
  await store.put('plain', valueOf('plain'));
  await store.tier.migrate(0);
  using snapshot: PortableSnapshot = await (kind === 'values'
    ? store.takeFullSnapshot()
    : trial.engine.takeSnapshot());
  await using engine = await SingleNodeEngine.open({
    dataDir: join(trial.directory, 'restored'),
    memoryBudget: 2 ** 20,
  });
  await engine.installSnapshot(snapshot);
  expect(engine.stats().hasValuesOutside).toBe(kind === 'pointers');
  await using tiered = await trial.open({}, engine);
  expect(tiered.tier.stats().values).toBe(kind === 'values' ? 0 : store.tier.stats().values);
  const restored = kind === 'values' ? engine : tiered;
  await using again = await StorageManager.open({ store: restored });
  expect([await again.namespace('shop').get('b'), await restored.get('plain')]).toEqual([
    valueOf('b'),
    valueOf('plain'),
  ]);
});
