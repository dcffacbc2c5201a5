/**
 * Proves that a node is a store like any other: `storeSuite` runs on real directories and a log in memory, and a second node has
 * to end up with the same contents.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { ClusterStore } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { storeSuite } from '@htkv/engine/testing';
import { onTestFinished, test } from 'vitest';

import { expectSame } from './simulation/simulated-cluster.ts';

storeSuite(async () => {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-cluster-'));
  const log = new MemoryLog();
  const engine = { memoryBudget: 64 * 1024 * 1024, workerThreads: 0, ballastBytes: 0 };
  const open = (node: string): Promise<ClusterStore> =>
    ClusterStore.open({ dataDir: join(directory, node), node, log, create: {}, engine });
  const [store, other] = [await open('a'), await open('b')];
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const close = store.close.bind(store);
  const compareAndClose = async (): Promise<void> => {
    try {
      await expectSame(store, other);
    } finally {
      await Promise.all([close(), other.close()]);
    }
  };
  let closed: Promise<void> | undefined;
  store.close = () => (closed ??= compareAndClose());
  return store;
}, test);
