/** Proves that long values stay with their owners and move by themselves, only as many as necessary, while clients write. */
import type { ClusterStore } from '@htkv/cluster';
import { utf8 } from '@htkv/state';
import { holdState } from '@htkv/store/internal';
import { expect, test } from 'vitest';

import { Placement } from '../src/shards/placement.ts';
import { balanced, longValue, writeLongValues } from './simulation/long-values.ts';
import { expectSame, heldKeys, simulate, text } from './simulation/simulated-cluster.ts';

const SMALL_LOG = { logBytes: 64 * 1024 };

async function expectValues(store: ClusterStore, keys: readonly string[]): Promise<void> {
  expect((await store.getMany(keys)).map(text)).toEqual(keys.map(longValue));
}

test('placement is even, and the same in every release', () => {
  const nodes = ['htkv-0', 'htkv-1', 'htkv-2', 'htkv-3', 'htkv-4'];
  const placement = new Placement(nodes, 3);
  const keys = Array.from({ length: 10_000 }, (_, index) => utf8(`key:${index}`));
  for (const node of nodes) {
    expect(keys.filter((key) => placement.isOwner(node, key)).length / keys.length).toBeCloseTo(0.6, 1);
  }
  expect(keys.slice(0, 3).map((key) => placement.ranking(key).join().replaceAll(/\D/g, ''))).toEqual([
    '04132',
    '13204',
    '41320',
  ]);
});

test('from three nodes to five and back, while every node is written and read', () =>
  simulate(async (cluster) => {
    const stores: ClusterStore[] = await cluster.openAll(['a', 'b', 'c']);
    const keys = await writeLongValues(stores[0]!, 300);
    let isOver = false;
    const load = [0, 1, 2].map(async (at) => {
      for (let round = 0; !isOver; round += 1) {
        await expectValues(stores[at]!, [cluster.random.pick(keys)]);
        await stores[at]!.put(`w${at}`, longValue(`${round}`));
        await cluster.time.sleep(cluster.random.below(2_000));
        expect(text(await stores[(at + 1) % 3]!.get(`w${at}`))).toBe(longValue(`${round}`));
      }
    });
    for (const name of ['d', 'e']) {
      stores.push(await cluster.open(name));
      await balanced(cluster, stores, keys);
    }
    // The new nodes were given their share and no more, and the old ones have fetched nothing.
    expect(stores.slice(0, 3).map((store) => store.stats().valuesFetched)).toEqual([0, 0, 0]);
    expect(stores[4]!.stats().valuesDropped).toBeLessThan(20);
    for (const store of stores) expect(Math.abs(heldKeys(store, 'k').length - 180)).toBeLessThan(40);
    expect(await stores[0]!.values({ prefix: 'k' }).toArray()).toHaveLength(keys.length);

    // As `kubectl scale` does it: two nodes end without a word.
    const lacking = stores.slice(0, 3).map((store) => keys.length - heldKeys(store, 'k').length);
    for (const store of stores.splice(3)) cluster.host(store.node).crash('wipe');
    await expectValues(stores[1]!, keys);
    expect([await stores[0]!.removeNode('d'), await stores[1]!.removeNode('e')]).toEqual([true, true]);
    expect(await stores[2]!.removeNode('e')).toBe(false);
    await balanced(cluster, stores, keys);
    isOver = true;
    await Promise.all(load);
    stores.forEach((store, at) => expect(store.stats().valuesFetched - lacking[at]!).toBeLessThanOrEqual(3));
    expect((await stores[0]!.nodes()).map(({ valuesElsewhere }) => valuesElsewhere)).toEqual([0, 0, 0]);
    await expectSame(...stores);
  }, SMALL_LOG));

