/** Two handles on the same data, for each kind of store that the layers above `KvStore` have to work on. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { HttpStore } from '@htkv/client';
import { ClusterStore } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import type { KvStore } from '@htkv/engine';
import { onTestFinished } from 'vitest';

import { served } from '../served.ts';

export const KINDS = ['an engine', 'a server', 'a cluster'] as const;

/** They are closed when the test has ended. */
export async function openTwo(kind: (typeof KINDS)[number]): Promise<[KvStore, KvStore]> {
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
