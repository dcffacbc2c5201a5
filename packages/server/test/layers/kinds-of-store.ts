/** Two handles on the same data, for each kind of store that the layers above `KvStore` have to work on. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { HttpStore } from '@htkv/client';
import { ClusterStore } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { HAS_POSTGRES } from '@htkv/development/postgres-server';
import type { KvStore } from '@htkv/engine';
import { openShared } from '@htkv/shared-store';
import { onTestFinished } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { handlesAt } from '../locations.ts';
import { served } from '../served.ts';

export const KINDS = [
  'an engine',
  'a server',
  'a cluster',
  ...(HAS_POSTGRES ? (['PostgreSQL'] as const) : []),
] as const;

/** They are closed when the test has ended. */
export async function openTwo(kind: (typeof KINDS)[number] | 'a shared store'): Promise<[KvStore, KvStore]> {
  if (kind === 'a shared store') {
    const options = { dataDir: freshDirectory(), memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 };
    const [owner, guest] = [await openShared(options), await openShared(options)];
    onTestFinished(() => guest.close().then(() => owner.close()));
    return [owner, guest];
  }
  if (kind === 'PostgreSQL') {
    const [db, other] = await handlesAt(kind);
    return [db.store, other.store];
  }
  if (kind !== 'a cluster') {
    const server = await served();
    onTestFinished(async () => server[Symbol.asyncDispose]());
    return kind === 'an engine'
      ? [server.engine, server.engine]
      : [new HttpStore(server.url), new HttpStore(server.url)];
  }
  const directory = mkdtempSync(join(tmpdir(), 'htkv-layers-'));
  const log = new MemoryLog();
  const engine = { memoryBudget: 64 * 1024 * 1024, workerThreads: 0, ballastBytes: 0 };
  const open = (node: string): Promise<ClusterStore> =>
    ClusterStore.open({ dataDir: join(directory, node), node, log, create: {}, engine });
  const nodes: [KvStore, KvStore] = [await open('a'), await open('b')];
  onTestFinished(async () => {
    await Promise.all(nodes.map((node) => node.close()));
    rmSync(directory, { recursive: true });
  });
  return nodes;
}
