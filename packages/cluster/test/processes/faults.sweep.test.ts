/**
 * Proves on real processes and real log servers that a cluster stays linearizable and loses nothing. Clients work all the time.
 * Each fault comes once, in a random order, and lasts until they have made progress in spite of it. The long run repeats
 * that, and gives the histories to Porcupine too. Half of the seeds use read leases; with `HTKV_READ_LEASES=true` or `false`, all or none do.
 */
import type { ClusterStats } from '@htkv/cluster';
import { IS_LONG_RUN } from '@htkv/development/long-run';
import { NATS_SERVER } from '@htkv/development/nats-servers';
import { jitter, until } from '@htkv/development/real-time';
import { forSeeds, IS_FULL_SCALE } from '@htkv/development/trials';
import { CodedError } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, onTestFailed, test } from 'vitest';

import { Clients, type ReachedNode } from '../history/clients.ts';
import { findViolation, type Operation } from '../history/linearizable.ts';
import { porcupineAccepts } from '../history/porcupine.ts';
import { HAS_NAMESPACES } from './network.ts';
import type { NodeProcess } from './node-process.ts';
import { NODES, ProcessCluster } from './process-cluster.ts';

const CLIENTS = 6;
/** After this time a client tries another node. The history holds whenever that happens. */
const PATIENCE_MS = 500;
/** The pause of a client that keeps a node's lease alive. */
const READER_PAUSE_MS = 100;
const READ_LEASES = process.env['HTKV_READ_LEASES'];

interface Scene {
  readonly cluster: ProcessCluster;
  /** A random node. */
  readonly node: number;
  /** Resolves when clients have had more writes acknowledged. */
  readonly progress: () => Promise<void>;
}

const FAULTS: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  async 'a node is killed'({ cluster, node, progress }) {
    await cluster.kill(node);
    await progress();
  },
  async 'a node is stopped'({ cluster, node, progress }) {
    const process = cluster.nodes.get(node)!;
    process.signal('SIGSTOP');
    await progress();
    process.signal('SIGCONT');
  },
  async 'a node is wiped'({ cluster, node, progress }) {
    await cluster.kill(node);
    cluster.wipe(node);
    await progress();
  },
  async 'a disk is full'({ cluster, progress }) {
    await cluster.fillDisk();
    await progress();
  },
  async 'a node is cut off'({ cluster, node, progress }) {
    cluster.network.partition([cluster.hostOf(node)], cluster.serverHosts);
    await progress();
  },
  async 'the leader and a node are cut off together'({ cluster, node, progress }) {
    const minority = [cluster.serverHosts[await cluster.nats.leaderOf('htkv')]!, cluster.hostOf(node)];
    cluster.network.partition(
      minority,
      cluster.network.hosts.filter((host) => !minority.includes(host)),
    );
    await progress();
  },
  async 'the leader is killed or stopped'({ cluster: { nats }, node, progress }) {
    const leader = await nats.leaderOf('htkv');
    const isKilled = node % 2 === 0;
    await nats.kill(leader, isKilled ? 'SIGKILL' : 'SIGSTOP');
    await progress();
    await (isKilled ? nats.start(leader) : nats.kill(leader, 'SIGCONT'));
  },
  async 'everything is killed'({ cluster }) {
    const servers = [...cluster.nats.urls.keys()];
    await Promise.all([
      ...servers.map((index) => cluster.nats.kill(index)),
      ...NODES.map((node) => cluster.kill(node)),
    ]);
    await Promise.all(servers.map((index) => cluster.nats.start(index)));
  },
};

/** Faults that each take an extra election. */
const LONG_FAULTS: typeof FAULTS = {
  async 'the leader is cut off from the other servers only'({ cluster, progress }) {
    const leader = cluster.serverHosts[await cluster.nats.leaderOf('htkv')]!;
    cluster.network.partition(
      [leader],
      cluster.serverHosts.filter((host) => host !== leader),
    );
    await progress();
  },
  async 'all servers are cut off from each other'({ cluster }) {
    const hosts = cluster.serverHosts;
    hosts.slice(0, -1).forEach((host, index) => cluster.network.partition([host], hosts.slice(index + 1)));
    await jitter(8_000);
  },
};

/** For a cluster with a cold tier. The steps are those of writing an object, replacing its values, and removing another. */
const MOVER_FAULTS: typeof FAULTS = {
  async 'the mover is killed early in its job'({ cluster, node, progress }) {
    await cluster.kill(await cluster.mover(1 + node));
    await progress();
  },
  async 'the mover is killed late in its job'({ cluster, node, progress }) {
    await cluster.kill(await cluster.mover(5 + node));
    await progress();
  },
};

/** Takes as long as the lease. */
const LONG_MOVER_FAULTS: typeof FAULTS = {
  async 'the mover is stopped until another has taken over'({ cluster, node }) {
    const process = cluster.nodes.get(await cluster.mover(1 + node))!;
    process.signal('SIGSTOP');
    await cluster.mover(20);
    process.signal('SIGCONT');
  },
};

