/** Proves that nodes share one bucket: one moves at a time, all read, and a mover that was given up harms nothing. */
import { leaveCluster, type ClusterStore } from '@htkv/cluster';
import { errorCode, SingleNodeEngine } from '@htkv/engine';
import type { TieredStore } from '@htkv/tiering';
import { expect, onTestFinished, test } from 'vitest';

import {
  DATA_DIR,
  expectSame,
  heldKeys,
  simulate,
  type SimulatedCluster,
} from './simulation/simulated-cluster.ts';
import { openTier } from './simulation/simulated-tier.ts';

const KEYS = Array.from({ length: 20 }, (_, index) => `key ${String(index).padStart(2, '0')}`);
const valueOf = (key: string): Uint8Array => new TextEncoder().encode(key.repeat(100));
const codeOf = (call: unknown): Promise<unknown> => Promise.resolve(call).then(() => 'done', errorCode);

async function tierOf(...call: Parameters<typeof openTier>): Promise<TieredStore> {
  const tiered = await openTier(...call);
  // A job of a killed node never ends.
  onTestFinished(() => void tiered.close());
  return tiered;
}

async function filled(
  cluster: SimulatedCluster,
  copies = 3,
): Promise<[ClusterStore, ClusterStore, ClusterStore]> {
  const nodes = await cluster.openAll(['a', 'b', 'c'], { copies, timeoutMs: 120_000 });
  await nodes[0].putMany(KEYS.map((key) => [key, valueOf(key)]));
  return nodes;
}

async function expectValues(store: Pick<ClusterStore, 'values'>): Promise<void> {
  expect(await store.values().toArray()).toEqual(KEYS.map(valueOf));
}

test('values leave every node, every node reads them, and a second read brings one back to all', () =>
  simulate(async (cluster) => {
    const [a, b, c] = await filled(cluster);
    const before = await a.fullEntries().toArray();
    const [atA, atB] = [await tierOf(cluster, a), await tierOf(cluster, b)];
    expect((await atA.tier.migrate(0)).values).toBe(KEYS.length);
    expect(await codeOf(c.get(KEYS[0]!))).toBe('STORAGE_VALUE_OUTSIDE');
    await tierOf(cluster, c);
    await expectSame(a, b, c);
    expect([a, b, c].flatMap((node) => heldKeys(node))).toEqual([]);
    expect(await atB.fullEntries().toArray()).toEqual(before);
    expect(atB.coldHead(KEYS[0]!)?.valueBytes).toBe(600);
    expect([await atB.get(KEYS[0]!), await b.local.get(KEYS[0]!)]).toEqual([
      valueOf(KEYS[0]!),
      valueOf(KEYS[0]!),
    ]);
    await cluster.time.until(() => heldKeys(a).length > 0);
    // The mover has not read it, and leaves it all the same.
    expect((await atA.tier.migrate(1_000)).values).toBe(0);
    await atB.tier.reach();
    expect(atB.tier.stats()).toMatchObject({ values: KEYS.length, failures: 0 });
    expect((await atB.tier.verify()).damages).toEqual([]);
  }));

test('with a tier every node keeps all other values, and only its share again when the tier is retired', () =>
  simulate(async (cluster) => {
    const nodes = await filled(cluster, 1);
    const heldInAll = (): number => nodes.flatMap((node) => heldKeys(node)).length;
    await cluster.time.until(() => heldInAll() === KEYS.length);
    const [{ tier }] = [
      await tierOf(cluster, nodes[0]),
      await tierOf(cluster, nodes[1]),
      await tierOf(cluster, nodes[2]),
    ];
    const first = await tier.migrate(0);
    await cluster.time.until(() => heldInAll() === 3 * (KEYS.length - first.values));
    expect(first.values + (await tier.migrate(0)).values).toBe(KEYS.length);
    expect(await tier.retire()).toBe(KEYS.length);
    await cluster.time.until(() => heldInAll() === KEYS.length);
    cluster.bucket.clear();
    await expectValues(nodes[2]);
  }));

