/** Proves that a write to a key that no node has intact has the same outcome on every node, and stops none of them. */
import type { ClusterStore } from '@htkv/cluster';
import { forSeeds } from '@htkv/development/trials';
import { digestVersions, encodeCommand, utf8 } from '@htkv/state';
import { expect, test } from 'vitest';

import { encodeEntry } from '../src/log/entry.ts';
import { ReplicaDirectory } from '../src/replica/replica-directory.ts';
import {
  DATA_DIR,
  expectSame,
  simulate,
  text,
  type SimulatedCluster,
} from './simulation/simulated-cluster.ts';

type Nodes = [ClusterStore, ...ClusterStore[]];

const ABC = ['a', 'b', 'c'];
const UNAVAILABLE = { code: 'CLUSTER_VALUE_UNAVAILABLE' };
const SET_OTHER = { type: 'set', key: 'other', value: 'new' } as const;

/** Leaves the nodes closed, with the user key and the system key `lost` damaged. Returns the version of the user key. */
async function damage(cluster: SimulatedCluster, names = ABC, damaged = names): Promise<number> {
  const stores = (await cluster.openAll(names)) as Nodes;
  for (const keys of [stores[0], stores[0].system('own')]) {
    await keys.put('lost', 'THE-VALUE');
    await keys.put('other', keys === stores[0] ? 'OTHER-VALUE' : '');
  }
  const { version } = (await stores[0].getEntry('lost'))!;
  for (const store of stores) await store.put('later', '');
  for (const store of stores) await store.replica.checkpoint();
  for (const store of stores) await store.close();
  for (const name of damaged) expect(cluster.host(name).damage('THE-VALUE')).toBe(2);
  return version;
}

async function start(cluster: SimulatedCluster, names = ABC): Promise<Nodes> {
  return (await Promise.all(names.map((name) => cluster.open(name)))) as Nodes;
}

/** Logs a conditional write without checking it for damage, as a node of 0.4.0 does. */
async function logUnchecked(cluster: SimulatedCluster, ifVersion: number): Promise<void> {
  const log = await cluster.log.connect('htkv', 'old');
  log.bind((await log.state())!.id);
  const commands = [{ type: 'set', key: utf8('lost'), value: utf8('new'), ifVersion } as const];
  for (const serial of [1, 2]) {
    const batch = encodeCommand({ type: 'batch', commands: serial === 1 ? [] : commands });
    await log.append(
      encodeEntry({ node: 'old', epoch: 1, serial, commits: [{ batch, requestId: undefined }] }),
      1_000,
    );
  }
  log.close();
}

async function deleteLost(store: ClusterStore): Promise<void> {
  for (const keys of [store, store.system('own')]) expect(await keys.delete('lost')).toBe('removed');
}

async function expectRecovery(cluster: SimulatedCluster, stores: Nodes): Promise<void> {
  for (const store of stores) expect(await store.has('other')).toBe(true);
  await deleteLost(stores[0]);
  await cluster.time.until(() =>
    stores.every(({ replica }) => replica.stats().damage!.findings.length === 0),
  );
  await expectSame(...stores);
}

test.for<[string, (store: ClusterStore) => Promise<unknown>, unknown]>([
  ['a delete', (store) => store.delete('lost'), 'removed'],
  ['a put', (store) => store.put('lost', 'new'), 'applied'],
  ['clear', (store) => store.clear({ prefix: 'lo' }), 1],
  [
    'a batch',
    (store) => store.submit({ type: 'batch', commands: [{ type: 'delete', key: 'lost' }, SET_OTHER] }),
    ['removed', 'applied'],
  ],
  [
    'a range condition',
    (store) => {
      const ranges = [{ gte: utf8('lost'), lt: utf8('m'), digest: digestVersions([]) }];
      return store.submit({ type: 'batch', commands: [SET_OTHER], ranges });
    },
    ['conflict'],
  ],
])('%s has one outcome, also for a node that joins later and replays the log', ([, write, outcome]) =>
  simulate(async (cluster) => {
    await damage(cluster);
    const stores = await start(cluster);
    expect(await write(stores[0])).toEqual(outcome);
    expect(cluster.warnings).toContainEqual(expect.stringContaining('damaged on every node'));
    await expectRecovery(cluster, stores);
    await expectSame(...stores, await cluster.open('d'));
  }),
);

