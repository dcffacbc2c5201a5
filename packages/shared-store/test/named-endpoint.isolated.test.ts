/**
 * Proves that processes share a directory that cannot hold a private socket, as on Windows, and that only those who have read the
 * directory are served, or taken for the owner.
 */
import { once } from 'node:events';
import * as fs from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { openShared, type SharedStore } from '@htkv/shared-store';
import { expect, onTestFinished, test, vi } from 'vitest';

import { NamedEndpoint } from '../src/protocol/named-endpoint.ts';

vi.mock('node:fs', { spy: true });
const { chmodSync } = await vi.importActual<typeof fs>('node:fs');
vi.mocked(fs.chmodSync).mockImplementation((path) => chmodSync(path, 0o777));

async function open(dataDir: string): Promise<SharedStore> {
  const store = await openShared({ dataDir, memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 });
  onTestFinished(() => store.close());
  return store;
}

function endpointOf(dataDir: string): NamedEndpoint {
  return new NamedEndpoint(fs.readFileSync(join(dataDir, '.htkv-shared', 'endpoint')));
}

test('guests are served, and the next owner has another name and other secrets', async () => {
  const dataDir = freshDirectory();
  const [owner, ...guests] = [await open(dataDir), await open(dataDir), await open(dataDir)];
  const first = endpointOf(dataDir);
  expect(await guests[0].increment('count')).toBe(1);
  await owner.close();
  for (const guest of guests) await guest.increment('count');
  expect(await guests[0].increment('count')).toBe(4);
  expect(endpointOf(dataDir).path).not.toBe(first.path);
});

test('a peer with a wrong secret is sent nothing', async () => {
  const dataDir = freshDirectory();
  await open(dataDir);
  const stranger = connect(endpointOf(dataDir).path);
  stranger.write(Buffer.alloc(16));
  expect(await buffer(stranger)).toHaveLength(0);
});

test('a program that has taken the name of an ended owner is not taken for it', async () => {
  const endpoint = new NamedEndpoint();
  await using server = createServer((socket) => socket.pipe(socket).on('error', () => undefined));
  await once(server.listen(endpoint.path), 'listening');
  await expect(endpoint.connect()).rejects.toThrow('did not authenticate');
});