test('short values, users and system keys stay everywhere, and dropping moves no position', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b', 'c'], { copies: 1 });
    const [a] = stores;
    await a.putMany([
      ['short', 's'.repeat(255)],
      ['auth/user', longValue('user')],
      ['k', 'l'.repeat(256)],
    ]);
    await a.system('package').put('own', longValue('own'));
    const watches = await Promise.all(stores.map(async (store) => (await store.reach(), store.watch())));
    const keys = await writeLongValues(a, 10);
    const { position } = a;
    await balanced(cluster, stores, ['k', ...keys], 1);
    for (const { replica, position: reached } of stores) {
      expect([replica.getString('auth/user'), replica.system('package').getString('own')]).toEqual(
        ['user', 'own'].map(longValue),
      );
      expect([replica.get('short')?.length, reached]).toEqual([255, position]);
    }
    for (const watch of watches)
      expect((await watch.next()).value).toMatchObject({ value: utf8(longValue('k0')) });

    const elsewhere = async (): Promise<number> =>
      (await a.nodes()).reduce((sum, each) => sum + each.valuesElsewhere, 0);
    expect(await elsewhere()).toBe(22);
    await a.clear({ prefix: 'k' });
    await cluster.time.sleep(3_000);
    expect(await elsewhere()).toBe(0);
  }));

test('no value is dropped while a member has not confirmed it', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b', 'c'], { copies: 1 });
    await cluster.time.sleep(3_000);
    cluster.log.isolate('c');
    const keys = await writeLongValues(stores[0], 30);
    await cluster.time.sleep(60_000);
    expect([stores[0], stores[1]].map((store) => heldKeys(store).length)).toEqual([30, 30]);
    cluster.log.rejoin('c');
    await balanced(cluster, stores, keys, 1);
  }));

test('a local read that lags behind the owner gets the later value', () =>
  simulate(async (cluster) => {
    const { log } = cluster.host('b');
    let isDeaf = false;
    const connect: typeof log.connect = async (...names) => {
      const connection = await log.connect(...names);
      return {
        ...connection,
        follow: (receive) => connection.follow((record) => void (isDeaf || receive(record))),
      };
    };
    const stores = [
      await cluster.open('a', { copies: 1 }),
      await cluster.open('b', { log: { connect } }),
    ] as const;
    await balanced(cluster, stores, await writeLongValues(stores[0], 20), 1);
    const [changed, deleted] = heldKeys(stores[0]) as [string, string];
    isDeaf = true;
    await stores[0].put(changed, longValue('later'));
    await stores[0].delete(deleted);
    expect((await stores[1].local.getMany([changed, deleted])).map(text)).toEqual([
      longValue('later'),
      undefined,
    ]);
  }));

test('a read of several keys shows one state, although their values are overwritten while they are fetched', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b'], { copies: 1 });
    const keys = Array.from({ length: 100 }, (_, index) => `k${index}`);
    cluster.log.faults = { delayMs: 5 };
    for (let round = 0; round < 6; round += 1) {
      await stores[0].putMany(keys.map((key) => [key, longValue('old')]));
      await balanced(cluster, stores, keys, 1);
      const read = stores[1].local.getMany(keys);
      await cluster.time.sleep(5 * round);
      await stores[0].putMany(keys.map((key) => [key, longValue('new')]));
      expect(new Set((await read).map(text)).size).toBe(1);
    }
    await balanced(cluster, stores, keys, 1);
    const totals: number[] = [];
    await stores[1].getEntries(keys, { onBytes: (bytes) => totals.push(bytes) });
    expect(totals[keys.length - 1]).toBe(300 * keys.length);
  }));

test('with more copies than nodes, a majority of the nodes lets the log be trimmed', () =>
  simulate(async (cluster) => {
    const [a] = await cluster.openAll(['a', 'b', 'c'], { copies: 9 });
    cluster.host('c').crash('kill');
    await expectValues(a, await writeLongValues(a, 250));
    expect(await cluster.firstIndex()).toBeGreaterThan(1);
    expect(cluster.warnings.at(-1)).toContain('set to 9 copies');
  }, SMALL_LOG));

test('an absent member is replaced after `replaceAfterMs`, and adds itself again when it returns', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b', 'c'], { copies: 2, replaceAfterMs: 60_000 });
    const [a, b, c] = stores;
    const keys = await writeLongValues(a, 40);
    await balanced(cluster, stores, keys, 2);
    cluster.log.isolate('c');
    await cluster.time.sleep(55_000);
    expect([a.members, (await a.nodes()).map(({ node }) => node)]).toEqual([
      ['a', 'b', 'c'],
      ['a', 'b'],
    ]);
    await expect(c.nodes()).rejects.toMatchObject({ code: 'CLUSTER_UNAVAILABLE' });
    await cluster.time.sleep(10_000);
    expect(a.members).toEqual(['a', 'b']);
    expect(cluster.warnings).toContain('removed the member c, which is absent');
    await balanced(cluster, [a, b], keys, 2);
    cluster.log.rejoin('c');
    await balanced(cluster, stores, keys, 2);
    expect([c.members, c.stats().valuesFetched]).toEqual([['a', 'b', 'c'], 0]);
  }));

