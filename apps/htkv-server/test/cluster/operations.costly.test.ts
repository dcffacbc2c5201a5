/** Proves with real processes the procedures of docs/operate/cluster-operations.md, and that a node with a wrong master key stays out. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';

import { HttpStore } from '@htkv/client';
import { NATS_SERVER, startNatsServers } from '@htkv/development/nats-servers';
import { connect } from '@nats-io/transport-node';
import { describe, expect, test } from 'vitest';

import { htkvctl } from '../htkvctl.ts';
import { addressOf, run, start } from '../program.ts';
import { Nodes, type RunningNode } from './nodes.ts';
import { CREDENTIALS, startShippedLogServers } from './shipped-log-servers.ts';

const [OLD_KEY, NEW_KEY] = ['07'.repeat(32), '08'.repeat(32)];
const ONE_SERVER = { CLUSTER_LOG_REPLICAS: '1' };
const WRONG_KEY = { code: 1, stderr: expect.stringContaining('(AUTH_MASTER_KEY_WRONG)') as unknown };

async function membersAt({ url }: RunningNode, token: string): Promise<string[]> {
  const headers = { authorization: `Bearer ${token}`, 'htkv-consistency': 'linearizable' };
  const response = await fetch(`${url}/cluster`, { headers });
  const { nodes, absent } = (await response.json()) as { nodes: { node: string }[]; absent: string[] };
  return [...nodes.map(({ node }) => node), ...absent];
}

describe.runIf(NATS_SERVER !== undefined)('an operator', () => {
  test('finds no member whose master key is wrong or missing, also if it started before init', async () => {
    await using nats = await startNatsServers({ count: 1 });
    const nodes = new Nodes(nats.urls, { ...ONE_SERVER, CLUSTER_CREATE: 'true' });
    const wrong = { HTKV_MASTER_KEY: NEW_KEY };
    const early = start([], nodes.env('early', wrong));
    const [a] = await Promise.all([nodes.start('a'), addressOf(early)]);
    const exit = Promise.all([text(early.stderr), once(early, 'exit')]);
    const token = (await nodes.init('a')).stdout.trim();
    expect(await exit).toEqual([WRONG_KEY.stderr, [1, null]]);
    expect(await run([], nodes.env('late', wrong))).toMatchObject(WRONG_KEY);
    expect(await run([], nodes.env('without', { HTKV_MASTER_KEY: '' }))).toMatchObject({ code: 2 });
    await expect.poll(() => membersAt(a, token)).toEqual(['a']);
  });

  test('replaces the master key and a lost token while the cluster serves', async () => {
    await using nats = await startNatsServers({ count: 1 });
    const nodes = new Nodes(nats.urls, ONE_SERVER);
    const token = (await nodes.init('a')).stdout.trim();
    const put = ({ url }: RunningNode, key = token): Promise<unknown> =>
      new HttpStore(url, { token: key, timeoutMs: 600_000 }).put('k', 'v');
    const both = await nodes.start('a', { HTKV_MASTER_KEY: NEW_KEY, HTKV_OLD_MASTER_KEY: OLD_KEY });
    expect(await put(both)).toBe('applied');
    const rewrap = (...words: string[]): ReturnType<typeof htkvctl> =>
      htkvctl(['rewrap', '--json', '--url', both.url, ...words], { env: { HTKV_TOKEN: token } });
    expect(await rewrap('--discard-lost')).toMatchObject({ code: 2 });
    expect(await rewrap()).toMatchObject({
      code: 0,
      stdout: '{"examined":3,"rewrapped":1,"discarded":0,"failures":[]}\n',
    });
    const renewed = await nodes.start('b', { HTKV_MASTER_KEY: NEW_KEY });
    expect(await put(renewed)).toBe('applied');

    const another = ['init', '--another-key'];
    expect(await run(another, nodes.env('b'))).toMatchObject(WRONG_KEY);
    writeFileSync(nodes.path('new.key'), NEW_KEY);
    const { stdout } = await run([...another, '--master-key-file', nodes.path('new.key')], nodes.env('b'));
    expect(await put(renewed, stdout.trim())).toBe('applied');
    expect(await membersAt(renewed, stdout.trim())).toEqual(['a', 'b']);
  });

  test('deletes a stream, which the user of the nodes cannot', async () => {
    const servers = await startShippedLogServers();
    const nodes = new Nodes(servers, CREDENTIALS);
    expect(await nodes.init('a')).toMatchObject({ code: 0 });
    const deleteAs = async (user: string, pass: string): Promise<unknown> => {
      const connection = await connect({ servers, user, pass });
      const { promise, resolve, reject } = Promise.withResolvers<unknown>();
      const watch = async (): Promise<void> => {
        for await (const status of connection.status()) if (status.type === 'error') reject(status.error);
      };
      void watch();
      connection.subscribe('htkv.reply', { callback: (_error, message) => resolve(message.json()) });
      connection.publish('$JS.API.STREAM.DELETE.htkv-htkv', '', { reply: 'htkv.reply' });
      try {
        return await promise;
      } finally {
        await connection.close();
      }
    };
    await expect(deleteAs(CREDENTIALS.CLUSTER_USER, CREDENTIALS.CLUSTER_PASSWORD)).rejects.toThrow(
      'Permissions',
    );
    expect(await deleteAs('operator', 'r')).toMatchObject({ success: true });
  });
});
