/** Proves that `htkvctl cluster wait` returns only when no member is absent or fetching, and that a removal can be repeated. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';

import { expect, onTestFinished, test } from 'vitest';

import { htkvctl } from '../htkvctl.ts';

async function urlOf(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { address, port } = server.address() as AddressInfo;
  return `http://${address}:${port}`;
}

test('a removed node that still runs can be removed again, but an unknown one cannot', async () => {
  const url = await urlOf(({ method }, response) => {
    response.writeHead(method === 'GET' ? 200 : 404, { 'content-type': 'application/json' });
    const status = { nodes: [{ node: 'c', state: 'removed' }], absent: [] };
    response.end(
      JSON.stringify(method === 'GET' ? status : { code: 'SERVER_NOT_FOUND', error: 'no such member' }),
    );
  });
  const codeOf = async (node: string) => (await htkvctl(['cluster', 'remove', node, '--url', url])).code;
  expect([await codeOf('c'), await codeOf('d')]).toEqual([0, 1]);
});

test('it names each member that it waits for, once, and does not wait for removed nodes', async () => {
  const nodesWith = (state: string): object[] => [
    { node: 'a', state },
    { node: 'c', state: 'removed' },
  ];
  const responses = [
    { nodes: nodesWith('fetching'), absent: [] },
    { nodes: nodesWith('fetching'), absent: [] },
    { nodes: nodesWith('running'), absent: ['b'] },
    { nodes: nodesWith('running'), absent: [] },
  ];
  const url = await urlOf((_request, response) => response.end(JSON.stringify(responses.shift())));
  expect([await htkvctl(['cluster', 'wait', '--url', url]), responses]).toMatchObject([
    {
      code: 0,
      stderr: 'waiting for a (fetching)\nwaiting for b (absent)\nall members run and have their values\n',
    },
    [],
  ]);
});

test.for([
  [
    'CLUSTER_UNAVAILABLE',
    503,
    0,
    'waiting for the log servers (unreachable from this node)\nall members run and have their values\n',
  ],
  ['SERVER_NOT_FOUND', 404, 1, 'refused'],
] as const)('after %s (%i), it ends with %i', async ([errorCode, status, code, said]) => {
  let requests = 0;
  const url = await urlOf((_request, response) => {
    requests += 1;
    const isRefused = requests <= 2;
    response.writeHead(isRefused ? status : 200, { 'content-type': 'application/json' });
    response.end(
      JSON.stringify(isRefused ? { code: errorCode, error: 'refused' } : { nodes: [], absent: [] }),
    );
  });
  const result = await htkvctl(['cluster', 'wait', '--url', url]);
  expect(result.stderr).toContain(said);
  expect(result.code).toBe(code);
});
