/** Proves that a node whose heartbeat was delayed by the server's start accepts asynchronous writes from its first request. */
import { renameSync, rmdirSync } from 'node:fs';

import { ClusterStore } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { nodeEnvironment } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { expect, test } from 'vitest';

const HEARTBEAT_CHECK_MS = 250;

test('a stall of the event loop is not taken for lost contact', async () => {
  const machine = { ...nodeEnvironment(), moveFile: renameSync, removeDirectory: rmdirSync };
  const later: typeof machine.later = (delayMs, task) =>
    delayMs === HEARTBEAT_CHECK_MS ? () => undefined : machine.later(delayMs, task);
  let now = 0;
  await using store = await ClusterStore.open(
    { log: new MemoryLog(), dataDir: freshDirectory(), node: 'one', create: {} },
    { ...machine, later, monotonicTime: () => now },
  );
  now += 2000;
  expect(store.silenceMs).toBeLessThan(500);

  await using server = await serveStore({ store, port: 0, logLevel: 'silent' });
  const headers = { prefer: 'respond-async' };
  expect((await fetch(`${server.url}/values/a`, { method: 'PUT', body: '1', headers })).status).toBe(202);
});
