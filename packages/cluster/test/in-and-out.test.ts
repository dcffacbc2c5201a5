/** Proves that a plain store becomes a cluster and a cluster a plain store, and that a backup has every value of its moment. */
import { leaveCluster, type ClusterStore } from '@htkv/cluster';
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { expect, test } from 'vitest';

import { balanced, longValue, writeLongValues } from './simulation/long-values.ts';
import {
  DATA_DIR,
  expectSame,
  simulate,
  text,
  type SimulatedCluster,
} from './simulation/simulated-cluster.ts';

function openPlain(
  cluster: SimulatedCluster,
  name: string,
  config: StoreConfig = {},
): Promise<SingleNodeEngine> {
  return SingleNodeEngine.open(
    { dataDir: DATA_DIR, ballastBytes: 0, ...config },
    cluster.host(name).environment,
  );
}

test('a plain store becomes a cluster with its versions and positions, and a plain store again', () =>
  simulate(async (cluster) => {
    const plain = await openPlain(cluster, 'a');
    await plain.put('longer than an entry', new Uint8Array(9 * 1024 * 1024));
    const { sequence, versions } = await plain.commit([{ type: 'set', key: 'k', value: '1' }]);
    await plain.close();
    await expect(cluster.open('a', { create: undefined })).rejects.toMatchObject({
      code: 'CLUSTER_WRONG_LOG',
    });
    const [a, b] = await cluster.openAll(['a', 'b'], { copies: 1 });
    const second = await b.commit([{ type: 'set', key: 'k', value: '2', ifVersion: versions[0] }], {
      requestId: 'r',
    });
    expect((await a.watch({ since: sequence }).next()).value).toMatchObject({ sequence: second.sequence });
    await cluster.time.sleep(5_000);
    await expectSame(a, b);

    const { environment } = cluster.host('b');
    await expect(leaveCluster(DATA_DIR, {}, environment)).rejects.toMatchObject({ code: 'STORAGE_LOCKED' });
    await b.close();
    expect(await leaveCluster(DATA_DIR, {}, environment)).toEqual({
      position: b.position,
      valuesRestored: 0,
      deletedKeys: [],
    });
    await expect(leaveCluster(DATA_DIR, {}, environment)).rejects.toMatchObject({
      code: 'CLUSTER_NOT_A_REPLICA',
    });
    await expect(cluster.open('b')).rejects.toMatchObject({ code: 'CLUSTER_WRONG_LOG' });
    await using left = await openPlain(cluster, 'b');
    expect([left.system('cluster').count(), left.get('longer than an entry')?.length]).toEqual([
      0,
      9 * 1024 * 1024,
    ]);
    expect(await left.put('k', '3', { ifVersion: second.versions[0] })).toBe('applied');
  }));

test('with `fromData`, empty nodes that start first wait for the node that has a store', () =>
  simulate(async (cluster) => {
    const plain = await openPlain(cluster, 'a');
    await plain.put('k', 'restored');
    await plain.close();
    const options = { create: { fromData: true } };
    const empty = [cluster.open('b', options), cluster.open('c', options)];
    await cluster.time.sleep(60_000);
    expect(await (await cluster.log.connect('htkv', 'observer')).state()).toBeUndefined();
    for (const store of await Promise.all([cluster.open('a', options), ...empty]))
      expect(text(await store.get('k'))).toBe('restored');
  }));

test('a plain store that finds an existing cluster is to be kept, and starts one under another name', () =>
  simulate(async (cluster) => {
    const plain = await openPlain(cluster, 'a');
    await plain.put('k', 'restored');
    await plain.close();
    await cluster.open('b');
    for (const create of [undefined, {}, { fromData: true }])
      await expect(cluster.open('a', { create })).rejects.toThrow('keep this directory');
    const store = await cluster.open('a', { name: 'unused', create: { fromData: true } });
    expect(text(await store.get('k'))).toBe('restored');
  }));

