/**
 * One short run of the simulation that aims at read leases. Each node has a busy reader, so that faults meet holders, and
 * the faults are about as long as a lease. One node is no member, and one takes no leases.
 */
import { ok } from 'node:assert/strict';

import { Clients } from '../history/clients.ts';
import type { Operation } from '../history/linearizable.ts';
import { SimulatedCluster } from './simulated-cluster.ts';
import { SupervisedNode } from './supervised-node.ts';

const STEPS = 10;
const OPTIONS = {
  a: { readLeases: true },
  b: { readLeases: true },
  c: { readLeases: false },
  d: { readLeases: true, member: false },
};

export function runLeaseTrial(seed: string): Promise<readonly Operation[]> {
  const cluster = new SimulatedCluster({ seed });
  const failure = Promise.withResolvers<never>();
  return cluster.time.run(() => Promise.race([play(cluster, failure.reject), failure.promise]));
}

async function play(
  cluster: SimulatedCluster,
  fail: (error: unknown) => void,
): Promise<readonly Operation[]> {
  const { time, log, random } = cluster;
  const nodes = Object.entries(OPTIONS).map(
    ([name, options]) => new SupervisedNode(cluster, name, { ...options, timeoutMs: 4_000 }, fail),
  );
  const clients = new Clients({
    random: random.fork('clients'),
    nodes: () => nodes.flatMap(({ reached }) => reached ?? []),
    sleep: (delayMs) => time.sleep(delayMs),
    pauseMsMax: 300,
    valueBytesMax: 300,
  });
  const revive = (): void => {
    for (const node of nodes) {
      node.host.resume();
      log.rejoin(node.name);
      node.start();
    }
  };
  const faults: ((node: SupervisedNode) => unknown)[] = [
    (node) => log.isolate(node.name),
    (node) => node.host.suspend(),
    (node) => node.crash(random.pick(['kill', 'power'])),
    (node) => void node.store?.close().catch(() => {}),
    (node) => {
      node.crash('kill');
      node.start();
    },
    (node) => (node.host.clockOffsetMs = random.between(-5_000, 5_000)),
    () => (log.faults = { loss: random.pick([0, 0.03]), duplication: 0.2, delayMs: random.pick([1, 10]) }),
  ];
  log.faults = { delayMs: 2 };
  revive();
  let isOver = false;
  const running = [
    ...Array.from({ length: 3 }, () => clients.run(() => isOver)),
    ...nodes.map((node) =>
      clients.readAt(
        () => node.reached,
        60,
        () => isOver,
      ),
    ),
  ].map((client) => client.catch(fail));
  await time.until(() => nodes.filter(({ store }) => (store?.stats().leaseReads ?? 0) > 0).length === 3);
  ok(nodes[2]!.store!.stats().leaseReads === 0, 'a node without the option takes no lease');
  for (let step = 0; step < STEPS; step += 1) {
    await time.sleep(random.below(1_500));
    for (let count = random.between(1, 2); count > 0; count -= 1) random.pick(faults)(random.pick(nodes));
    await time.sleep(random.below(2_000));
    revive();
  }
  isOver = true;
  await Promise.all(running);
  return clients.history;
}