test('a condition on the key is refused, and nothing of its batch is written', () =>
  simulate(async (cluster) => {
    const version = await damage(cluster);
    const stores = await start(cluster);
    const [a] = stores;
    for (const options of [{ ifAbsent: true }, { ifVersion: version }])
      await expect(a.put('lost', 'new', options)).rejects.toMatchObject(UNAVAILABLE);
    await expect(a.commit([SET_OTHER], { conditions: [{ key: 'lost', version }] })).rejects.toMatchObject(
      UNAVAILABLE,
    );
    expect(text(await a.get('other'))).toBe('OTHER-VALUE');
    await expectRecovery(cluster, stores);
  }));

test('a node that was no member at the vote still repairs the other damaged keys', () =>
  simulate(async (cluster) => {
    await damage(cluster, ['a', 'b'], ['a']);
    const a = await cluster.open('a');
    await a.removeNode('b');
    await a.delete('lost');
    const b = await cluster.open('b');
    expect(text(await a.system('own').get('lost'))).toBe('THE-VALUE');
    await expectSame(a, b);
  }));

test('a cluster of one node replaces its damaged keys', () =>
  simulate(async (cluster) => {
    await damage(cluster, ['a']);
    await expectRecovery(cluster, await start(cluster, ['a']));
  }));

test('a key of the same batch that some node has intact is repaired first', () =>
  simulate(async (cluster) => {
    await damage(cluster);
    for (const name of ['a', 'b']) expect(cluster.host(name).damage('OTHER-VALUE')).toBe(1);
    const stores = await start(cluster);
    const conditions = [{ key: 'other', version: (await stores[2]!.getEntry('other'))!.version }];
    expect(await stores[2]!.commit([{ type: 'delete', key: 'lost' }], { conditions })).toMatchObject({
      applied: true,
    });
    await expectRecovery(cluster, stores);
  }));

test('while a member is absent, the write is refused and other keys are served', () =>
  simulate(async (cluster) => {
    await damage(cluster);
    const stores = await start(cluster, ['a', 'b']);
    const [a] = stores;
    await cluster.time.until(() => a.stats().membersAbsent === 1);
    await expect(a.delete('lost')).rejects.toMatchObject(UNAVAILABLE);
    await a.removeNode('c');
    await cluster.time.until(() => a.stats().membersAbsent === 0);
    await expectRecovery(cluster, stores);
  }));

test('a key is not given up while an absent member has it intact', () =>
  simulate(async (cluster) => {
    await logUnchecked(cluster, await damage(cluster, ABC, ['a', 'b']));
    const waiting = start(cluster, ['a', 'b']);
    await cluster.time.sleep(30_000);
    for (const store of [await cluster.open('c'), ...(await waiting)])
      expect(text(await store.get('lost'))).toBe('new');
  }));

test.for([[], ['c'], ABC].map((refilling) => ({ refilling })))(
  'a stuck cluster recovers at a restart, after the nodes $refilling have exited to refill',
  ({ refilling }) =>
    simulate(async (cluster) => {
      await logUnchecked(cluster, await damage(cluster));
      for (const name of refilling)
        new ReplicaDirectory(DATA_DIR, cluster.host(name).environment).needsRefill = true;
      const starting = ABC.map((name) => cluster.open(name));
      const first = await Promise.race(starting);
      await cluster.time.sleep(10_000);
      await expect(first.get('lost')).rejects.toMatchObject(UNAVAILABLE);
      await deleteLost(first);
      await expectSame(...(await Promise.all(starting)), await cluster.open('d'));
    }),
);

test('a power failure at any moment of the vote leaves one outcome', async () => {
  await forSeeds('a vote on lost keys', 10, (seed) =>
    simulate(
      async (cluster) => {
        const { random } = cluster;
        const ifVersion = await damage(cluster);
        await start(cluster);
        await logUnchecked(cluster, ifVersion);
        for (const name of ['c', 'b', 'a']) {
          await cluster.time.sleep(random.below(random.pick([10, 50, 3_000])));
          cluster.host(name).crash('power');
        }
        await expectRecovery(cluster, await start(cluster));
      },
      { seed },
    ),
  );
});