test.for<[string, (engine: SingleNodeEngine) => Promise<unknown>]>([
  ['shard', (engine) => engine.system('sharding').put('place', '')],
  [
    'values offloaded by a tier',
    (engine) => engine.submit({ type: 'set', key: 'k', value: 'there', move: 'outside', ifVersion: 7 }),
  ],
  [
    'namespaces',
    async (engine) => {
      const keys = engine.system('namespaces');
      await keys.submit({ type: 'set', key: 'data/k', value: 'v', version: 8 });
      await keys.submit({ type: 'set', key: 'data/k', value: 'there', move: 'outside', ifVersion: 8 });
      await engine.system('tiering').put('object/1', '');
    },
  ],
  [
    'version numbers',
    (engine) => engine.submit({ type: 'delete', key: 'k', version: Number.MAX_SAFE_INTEGER }),
  ],
])('a plain store is refused for its %s, before a log is created', ([name, write]) =>
  simulate(async (cluster) => {
    const plain = await openPlain(cluster, 'a');
    await plain.submit({ type: 'set', key: 'k', value: 'v', version: 7 });
    await write(plain);
    await plain.close();
    const refusal = { code: 'CLUSTER_UNSUPPORTED_STORE', message: expect.stringContaining(name) };
    await expect(cluster.open('a')).rejects.toMatchObject(refusal);
    expect(await (await cluster.log.connect('htkv', 'observer')).state()).toBeUndefined();
  }),
);

test('`leaveCluster` takes missing values from other directories, or changes nothing that matters', () =>
  simulate(async (cluster) => {
    const open = (node: string, name = 'htkv'): Promise<ClusterStore> =>
      cluster.open('host', { node, name, dataDir: `/${node}`, copies: 1 });
    const stores = [await open('a'), await open('b'), await open('c')] as const;
    const keys = await writeLongValues(stores[0], 30);
    await stores[0].putMany(
      keys.map((key) => [`expiring ${key}`, longValue(key)]),
      { ttl: 5_000 },
    );
    await stores[0].put('lasting', 'v', { ttl: 60_000 });
    await balanced(cluster, stores, keys, 1);
    await cluster.time.sleep(5_000);
    await stores[2].close();
    await stores[0].put('last', 'v');
    await stores[1].reach();
    for (const store of [...stores, await open('stranger', 'other')]) await store.close();
    const leave = (dataDir: string, ...others: string[]) =>
      leaveCluster(dataDir, { others }, cluster.host('host').environment);
    await expect(leave('/a', '/b')).rejects.toMatchObject({ code: 'CLUSTER_VALUE_UNAVAILABLE' });
    await expect(leave('/a', '/stranger')).rejects.toMatchObject({ code: 'CLUSTER_WRONG_LOG' });
    await expect(leave('/c', '/a')).rejects.toMatchObject({ code: 'CLUSTER_BEHIND' });
    await expect(leave('/a', '/missing')).rejects.toMatchObject({ code: 'STORAGE_NOT_FOUND' });
    await (await open('a')).close();
    expect((await leave('/a', '/b', '/c')).valuesRestored).toBeGreaterThan(0);
    await using plain = await openPlain(cluster, 'host', { dataDir: '/a' });
    expect(plain.getMany([...keys, 'last']).map(text)).toEqual([...keys.map(longValue), 'v']);
    expect([plain.has('lasting'), plain.stats().hasValuesOutside]).toEqual([true, false]);
  }));

test('`leaveCluster` deletes and lists the keys whose values are lost, on request', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b'], { copies: 1 });
    const keys = await writeLongValues(stores[0], 30);
    await balanced(cluster, stores, keys, 1);
    const held = keys.filter((key) => stores[0].replica.getHeld(key)!.outside !== true);
    await stores[0].close();
    const { deletedKeys } = await leaveCluster(
      DATA_DIR,
      { deleteMissing: true },
      cluster.host('a').environment,
    );
    expect(new Set(deletedKeys.map(text))).toEqual(new Set(keys.filter((key) => !held.includes(key))));
    await using plain = await openPlain(cluster, 'a');
    expect(plain.getMany(held).map(text)).toEqual(held.map(longValue));
    expect([plain.size, plain.stats().hasValuesOutside]).toEqual([held.length, false]);
  }));