function impatient(node: ReachedNode): ReachedNode {
  const giveUp = async (): Promise<never> => {
    await jitter(PATIENCE_MS);
    throw new CodedError('CLUSTER_OUTCOME_UNKNOWN', 'the client has given up');
  };
  return {
    getEntry: (key) => Promise.race([node.getEntry(key), giveUp()]),
    commit: (commands, options) => Promise.race([node.commit(commands, options), giveUp()]),
  };
}

async function hasReadUnderLease(node: NodeProcess): Promise<boolean> {
  await node.getEntry('k').catch(expectTransient);
  return ((await node.call('stats')) as ClusterStats).leaseReads > 0;
}

async function play(cluster: ProcessCluster, faults: typeof FAULTS, random: SeededRandom): Promise<Clients> {
  const clients = new Clients({
    random: random.fork('clients'),
    nodes: () => [...cluster.nodes.values()].filter(({ isOpen }) => isOpen).map(impatient),
    sleep: jitter,
    pauseMsMax: 50,
    valueBytesMax: 400_000,
  });
  const acknowledged = (): number =>
    clients.history.filter((each) => each.kind !== 'read' && each.result === 'done').length;
  const progress = (): Promise<void> => {
    const before = acknowledged();
    return until(() => acknowledged() >= before + 20);
  };
  await cluster.startAll();
  await clients.writeAll();
  let isOver = false;
  const played: string[] = [];
  onTestFailed(
    () => void process.stderr.write(`The faults of seed '${random.seed}': ${played.join('; ')}\n`),
  );
  const running = Array.from({ length: CLIENTS }, () =>
    clients.run(() => isOver).catch(cluster.failure.reject),
  );
  for (const node of cluster.readLeases ? NODES : []) {
    await until(() => hasReadUnderLease(cluster.nodes.get(node)!));
    const reached = (): ReachedNode | undefined => {
      const process = cluster.nodes.get(node);
      return process?.isOpen === true ? impatient(process) : undefined;
    };
    running.push(clients.readAt(reached, READER_PAUSE_MS, () => isOver).catch(cluster.failure.reject));
  }
  try {
    for (const [name, fault] of random.shuffle(Object.entries(faults))) {
      played.push(`${name} at ${clients.history.at(-1)!.returnedAt}`);
      await Promise.race([fault({ cluster, node: random.pick(NODES), progress }), cluster.failure.promise]);
      cluster.network.heal();
      await Promise.race([cluster.startAll().then(progress), cluster.failure.promise]);
    }
  } finally {
    isOver = true;
  }
  await Promise.all(running);
  for (const node of NODES) {
    await until(() => clients.readAll(cluster.nodes.get(node)!).then(() => true, expectTransient));
  }
  return clients;
}

/** The last calls with the same key, one on each line. */
function callsBefore({ key, returnedAt }: Operation, history: readonly Operation[]): string {
  const calls = history.filter((each) => each.key === key && each.invokedAt < returnedAt);
  return calls
    .slice(-20)
    .map((each) => `${JSON.stringify(each)}\n`)
    .join('');
}

/** The log may still be electing a leader. A missing value fails the test. */
function expectTransient(error: unknown): false {
  expect(error).toMatchObject({
    code: expect.stringMatching(/^CLUSTER_(UNAVAILABLE|CLOSED|OUTCOME_UNKNOWN)$/),
  });
  return false;
}

async function expectLinearizable(seed: string, faults: typeof FAULTS, hasTier: boolean): Promise<void> {
  expect([undefined, 'true', 'false'], 'HTKV_READ_LEASES').toContain(READ_LEASES);
  const random = new SeededRandom(seed);
  const readLeases = READ_LEASES === undefined ? random.fork('leases').chance(0.5) : READ_LEASES === 'true';
  await using cluster = await ProcessCluster.start(hasTier, readLeases);
  const { history } = await Promise.race([play(cluster, faults, random), cluster.failure.promise]);
  const violation = findViolation(history);
  expect(violation, violation && callsBefore(violation, history)).toBeUndefined();
  if (IS_LONG_RUN) expect(porcupineAccepts(history)).toBe(true);
}

const canRun = IS_FULL_SCALE && NATS_SERVER !== undefined && HAS_NAMESPACES;

test.runIf(canRun)(
  'kills, stops, wiped and full disks and partitions leave a linearizable history',
  async () => {
    const faults = { ...FAULTS, ...(IS_LONG_RUN && LONG_FAULTS) };
    await forSeeds('processes', 1, (seed) => expectLinearizable(seed, faults, false));
  },
);

test.runIf(canRun)('so does killing the mover of a cold tier while it works', async () => {
  const faults = { ...MOVER_FAULTS, ...(IS_LONG_RUN && LONG_MOVER_FAULTS) };
  await forSeeds('processes with a tier', 1, (seed) => expectLinearizable(seed, faults, true));
});

test.runIf(process.env['HTKV_SKIP_NOTHING'] === '1')('CI has what the tests of a cluster need', () => {
  expect(NATS_SERVER).toBeDefined();
  if (IS_FULL_SCALE) expect(HAS_NAMESPACES).toBe(true);
});