test('a running node that is removed hands its values over, and stays out until it is started again', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b'], { copies: 1 });
    const [a, b] = stores;
    const keys = await writeLongValues(a, 40);
    await balanced(cluster, stores, keys, 1);
    await a.removeNode('b');
    await expectValues(a, keys);
    await balanced(cluster, stores, keys, 1);
    expect([heldKeys(b), b.members]).toEqual([[], ['a']]);
    await expectValues(b, keys);
    await b.close();
    expect((await cluster.open('b')).members).toEqual(['a', 'b']);
  }));

test('a removed node is no longer needed as soon as no node is fetching', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b'], { copies: 1 });
    const [a, b] = stores;
    const keys = await writeLongValues(a, 200);
    await balanced(cluster, stores, keys, 1);
    const states = async (): Promise<string[]> => (await a.nodes()).map(({ state }) => state);
    expect(await states()).toEqual(['running', 'running']);
    await a.removeNode('b');
    expect(await states()).toEqual(['fetching', 'removed']);
    const began = cluster.time.monotonicTime();
    while ((await states()).includes('fetching')) await cluster.time.sleep(10);
    // In simulated time: no value waits for a roll call.
    expect(cluster.time.monotonicTime() - began).toBeLessThan(3_000);
    await b.close();
    await expectValues(a, keys);
  }));

test('the only owner of a value keeps it when it has to fill itself again', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b'], { copies: 1 });
    const keys = await writeLongValues(stores[0], 40);
    await balanced(cluster, stores, keys, 1);
    await stores[1].close();
    await cluster.writeUntilTrimmed(stores[0]);
    await expectValues(await cluster.open('b'), keys);
    await expectValues(stores[0], keys);
  }, SMALL_LOG));

test('values that no node has any more are reported, and can be overwritten', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b'], { copies: 1 });
    const [a] = stores;
    const keys = await writeLongValues(a, 6);
    await balanced(cluster, stores, keys, 1);
    cluster.host('b').crash('wipe');
    await a.removeNode('b');
    await cluster.time.until(() =>
      cluster.warnings.some((warning) => warning.includes('no running node holds')),
    );
    await writeLongValues(a, 6);
    await cluster.time.until(() => a.stats().valuesElsewhere === 0);
    await expectValues(a, keys);
  }));

test('a temporary replica is not a member, and does not count for trimming', () =>
  simulate(async (cluster) => {
    const temporary = await cluster.open('t', { member: false });
    await temporary.put('first', 'v');
    const a = await cluster.open('a');
    await writeLongValues(temporary, 150);
    await cluster.time.sleep(5_000);
    expect([a.members, await a.nodes(), await cluster.firstIndex()]).toMatchObject([
      ['a'],
      [{ node: 'a' }],
      1,
    ]);
    await expectSame(a, temporary);
  }, SMALL_LOG));

test('a held state fetches values from other nodes, and is lost if one of them has been replaced', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b'], { copies: 1 });
    const [a, b] = stores;
    const keys = await writeLongValues(a, 20);
    await balanced(cluster, stores, keys, 1);
    const [own, foreign] = [heldKeys(a, 'k')[0]!, heldKeys(b, 'k')[0]!];
    await using state = holdState(a)!;
    expect((await state.getMany(keys)).map(text)).toEqual(keys.map(longValue));
    await a.put(own, 'new');
    expect((await state.values().toArray()).map(text)).toEqual(keys.toSorted().map(longValue));
    await a.put(foreign, 'new');
    await b.get(foreign);
    await expect(state.get(foreign)).rejects.toMatchObject({ code: 'ENGINE_SNAPSHOT_LOST' });
    await expect(state.values().toArray()).rejects.toMatchObject({ code: 'ENGINE_SNAPSHOT_LOST' });
  }));
