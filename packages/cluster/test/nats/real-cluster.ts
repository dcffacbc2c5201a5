/** Nodes in this process, on real directories and real log servers. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { ClusterStore, type ClusterOptions } from '@htkv/cluster';
import { startNatsServers, type NatsServers, type NatsServersOptions } from '@htkv/development/nats-servers';

export interface RealCluster extends AsyncDisposable {
  readonly nats: NatsServers;
  readonly directory: string;
  readonly warnings: string[];
  /** Starts a node, which may create a log of 32 MiB on all servers. */
  open(node: string, options?: Partial<ClusterOptions>): Promise<ClusterStore>;
}

export async function startRealCluster(servers: NatsServersOptions): Promise<RealCluster> {
  const nats = await startNatsServers(servers);
  const directory = mkdtempSync(join(tmpdir(), 'htkv-cluster-'));
  const stores: ClusterStore[] = [];
  const warnings: string[] = [];
  return {
    nats,
    directory,
    warnings,
    async open(node, options = {}) {
      const store = await ClusterStore.open({
        dataDir: join(directory, `${options.name ?? 'htkv'}-${node}`),
        servers: nats.urls,
        node,
        create: { logReplicas: servers.count, logBytes: 32 * 1024 * 1024 },
        engine: { memoryBudget: 64 * 1024 * 1024, ballastBytes: 0 },
        // No test may fail because the machine is slow.
        timeoutMs: 600_000,
        onWarning: (message) => warnings.push(message),
        ...options,
      });
      stores.push(store);
      return store;
    },
    async [Symbol.asyncDispose]() {
      await Promise.all(stores.map((store) => store.close()));
      await nats[Symbol.asyncDispose]();
      rmSync(directory, { recursive: true });
    },
  };
}
