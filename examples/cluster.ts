/**
 * Three log servers and three nodes on this machine. A client writes while the leader of the log and the node that it talks to are
 * killed, and then every write is there, once.
 */
import { deepStrictEqual } from 'node:assert';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { HttpStore } from 'hightower-kv/client';
import { NATS_SERVER, startNatsServers } from '@htkv/development/nats-servers';
import { startNode, type NodeProcess } from '@htkv/development/node-process';

const ORDERS = 200;

if (NATS_SERVER === undefined) {
  console.error(`A cluster needs nats-server 2.15 or later, on the path or named by NATS_SERVER. Get it in one of these ways:
  go install github.com/nats-io/nats-server/v2@v2.15.3
  brew install nats-server
  an archive from https://github.com/nats-io/nats-server/releases`);
  process.exit(1);
}

using directory = mkdtempDisposableSync(join(tmpdir(), 'htkv-cluster-'));
await using running = new AsyncDisposableStack();

const nats = running.use(await startNatsServers({ count: 3 }));
console.log(`Three log servers: ${nats.urls.join(', ')}`);

const start = async (name: string): Promise<NodeProcess> =>
  running.use(
    await startNode({
      CLUSTER_SERVERS: nats.urls.join(','),
      CLUSTER_CREATE: 'true',
      CLUSTER_NODE: name,
      DATA_DIR: join(directory.path, name),
    }),
  );
const nodes = [await start('node-1'), await start('node-2'), await start('node-3')];
console.log(`Three nodes:       ${nodes.map(({ url }) => url).join(', ')}\n`);

// It stays with the first address until that fails.
await using store = new HttpStore(
  nodes.map(({ url }) => url),
  { timeoutMs: 120_000 },
);
const write = async (order: number): Promise<void> => {
  await store.put(`order:${order}`, `order ${order}`);
  await store.increment('count');
};

for (let order = 1; order <= ORDERS / 2; order += 1) await write(order);
console.log(`${ORDERS / 2} orders are written and counted at node-1.`);

const leader = await nats.leaderOf('htkv');
console.log(`kill -9 of node-1, and of the log's leader ${nats.urls[leader]}, during the next write ...`);
const killedAt = performance.now();
await Promise.all([write(ORDERS / 2 + 1), nats.kill(leader), nodes[0]!.kill()]);
console.log(
  `It has succeeded at another node, after ${((performance.now() - killedAt) / 1000).toFixed(1)} s.`,
);

for (let order = ORDERS / 2 + 2; order <= ORDERS; order += 1) await write(order);
console.log(`${ORDERS} orders are written. node-1 starts again, and catches up.\n`);
nodes[0] = await start('node-1');

const decoder = new TextDecoder();
const numbers = Array.from({ length: ORDERS }, (_, index) => index + 1);
for (const [index, { url }] of nodes.entries()) {
  await using node = new HttpStore(url);
  const values = await node.getMany(['count', ...numbers.map((order) => `order:${order}`)]);
  const [count, ...orders] = values.map((value) => decoder.decode(value));
  deepStrictEqual([count, orders], [String(ORDERS), numbers.map((order) => `order ${order}`)]);
  console.log(`node-${index + 1} has ${orders.length} orders, and the counter says ${count}.`);
}
console.log(
  '\nNothing was lost, and nothing was written twice. docs/operate/cluster.md shows how to run your own.',
);
