/** Proves that `htkvctl cluster wait` returns only when no member is absent or fetching. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

import { expect, onTestFinished, test } from 'vitest';

import { htkvctl } from '../htkvctl.ts';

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
  const server = createServer((_request, response) => response.end(JSON.stringify(responses.shift())));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { address, port } = server.address() as AddressInfo;
  const url = `http://${address}:${port}`;
  expect([await htkvctl(['cluster', 'wait', '--url', url]), responses]).toMatchObject([
    {
      code: 0,
      stderr: 'waiting for a (fetching)\nwaiting for b (absent)\nall members run and have their values\n',
    },
    [],
  ]);
});