test('a backup has the values of its moment although all are overwritten, and becomes a new cluster', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b', 'c'], { copies: 1 });
    const [a, b] = stores;
    const keys = await writeLongValues(a, 600);
    await a.putMany(
      ['x', 'y', 'z', 'w'].map((key) => [key, longValue(key)]),
      { ttl: 8_000 },
    );
    await balanced(cluster, stores, keys, 1);
    await cluster.time.until(async () => !(await a.has('x')));
    // These come after the pins and before the snapshot, so only this node can keep them.
    const { replica } = a;
    const takeSnapshot = replica.takeSnapshot.bind(replica);
    replica.takeSnapshot = async (options) => {
      await a.putMany(keys.slice(-20).map((key) => [key, longValue(key)]));
      return takeSnapshot(options);
    };
    const backup = await a.takeSnapshot();
    await cluster.time.sleep(2_000);
    await b.putMany(keys.map((key) => [key, longValue('overwritten')]));
    // Longer than the lease of a pin.
    await cluster.time.sleep(90_000);
    const restored = await openPlain(cluster, 'restored');
    await restored.installSnapshot(backup);
    await restored.close();
    backup[Symbol.dispose]();
    await balanced(cluster, stores, keys, 1);
    expect(stores.map(({ replica }) => replica.stats().openSnapshots)).toEqual([0, 0, 0]);

    await leaveCluster(DATA_DIR, {}, cluster.host('restored').environment);
    const next = await cluster.openAll(['restored', 'second'], { name: 'next' });
    expect((await next[1].getMany(keys)).map(text)).toEqual(keys.map(longValue));
    expect(await next[1].count()).toBe(keys.length);
  }));

test('a restored cluster uses no position or version of the old one again, nor does a second restore', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    await a.put('k', 'in the backup');
    const names = ['first', 'second'];
    for (const name of names) {
      using backup = await a.takeSnapshot();
      await using restored = await openPlain(cluster, name);
      await restored.installSnapshot(backup);
    }
    let before = await a.commit([{ type: 'set', key: 'k', value: 'after it' }]);
    for (const name of names) {
      await cluster.time.sleep(1_000);
      await leaveCluster(DATA_DIR, {}, cluster.host(name).environment);
      cluster.host(name).crash('power');
      const next = await cluster.open(name, { name });
      await next.reach(before.sequence);
      const commit = await next.commit([{ type: 'set', key: 'k', value: name }]);
      expect(commit.versions[0]).toBeGreaterThan(before.versions[0]!);
      await expect(async () => next.watch({ since: before.sequence }).next()).rejects.toMatchObject({
        code: 'ENGINE_SEQUENCE_COMPACTED',
      });
      expect((await next.watch({ since: commit.sequence - 1 }).next()).value).toMatchObject({
        sequence: commit.sequence,
      });
      expect((await next.replica.verify()).findings).toEqual([]);
      before = commit;
    }
  }));

test('a local backup works while the log is down, and fails if a value is missing', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b'], { copies: 1 });
    const keys = await writeLongValues(stores[0], 20);
    await balanced(cluster, stores, keys, 1);
    cluster.log.isDown = true;
    const restore = async (name: string): Promise<unknown> => {
      using backup = await stores[0].local.takeSnapshot();
      const restored = await openPlain(cluster, name);
      await restored.installSnapshot(backup);
      return restored.getMany(keys).map(text);
    };
    expect(await restore('first')).toEqual(keys.map(longValue));
    cluster.host('b').crash('kill');
    await expect(restore('second')).rejects.toMatchObject({ code: 'CLUSTER_VALUE_UNAVAILABLE' });
  }));
