/** Three log servers and three nodes on loopback, with the default settings, or with read leases. Every request has a token. */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';

import { startNatsServers } from '@htkv/development/nats-servers';
import { initCluster, startNode } from '@htkv/development/node-process';

import type { Contestant } from './contestant.ts';

export async function startHtkv(directory: string, readLeases: boolean): Promise<Contestant> {
  await using running = new AsyncDisposableStack();
  const nats = running.use(await startNatsServers({ count: 3 }));
  const shared = { CLUSTER_SERVERS: nats.urls.join(','), HTKV_MASTER_KEY: randomBytes(32).toString('hex') };
  const envOf = (node: string): Record<string, string> => ({
    ...shared,
    CLUSTER_NODE: node,
    CLUSTER_READ_LEASES: String(readLeases),
    DATA_DIR: join(directory, node),
  });
  const token = await initCluster(envOf('init'));
  const urls: string[] = [];
  for (const node of ['node-1', 'node-2', 'node-3']) urls.push(running.use(await startNode(envOf(node))).url);
  const target = { store: 'htkv', url: urls[0]!, token } as const;
  const started = running.move();
  return {
    urls,
    target: async () => target,
    async killLeader() {
      const leader = await nats.leaderOf('htkv');
      await nats.kill(leader);
      return { target, restart: () => nats.start(leader) };
    },
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
