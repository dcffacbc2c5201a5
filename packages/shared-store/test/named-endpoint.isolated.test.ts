/**
 * Proves that processes share a directory that cannot hold a private socket, as on Windows, and that only those who may write the
 * directory are served, or taken for the owner.
 */
import { once } from 'node:events';
import * as fs from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { openShared, type SharedStore } from '@htkv/shared-store';
import { expect, onTestFinished, test, vi } from 'vitest';

import { NamedEndpoint } from '../src/protocol/named-endpoint.ts';

vi.mock('node:fs', { spy: true });
const { chmodSync, openSync } = await vi.importActual<typeof fs>('node:fs');
vi.mocked(fs.chmodSync).mockImplementation((path) => chmodSync(path, 0o777));

async function open(dataDir: string, timeoutMs?: number): Promise<SharedStore> {
  const store = await openShared({
    dataDir,
    timeoutMs,
    memoryBudget: 2 ** 22,
    ballastBytes: 0,
    workerThreads: 0,
  });
  onTestFinished(() => store.close());
  return store;
}

function fileOf(dataDir: string): string {
  return join(dataDir, '.htkv-shared', 'endpoint');
}

function endpointOf(dataDir: string): NamedEndpoint {
  return new NamedEndpoint(fs.readFileSync(fileOf(dataDir)));
}

test('guests are served, and the next owner has another name', async () => {
  const dataDir = freshDirectory();
  const [owner, ...guests] = [await open(dataDir), await open(dataDir), await open(dataDir)];
  const first = endpointOf(dataDir);
  expect(await guests[0].increment('count')).toBe(1);
  await owner.close();
  for (const guest of guests) await guest.increment('count');
  expect(await guests[0].increment('count')).toBe(4);
  expect(endpointOf(dataDir).path).not.toBe(first.path);
});

test('many guests connect at once', async () => {
  const dataDir = freshDirectory();
  const owner = await open(dataDir);
  const guests = await Promise.all(Array.from({ length: 40 }, () => open(dataDir)));
  await Promise.all(guests.map((guest) => guest.increment('count')));
  expect(await owner.getString('count')).toBe('40');
});

test('a peer that can only read the directory is not served', async () => {
  const dataDir = freshDirectory();
  await open(dataDir);
  const copy = join(freshDirectory(), 'endpoint');
  fs.copyFileSync(fileOf(dataDir), copy);
  const [before, endpoint] = [fs.readFileSync(copy), endpointOf(dataDir)];
  await expect(endpoint.enter(connect(endpoint.path), copy)).rejects.toThrow('did not prove');
  expect(fs.readFileSync(fileOf(dataDir))).toEqual(before);
});

test('a program that has read the file and taken the name of an ended owner is not taken for it', async () => {
  const [endpoint, file] = [new NamedEndpoint(), join(freshDirectory(), 'endpoint')];
  fs.writeFileSync(file, endpoint.bytes);
  await using server = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .resume()
      .write(Buffer.alloc(17, 1)),
  );
  await once(server.listen(endpoint.path), 'listening');
  await expect(endpoint.enter(connect(endpoint.path), file)).rejects.toThrow('did not prove');
});

test('a guest that may not write is told so', async () => {
  const dataDir = freshDirectory();
  await open(dataDir);
  vi.mocked(fs.openSync).mockImplementation((path, ...rest) => {
    if (path !== fileOf(dataDir) || rest[0] !== 'r+') return openSync(path, ...rest);
    throw Object.assign(new Error('read-only file system'), { code: 'EROFS' });
  });
  onTestFinished(() => void vi.mocked(fs.openSync).mockReset());
  await expect(open(dataDir, 0)).rejects.toMatchObject({
    code: 'STORAGE_LOCKED',
    message: expect.stringContaining('requires write access'),
  });
});

test('an owner with another protocol is refused before the proofs, whose form may differ', async () => {
  const dataDir = freshDirectory();
  await open(dataDir);
  fs.truncateSync(fileOf(dataDir), 48);
  fs.writeFileSync(join(dataDir, '.htkv-shared', 'protocol-3'), '3');
  await expect(open(dataDir, Infinity)).rejects.toMatchObject({
    code: 'STORAGE_LOCKED',
    message: expect.stringContaining('another protocol'),
  });
  expect(fs.statSync(fileOf(dataDir)).size).toBe(48);
});