test('a mover that wakes up after another has erased its object moves nothing', () =>
  simulate(async (cluster) => {
    const [a, b] = await filled(cluster);
    const stopped = Promise.withResolvers<void>();
    const onStep = (step: string): void => {
      if (step !== 'before values are replaced') return;
      // Its commit arrives after all that the other node does.
      cluster.log.isolate('a');
      stopped.resolve();
    };
    const [atA, atB] = [await tierOf(cluster, a, { onStep, objectBytes: 1e6 }), await tierOf(cluster, b)];
    const moving = codeOf(atA.tier.migrate(0));
    await stopped.promise;
    expect(await codeOf(atB.tier.erase())).toBe('TIERING_OTHER_MOVER');
    await cluster.time.sleep(31_000);
    expect((await atB.tier.erase()).objectsRemoved).toBe(1);
    cluster.log.rejoin('a');
    expect(await moving).toBe('TIERING_OTHER_MOVER');
    await expectValues(b);
    expect(atB.tier.stats().failures).toBe(0);
  }));

test('a mover that wakes up and misses its object reports no loss', () =>
  simulate(async (cluster) => {
    const [a, b] = await filled(cluster);
    const stopped = Promise.withResolvers<void>();
    const onStep = (step: string): void => {
      if (step !== 'before the look at the end') return;
      cluster.host('a').suspend();
      stopped.resolve();
    };
    const [atA, atB] = [await tierOf(cluster, a, { onStep, objectBytes: 1e6 }), await tierOf(cluster, b)];
    const moving = codeOf(atA.tier.migrate(0));
    await stopped.promise;
    await cluster.time.sleep(31_000);
    await atB.tier.erase();
    cluster.host('a').resume();
    expect([await moving, atA.tier.stats().failure]).toEqual(['TIERING_OTHER_MOVER', undefined]);
  }));

test('a job that takes longer than the lease keeps it', () =>
  simulate(async (cluster) => {
    const [a, b] = await filled(cluster);
    const [atA, atB] = [await tierOf(cluster, a), await tierOf(cluster, b)];
    cluster.bucketDelayMs = 50_000;
    const moving = atA.tier.reach();
    await cluster.time.sleep(45_000);
    cluster.bucketDelayMs = 0;
    expect(await codeOf(atB.tier.migrate(0))).toBe('TIERING_OTHER_MOVER');
    await moving;
    expect((await atB.tier.migrate(0)).values).toBe(KEYS.length);
  }));

test('values of namespaces stay at the nodes, whatever the settings say', () =>
  simulate(async (cluster) => {
    const [a] = await cluster.openAll(['a', 'b', 'c'], { timeoutMs: 120_000 });
    await a.system('namespaces').put('data/key', valueOf('key'));
    const { tier } = await tierOf(cluster, a, { namespaces: true });
    expect((await tier.migrate(0)).values).toBe(0);
    expect(tier.stats().objects).toBe(0);
  }));

test('a backup has the pointers, and a full one the values', () =>
  simulate(async (cluster) => {
    const [a] = await filled(cluster);
    const tiered = await tierOf(cluster, a);
    await tiered.tier.migrate(0);
    for (const [name, take] of [
      ['pointers', () => a.takeSnapshot()],
      ['values', () => tiered.takeFullSnapshot()],
    ] as const) {
      await using engine = await SingleNodeEngine.open({ dataDir: DATA_DIR }, cluster.host(name).environment);
      using snapshot = await take();
      await engine.installSnapshot(snapshot);
      expect(engine.getHeld(KEYS[0]!)?.outside).toBe(name === 'pointers' || undefined);
      if (name === 'values') expect(engine.values().toArray()).toEqual(KEYS.map(valueOf));
    }
  }));

test('a store with offloaded values becomes a cluster, which reads them at once and has to take the prefix over', async () => {
  let disk: ReturnType<SimulatedCluster['host']>['disk'];
  let objects: [string, Uint8Array][];
  await simulate(async (cluster) => {
    const [a] = await filled(cluster);
    await (await tierOf(cluster, a)).tier.migrate(0);
    await a.close();
    expect((await leaveCluster(DATA_DIR, {}, cluster.host('a').environment)).deletedKeys).toEqual([]);
    [disk, objects] = [cluster.host('a').disk, [...cluster.bucket]];
  });
  await simulate(
    async (cluster) => {
      cluster.host('a').disk = disk;
      for (const [name, bytes] of objects) cluster.bucket.set(name, bytes);
      const [, b] = await cluster.openAll(['a', 'b']);
      const tiered = await tierOf(cluster, b);
      await expectValues(tiered);
      expect(await codeOf(tiered.tier.migrate())).toBe('TIERING_PREFIX_TAKEN');
      await tiered.tier.takeOver();
      expect(await codeOf(tiered.tier.migrate())).toBe('done');
    },
    { seed: 'another log' },
  );
});
