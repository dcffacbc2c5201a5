/** Proves with real processes that a plain store becomes a cluster, and a cluster or its backup a plain store, with nothing lost. */
import { cpSync } from 'node:fs';
import { once } from 'node:events';

import { HttpStore } from '@htkv/client';
import { NATS_SERVER, startNatsServers } from '@htkv/development/nats-servers';
import { until } from '@htkv/development/real-time';
import { expect, test } from 'vitest';

import { htkvctl } from '../htkvctl.ts';
import { addressOf, start } from '../program.ts';
import { Nodes, printed } from './nodes.ts';

const PLAIN = { CLUSTER_SERVERS: '' };
/** With one copy, each node lacks some values. */
const CREATE = { CLUSTER_CREATE: 'true', CLUSTER_LOG_REPLICAS: '1', CLUSTER_COPIES: '1' };

const entries = (prefix: string): [string, string][] =>
  Array.from({ length: 30 }, (_, index) => [`${prefix}${index}`, String(index).padEnd(1000)]);

test.runIf(NATS_SERVER !== undefined)(
  'values, versions and API keys stay the same on the way in, through a backup, and out',
  async () => {
    await using nats = await startNatsServers({ count: 1 });
    const nodes = new Nodes(nats.urls);
    const token = (await nodes.init('a', PLAIN)).stdout.trim();
    const env = { HTKV_TOKEN: token };
    const storeAt = ({ url }: { readonly url: string }): HttpStore =>
      new HttpStore(url, { token, timeoutMs: 600_000 });
    const contentAt = async (node: { readonly url: string }): Promise<unknown> =>
      storeAt(node).fullEntries().toArray();

    const plain = await nodes.start('a', PLAIN);
    await storeAt(plain).putMany(entries('before'));
    const before = await contentAt(plain);
    expect((await htkvctl(['cluster', 'status', '--url', plain.url], { env })).stderr).toContain(
      'is not a cluster node',
    );
    await plain.stop();

    // A log that `init` made would be empty.
    const init = start(['init'], nodes.env('a', CREATE));
    await printed(init.stderr, /already contains data[^]*waiting: /);
    init.kill('SIGINT');
    expect(await once(init, 'exit')).toEqual([1, null]);

    // The store was made for less than this size, which does not lock it out.
    const [a, b] = [await nodes.start('a', { ...CREATE, DISK_MAX_SIZE_GB: '500' }), await nodes.start('b')];
    expect(await contentAt(b)).toEqual(before);
    await storeAt(b).putMany(entries('after'));
    const content = await contentAt(a);
    await until(async () => {
      const { stdout } = await htkvctl(['cluster', 'status', '--url', a.url], { env });
      return /^a\trunning\t\d+\t[1-9]\d*\nb\trunning\t\d+\t[1-9]/.test(stdout);
    });
    expect(await htkvctl(['backup', '--url', b.url, nodes.path('backup')], { env })).toMatchObject({
      code: 0,
    });
    await b.stop();
    await a.stop();

    const write = await htkvctl(['put', '--data-dir', nodes.path('a'), 'k', 'v']);
    expect(write).toMatchObject({ code: 1, stderr: expect.stringContaining('(ENGINE_FOLLOWER)') });
    for (const words of [['backup', nodes.path('partial')], ['export'], ['list']]) {
      const partial = await htkvctl([...words, '--data-dir', nodes.path('a')]);
      expect(partial).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('some values are on other nodes'),
      });
    }
    const alone = await htkvctl(['cluster', 'leave', '--yes', nodes.path('a')]);
    expect(alone).toMatchObject({ code: 1, stderr: expect.stringContaining('(CLUSTER_VALUE_UNAVAILABLE)') });
    cpSync(nodes.path('a'), nodes.path('rest'), { recursive: true });
    const rest = await htkvctl(['cluster', 'leave', '--yes', '--delete-missing', nodes.path('rest')]);
    const deleted = rest.stdout.trimEnd().split('\n');
    expect(rest.stderr).toMatch(new RegExp(`; ${deleted.length} keys? deleted`));
    expect((await htkvctl(['get', '--data-dir', nodes.path('rest'), deleted[0]!])).code).toBe(3);
    const left = await htkvctl(['cluster', 'leave', '--yes', nodes.path('a'), nodes.path('b')]);
    expect(left).toMatchObject({
      code: 0,
      stderr: expect.stringMatching(/is a plain store .* from other nodes/),
    });
    const again = await nodes.start('a', PLAIN);
    expect(await contentAt(again)).toEqual(content);
    expect(await storeAt(again).put('k', 'v')).toBe('applied');

    expect(await htkvctl(['restore', nodes.path('backup'), nodes.path('c')])).toMatchObject({ code: 0 });
    expect(await htkvctl(['cluster', 'leave', '--yes', nodes.path('c')])).toMatchObject({ code: 0 });
    const restored = { ...CREATE, CLUSTER_CREATE: 'from-data', CLUSTER_NAME: 'restored' };
    const empty = start([], nodes.env('d', restored));
    await printed(empty.stderr, /no log yet/);
    await nodes.start('c', restored);
    expect(await contentAt({ url: await addressOf(empty) })).toEqual(content);
  },
);

test.for([
  [['status'], 'requires --url'],
  [['remove', '--url', 'http://node.invalid', '..'], 'a node name may contain only'],
  [['leave', 'a'], 'pass --yes'],
  [['leave', '--url', 'http://node.invalid', 'a'], 'cannot be used with --url'],
] as const)('htkvctl cluster %j is a wrong command line', async ([words, message]) => {
  expect(await htkvctl(['cluster', ...words])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(message),
  });
});
