/** Proves on three real log servers what the simulation assumes of a log, and the guarantees for their failures. */
import { NATS_SERVER } from '@htkv/development/nats-servers';
import { until } from '@htkv/development/real-time';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { expectSame, heldKeys, text } from '../simulation/simulated-cluster.ts';
import { startRealCluster, type RealCluster } from './real-cluster.ts';

describe.runIf(NATS_SERVER !== undefined)('three log servers', () => {
  let cluster: RealCluster;
  beforeAll(async () => void (cluster = await startRealCluster({ count: 3 })));
  afterAll(() => cluster[Symbol.asyncDispose]());

  test('nodes that race to create the log join the same one, and the largest commit passes', async () => {
    const stores = await Promise.all(['a', 'b', 'c'].map((node) => cluster.open(node, { name: 'race' })));
    const largest = new Uint8Array(8 * 1024 * 1024 - 2_048 - 16).fill(7);
    const requestId = '€'.repeat(255);
    await stores[0]!.commit([{ type: 'set', key: 'k', value: largest }], { requestId });
    expect(await stores[1]!.get('k')).toEqual(largest);
    await expect(stores[0]!.put('kk', largest)).rejects.toMatchObject({ code: 'CLUSTER_COMMIT_TOO_LARGE' });
    await expectSame(...stores);
    await expect
      .poll(async () => (await stores[2]!.nodes()).map(({ node }) => node))
      .toEqual(['a', 'b', 'c']);
    expect(cluster.warnings).toEqual([]);
    await Promise.all(stores.map((store) => store.close()));
  });

  test('the log is trimmed, a new node fills itself, and values move to their owners', async () => {
    const open = (node: string) => cluster.open(node, { name: 'trim', copies: 2 });
    const stores = [await open('a'), await open('b')];
    const keys = Array.from({ length: 12 }, (_, index) => `k${index}`);
    // More than the log holds.
    for (let round = 0; round < 4; round += 1) {
      for (const key of keys) await stores[0]!.put(key, new Uint8Array(800_000).fill(round));
    }
    const waits: string[] = [];
    stores.push(await cluster.open('c', { name: 'trim', onWait: (reason) => waits.push(reason) }));
    expect(waits).toContainEqual(expect.stringContaining('copying the data'));
    await until(() => stores.flatMap((store) => heldKeys(store)).length === 2 * keys.length);
    await expectSame(...stores);
    await Promise.all(stores.map((store) => store.close()));
  });

  test('each log server is replaced by an empty one of its name, and no write fails or is lost', async () => {
    const { nats } = cluster;
    const a = await cluster.open('a', { name: 'replace' });
    let [count, isOver] = [0, false];
    const writing = (async () => {
      while (!isOver) expect(await a.increment('count')).toBe((count += 1));
    })();
    for (const index of [0, 1, 2]) {
      await nats.kill(index, 'SIGTERM');
      nats.wipe(index);
      await nats.start(index);
      await until(() => nats.isHealthy(index));
    }
    isOver = true;
    await writing;
    const b = await cluster.open('b', { name: 'replace' });
    expect(text(await b.get('count'))).toBe(String(count));
    await Promise.all([a.close(), b.close()]);
  });

  test('a write waits for the next leader and is applied once; without a quorum only local reads work', async () => {
    const { nats } = cluster;
    const a = await cluster.open('a');
    const b = await cluster.open('b', { timeoutMs: 500 });
    const leader = await nats.leaderOf('htkv');
    const counted = Promise.all(Array.from({ length: 10 }, () => a.increment('count')));
    await nats.kill(leader);
    // An increment that meets a conflict is tried again, so they finish in any order.
    expect((await counted).sort((left, right) => left - right)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    await until(async () => text(await b.local.get('count')) === '10');

    await nats.kill((leader + 1) % 3);
    await expect(b.get('count')).rejects.toMatchObject({ code: 'CLUSTER_UNAVAILABLE' });
    await expect(b.put('late', 'v')).rejects.toMatchObject({
      code: expect.stringMatching(/^CLUSTER_(UNAVAILABLE|OUTCOME_UNKNOWN)$/),
    });
    expect(text(await b.local.get('count'))).toBe('10');

    await Promise.all([nats.start(leader), nats.start((leader + 1) % 3)]);
    expect(await a.increment('count')).toBe(11);
    await until(async () => text(await b.local.get('count')) === '11');
  });
});
