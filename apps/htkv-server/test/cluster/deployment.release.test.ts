/**
 * Proves with real processes what a deployment does, in the order of Kubernetes: nodes start before there is a log, `init` runs beside
 * one, and the nodes are restarted one after another while clients write.
 */
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

import { HttpStore } from '@htkv/client';
import { freePorts } from '@htkv/development/free-ports';
import { NATS_SERVER, startNatsServers } from '@htkv/development/nats-servers';
import { until } from '@htkv/development/real-time';
import { expect, test } from 'vitest';

import { htkvctl } from '../htkvctl.ts';
import { addressOf, run, start } from '../program.ts';
import { Nodes, printed } from './nodes.ts';
import { CREDENTIALS, startShippedLogServers } from './shipped-log-servers.ts';

/**
 * A loopback address that the server does not recognise as one, so it applies the safety checks for a
 * network.
 */
const LIKE_A_NETWORK = '127.1';
const HOST = '127.0.0.1';

async function statusesAt(port: number): Promise<number[]> {
  const paths = ['/health/live', '/health/ready', '/count'];
  return Promise.all(paths.map(async (path) => (await fetch(`http://${HOST}:${port}${path}`)).status));
}

test('a node without log servers is alive, not ready, and stops on request', async () => {
  const [port, ofNobody] = await freePorts(2);
  const node = start([], new Nodes([`nats://${HOST}:${ofNobody}`]).env('a', { HTTP_PORT: String(port) }));
  await printed(node.stderr, /^waiting: /);
  expect(await statusesAt(port!)).toEqual([200, 503, 503]);
  node.kill('SIGTERM');
  expect(await once(node, 'exit')).toEqual([0, null]);
});

test('a node on a network does not start without a master key', async () => {
  const env = new Nodes(['nats://log.invalid']).env('a', { HTTP_HOST: LIKE_A_NETWORK, HTKV_MASTER_KEY: '' });
  expect(await run([], env)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('requires a master key to check API keys'),
  });
});

test.runIf(NATS_SERVER !== undefined)(
  'a node on a network serves from the first API key on, and exits when another takes its name',
  async () => {
    await using nats = await startNatsServers({ count: 1 });
    const nodes = new Nodes(nats.urls, { CLUSTER_LOG_REPLICAS: '1', CLUSTER_CREATE: 'true' });
    const [port] = await freePorts(1);
    const node = start([], nodes.env('a', { HTTP_HOST: LIKE_A_NETWORK, HTTP_PORT: String(port) }));
    await printed(node.stderr, /waiting: the cluster has no API key/);
    expect(await statusesAt(port!)).toEqual([200, 503, 503]);
    const token = (await nodes.init('a')).stdout.trim();
    await addressOf(node);
    expect(await statusesAt(port!)).toEqual([200, 200, 401]);
    expect(await nodes.init('a')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('already has users'),
    });

    // While it hangs, it cannot object.
    node.kill('SIGSTOP');
    const second = await nodes.start('a', { DATA_DIR: nodes.path('second') });
    await fetch(`${second.url}/values/k`, { method: 'PUT', headers: { authorization: `Bearer ${token}` } });
    node.kill('SIGCONT');
    const [errors, exit] = await Promise.all([text(node.stderr), once(node, 'exit')]);
    expect([errors, exit]).toEqual([expect.stringContaining('(CLUSTER_NAME_TAKEN)'), [1, null]]);
  },
);

test.runIf(NATS_SERVER !== undefined)(
  'with the shipped configuration, a rolling restart loses no write and makes none twice',
  async () => {
    const nodes = new Nodes(await startShippedLogServers(), CREDENTIALS);
    const names = ['a', 'b', 'c'];
    const ports = await freePorts(names.length);
    const startNode = (index: number): ReturnType<Nodes['start']> =>
      nodes.start(names[index]!, { HTTP_PORT: String(ports[index]) });
    const starting = Promise.all(names.map((_, index) => startNode(index)));
    const token = (await nodes.init('a')).stdout.trim();
    const running = await starting;
    const urls = running.map(({ url }) => url);
    const refused = await run([], nodes.env('d', { CLUSTER_PASSWORD: 'wrong' }));
    expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('(CLUSTER_CONFIG)') });

    await using store = new HttpStore(urls, { token, timeoutMs: 600_000 });
    await using watch = store.watch({ key: 'n' });
    const sums: number[] = [];
    let isOver = false;
    const writers = ['x', 'y', 'z'].map(async (key) => {
      await using client = new HttpStore(urls, { token, timeoutMs: 600_000 });
      let writes = 0;
      for (; !isOver; writes += 1) {
        sums.push(await client.increment('n'));
        expect(await client.put(`${key}${writes}`, 'v'.repeat(300), { ifAbsent: true })).toBe('applied');
      }
    });
    for (const [index, node] of running.entries()) {
      const before = sums.length;
      await until(() => sums.length > before + 5);
      expect(await node.stop()).toBe(0);
      running[index] = await startNode(index);
    }
    isOver = true;
    await Promise.all(writers);

    const expected = sums.map((_, index) => index + 1);
    expect(sums.toSorted((left, right) => left - right)).toEqual(expected);
    expect(await store.count()).toBe(sums.length + 1);
    const watched: number[] = [];
    for await (const change of watch) {
      if (
        change.type === 'set' &&
        watched.push(Number(new TextDecoder().decode(change.value))) === sums.length
      )
        break;
    }
    expect(watched).toEqual(expected);

    const cluster = (...words: string[]): ReturnType<typeof htkvctl> =>
      htkvctl(['cluster', ...words, '--url', urls[0]!], { env: { HTKV_TOKEN: token } });
    const reset = await htkvctl(['reset-clock', '--json', '--url', urls[0]!], { env: { HTKV_TOKEN: token } });
    expect(JSON.parse(reset.stdout)).toEqual({ setBackMs: expect.any(Number) });
    await running[2]!.stop();
    await expect
      .poll(async () => (await cluster('status')).stdout)
      .toMatch(/^a\trunning\t\d+\t0\nb\trunning\t\d+\t0\nc\tabsent\t-\t-\n$/);
    expect(await cluster('remove', 'c')).toEqual({
      code: 0,
      stdout: '',
      stderr: 'c is no longer a member\n',
    });
    expect(await cluster('remove', 'c')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('no such member'),
    });
    expect(JSON.parse((await cluster('status', '--json')).stdout)).toMatchObject({ absent: [] });
  },
);
