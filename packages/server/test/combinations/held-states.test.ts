/** Proves that a held state of each store stays as it was, and that long reads over HTTP show one state beside transfers. */
import { HttpStore } from '@htkv/client';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { Resources, type Use } from '@htkv/development/resources';
import { prefixed, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { DistantStore } from '@htkv/engine/testing';
import { serveStore } from '@htkv/server';
import { ShardedStore } from '@htkv/sharding';
import { holdState, isStateLost, skipKeys } from '@htkv/store/internal';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, onTestFinished, test } from 'vitest';

import { STORES } from './stores.ts';

type Open = (dataDir: string, use: Use) => Promise<{ readonly store: KvStore }>;

const engineIn = (dataDir: string) => SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 22 });
const tierOver = (store: KvStore) =>
  TieredStore.open(store, {
    objects: new MemoryObjects(),
    intervalMs: 0,
    migrationAgeMs: 0,
    valueBytesMin: 1,
  });

const NAMES = [
  'engine',
  'prefixed view',
  'namespace',
  'sharded namespace',
  'shards',
  'cold tier',
  'HTTP client',
  'cluster',
];
const HOLDERS: Readonly<Record<string, Open>> = {
  ...Object.fromEntries(NAMES.map((name) => [name, STORES[name]!.open])),
  'distant store': async (dataDir, use) => ({ store: use(new DistantStore(await engineIn(dataDir))) }),
  'tier over a view': async (dataDir, use) => ({
    store: use(await tierOver(prefixed(use(await engineIn(dataDir)), 'p/'))),
  }),
  async 'tier over shards'(dataDir, use) {
    const engine = use(await engineIn(dataDir));
    const shards = use(await ShardedStore.open([prefixed(engine, '0/'), prefixed(engine, '1/')]));
    return { store: use(await tierOver(shards)) };
  },
};

const keysOf = (count: number) => Array.from({ length: count }, (_, at) => `k${String(at).padStart(4, '0')}`);
const text = (bytes: Uint8Array | undefined) => bytes && Buffer.from(bytes).toString();

async function opened(name: string): Promise<{ store: KvStore; use: Use }> {
  const dataDir = `${freshDirectory()}/store`;
  const resources = new Resources();
  onTestFinished(() => resources.close());
  return {
    store: (await HOLDERS[name]!(dataDir, resources.use)).store,
    use: resources.use,
  };
}

async function offload(store: KvStore): Promise<void> {
  if (!(store instanceof TieredStore)) return;
  await store.tier.migrate();
  await until(() => store.coldHead('k0001') !== undefined);
}

test.for(Object.keys(HOLDERS))('a state stays through writes, deletes and expiry: %s', async (name) => {
  const { store } = await opened(name);
  const keys = keysOf(700);
  await store.putMany(keys.map((key) => [key, `old ${key}`]));
  await offload(store);
  const versions = await store.versions().toArray();
  const last = keys.at(-1)!;
  let state = holdState(store)!;
  // A machine that stalls lets the entry expire before the state is taken.
  for (let ttl = 50, isLive = false; !isLive; ttl *= 2) {
    state.release();
    await store.put(last, `old ${last}`, { ttl });
    state = holdState(store)!;
    isLive = await state.has(last);
  }

  await store.putMany(
    keys.slice(0, 100).flatMap((key) => [[key, 'new'] as const, [`${key}+`, 'new'] as const]),
  );
  await store.clear({ gte: keys[100]!, lt: keys[350]! });
  await until(async () => !(await store.has(last)));

  for (const reverse of [false, true]) {
    const inOrder = reverse ? keys.toReversed() : keys;
    const looped: unknown[] = [];
    for await (const [key, value] of state.entries({ reverse })) looped.push([text(key), text(value)]);
    expect(looped).toEqual(inOrder.map((key) => [key, `old ${key}`]));
    expect((await state.keys({ reverse, limit: 300 }).toArray()).map(text)).toEqual(inOrder.slice(0, 300));
    const skipped = await skipKeys(state, { reverse, limit: 600 });
    expect([skipped.count, text(skipped.last)]).toEqual([600, inOrder[599]]);
  }
  expect(await state.versions({ lt: last }).toArray()).toEqual(versions.slice(0, -1));
  expect(await skipKeys(state, { limit: 701 })).toEqual({ count: 700, last: undefined });
  expect([
    await state.count(),
    await state.count({ prefix: 'k01' }),
    await state.count({ limit: 5 }),
  ]).toEqual([700, 100, 5]);
  const some = ['k0001', 'k0001+', 'k0200', last];
  expect((await state.getMany(some)).map(text)).toEqual(['old k0001', undefined, 'old k0200', `old ${last}`]);
  expect(await state.hasMany(some)).toEqual([true, false, true, true]);
  expect(text((await state.getEntry('k0200'))?.value)).toBe('old k0200');

  state.release();
  state.release();
  await expect(async () => state.get('k0001')).rejects.toSatisfy(isStateLost);
});

test.for(['engine', 'namespace', 'shards', 'cold tier', 'cluster'])(
  'transfers beside long reads over HTTP keep their total: %s',
  async (name) => {
    const { store, use } = await opened(name);
    const keys = keysOf(2100);
    for (let at = 0; at < keys.length; at += 700)
      await store.putMany(keys.slice(at, at + 700).map((key) => [key, '100']));
    await offload(store);
    const { url } = use(await serveStore({ store, port: 0, logLevel: 'silent' }));
    const client = use(new HttpStore(url));
    let isReading = true;
    const transfers = (async () => {
      for (let amount = 1; isReading; amount += 1) {
        await store.putMany([
          [keys[0]!, `${100 - amount}`],
          [keys.at(-1)!, `${100 + amount}`],
        ]);
      }
    })();
    const totalOf = (values: readonly (Uint8Array | string | undefined)[]): number =>
      values.reduce((sum: number, value) => sum + Number(typeof value === 'string' ? value : text(value)), 0);
    try {
      const page = (await (await fetch(`${url}/entries?limit=3000`)).json()) as {
        entries: { value: string }[];
      };
      const lines = (await (await fetch(`${url}/export?prefix=k`)).text()).trim().split('\n');
      expect({
        range: totalOf(await client.values().toArray()),
        reversed: totalOf(await client.values({ reverse: true }).toArray()),
        many: totalOf(await client.getMany(keys)),
        page: totalOf(page.entries.map(({ value }) => value)),
        exported: totalOf(lines.flatMap((line) => (JSON.parse(line) as { value?: string }).value ?? [])),
      }).toEqual({ range: 210_000, reversed: 210_000, many: 210_000, page: 210_000, exported: 210_000 });
    } finally {
      isReading = false;
      await transfers;
    }
  },
);

test('an offloaded value that has moved is still read, and one that is replaced and gone loses the state', async () => {
  await using engine = await engineIn(freshDirectory());
  const objects = new MemoryObjects();
  await using store = await TieredStore.open(engine, {
    objects,
    intervalMs: 0,
    valueBytesMin: 1,
    cacheBytes: 0,
  });
  await store.putMany(['moved', 'replaced'].map((key) => [key, 'old'.repeat(100)]));
  await store.tier.migrate(0);
  await using state = holdState(store)!;
  await store.put('replaced', 'new');
  await store.tier.fetchAll();
  objects.objects.clear();
  expect(text(await state.get('moved'))).toBe('old'.repeat(100));
  await expect(state.get('replaced')).rejects.toSatisfy(isStateLost);
  await expect(state.values().toArray()).rejects.toSatisfy(isStateLost);
});
