/**
 * One run of the simulation. Clients work while faults come and go, several at a time. Then everything is repaired, and the
 * cluster has to have every value, `copies` times, and a linearizable history.
 */
import { equal, ok } from 'node:assert/strict';

import type { ClusterStore } from '@htkv/cluster';
import { noteCoverage } from '@htkv/development/long-run';
import { errorCode } from '@htkv/engine';
import { catchDamage } from '@htkv/engine/internal';

import { Clients } from '../history/clients.ts';
import { findViolation, type Operation } from '../history/linearizable.ts';
import { expectSame, heldKeys, SimulatedCluster, text } from './simulated-cluster.ts';
import { SupervisedNode } from './supervised-node.ts';

const CLIENTS = 4;
const STEPS = 14;
/** Keys that are always written together. */
const GROUP = Array.from({ length: 12 }, (_, index) => `k-group-${index}`);
const NAMES = ['a', 'b', 'c', 'd', 'e'];

/** `hasTier` gives every node a cold tier. That takes its object ids and its pauses from the machine, so such a run may not repeat. */
export function runTrial(seed: string, hasTier = false): Promise<readonly Operation[]> {
  const cluster = new SimulatedCluster({ seed, logBytes: 24 * 1024 });
  return cluster.time.run(() => new Trial(cluster, hasTier).run());
}

class Trial {
  readonly #cluster: SimulatedCluster;
  readonly #copies: number;
  readonly #hasTier: boolean;
  readonly #nodes: readonly SupervisedNode[];
  /** The nodes that should be members. */
  readonly #wanted: Set<SupervisedNode>;
  readonly #failure = Promise.withResolvers<never>();
  readonly #clients: Clients;
  /** One lost disk is survived, and the next only after the repair. */
  #mayWipe = false;
  #isOver = false;

  constructor(cluster: SimulatedCluster, hasTier: boolean) {
    const { random, time } = cluster;
    this.#cluster = cluster;
    this.#copies = random.pick([1, 2, 2, 3, 3]);
    // Nodes take digests at the full hour, which is when the virtual time begins.
    cluster.log.clockAheadMs = -random.between(10_000, 40_000);
    // A node that removes its old replica counts as a lost disk.
    const onWait = (reason: string): void => void (reason.startsWith('removing') && (this.#mayWipe = false));
    const options = {
      onWait,
      copies: this.#copies,
      timeoutMs: 4_000,
      replaceAfterMs: random.pick([5_000, 600_000]),
    };
    // In half of the runs, most nodes take leases.
    const leaseShare = random.pick([0, 0.8]);
    this.#nodes = NAMES.map(
      (name) =>
        new SupervisedNode(
          cluster,
          name,
          { ...options, readLeases: random.chance(leaseShare) },
          this.#failure.reject,
        ),
    );
    this.#hasTier = hasTier;
    for (const node of this.#nodes) node.hasTier = hasTier;
    this.#wanted = new Set(this.#nodes.slice(0, 3));
    this.#clients = new Clients({
      random: random.fork('clients'),
      nodes: () => this.#nodes.flatMap(({ reached }) => reached ?? []),
      sleep: (delayMs) => time.sleep(delayMs),
      pauseMsMax: 1_000,
      valueBytesMax: 1_000,
    });
  }

  run(): Promise<readonly Operation[]> {
    return Promise.race([this.#play(), this.#failure.promise]).finally(() => {
      for (const node of this.#nodes) node.closeTier();
    });
  }

  async #play(): Promise<readonly Operation[]> {
    const { random, time } = this.#cluster;
    const clients = this.#clients;
    await this.#repair();
    await clients.writeAll();
    const running = Array.from({ length: CLIENTS }, () =>
      clients.run(() => this.#isOver).catch(this.#failure.reject),
    );
    this.#readGroups().catch(this.#failure.reject);
    for (let step = 0; step < STEPS; step += 1) {
      if (this.#hasTier && random.chance(0.4)) await this.#interruptMover();
      else await random.pick(Object.values(this.#steps))(random.pick([...this.#wanted]));
      await time.sleep(random.below(random.pick([100, 3_000, 8_000])));
    }
    this.#isOver = true;
    await this.#repair();
    await Promise.all(running);
    await this.#check();
    return clients.history;
  }

  readonly #steps: Record<string, (node: SupervisedNode) => unknown> = {
    network: () => {
      const { log, random } = this.#cluster;
      log.faults = {
        loss: random.pick([0, 0.02, 0.1]),
        duplication: random.pick([0, 0.2]),
        delayMs: random.pick([1, 40]),
        bytesPerSecond: random.pick([undefined, 50_000]),
      };
    },
    isolate: (node) => this.#cluster.log.isolate(node.name),
    suspend: (node) => node.host.suspend(),
    crash: (node) => node.crash(this.#cluster.random.pick(['kill', 'power'])),
    close: (node) => void node.store?.close().catch(() => {}),
    fillDisk: (node) => {
      node.hasHadFullDisk = true;
      node.host.disk.capacity = node.host.disk.usedBytes + this.#cluster.random.below(4_000);
    },
    wipe: (node) => this.#wipe(node),
    // As a budget of disruptions allows it: each node once the one before is ready.
    replaceDisks: async () => {
      if (skips('disk replacements', this.#copies === 1)) return;
      await this.#repair();
      await this.#trimLog();
      for (const node of this.#wanted) {
        node.crash('wipe');
        node.start();
        await this.#cluster.time.until(() => node.store?.isReady === true);
      }
    },
    fallBehindOnSmallDisk: async (node) => {
      if (skips('small disks', this.#copies === 1 || this.#wanted.size < 3)) return;
      await this.#repair();
      // Garbage, so that one copy certainly fits where this one is.
      await this.#trimLog();
      node.crash('kill');
      node.host.disk.capacity = Math.ceil(1.5 * node.host.disk.usedBytes);
      await this.#trimLog();
      node.start();
      await this.#cluster.time.until(() => node.store !== undefined);
    },
    damage: async (node) => {
      const { random } = this.#cluster;
      if (skips('damage steps', !this.#mayWipe || this.#hasTier)) return;
      this.#mayWipe = false;
      // Damage before a checkpoint shows only when it is read.
      if (random.chance(0.8)) void node.store?.replica.checkpoint().catch(() => {});
      await this.#cluster.time.sleep(100);
      node.crash('kill');
      node.mayBeDamaged = true;
      const { disk, segments } = node.host;
      const path = segments.at(-1);
      const length = path === undefined ? 0 : disk.bytesOf(path).length;
      // The end of the log has most of the records that still count.
      if (!skips('bit flips', length === 0))
        disk.corrupt(path!, length - 1 - random.below(Math.min(length, 30_000)), 1 << random.below(8));
      node.start();
    },
    resetClock: (node) => void node.store?.resetClock().catch(() => {}),
    loseQuorum: async () => {
      this.#cluster.log.isDown = true;
      await this.#cluster.time.sleep(this.#cluster.random.below(8_000));
      this.#cluster.log.isDown = false;
    },
    blackout: () => {
      for (const node of this.#nodes) node.crash('power');
      this.#revive();
    },
    moveClocks: (node) => {
      this.#cluster.log.clockAheadMs = this.#cluster.random.between(-20_000, 20_000);
      node.host.clockOffsetMs = this.#cluster.random.between(-1e9, 1e9);
    },
    // Whatever only this node has must still be in the log.
    leaveAloneAndWipe: async (node) => {
      this.#revive();
      for (const other of this.#nodes) if (other !== node) other.crash('kill');
      for (let round = 0; round < 8; round += 1) {
        const writes = Array.from({ length: 16 }, () => ['filler', new Uint8Array(200)] as const);
        void node.store?.putMany(writes).catch(() => {});
        await this.#cluster.time.sleep(1_000);
      }
      this.#wipe(node);
      this.#revive();
    },
    scaleUp: () => {
      this.#wanted.add(this.#cluster.random.pick(this.#nodes));
      this.#revive();
    },
    scaleDown: (node) => {
      if (!skips('scale-downs', this.#wanted.size <= Math.max(2, this.#copies))) this.#wanted.delete(node);
      return this.#repair();
    },
    revive: () => this.#revive(),
    reviveAgain: () => this.#revive(),
  };

  /** Reads a group of keys while it is overwritten, once its values have had time to move. */
  async #readGroups(): Promise<void> {
    const { random, time } = this.#cluster;
    for (let round = 0; !this.#isOver; round += 1) {
      const [reader, writer] = [random.pick(this.#nodes).store, random.pick(this.#nodes).store];
      void writer?.putMany(GROUP.map((key) => [key, `${round}`.padEnd(256)])).catch(() => {});
      await time.sleep(random.below(4));
      void reader?.local
        .getEntries(GROUP)
        .then(
          (entries) =>
            equal(
              new Set(entries.map((entry) => text(entry?.value))).size,
              1,
              'a read of several keys shows one state',
            ),
          (error: unknown) => ok(errorCode(error) !== undefined, error as Error),
        )
        .catch(this.#failure.reject);
      await time.sleep(4_000);
    }
  }

  /** Writes until the log has none of its present records. Requires that the running nodes have no faults. */
  async #trimLog(): Promise<void> {
    const { time } = this.#cluster;
    const first = await this.#cluster.firstIndex();
    const writes = Array.from({ length: 32 }, () => ['filler', new Uint8Array(200)] as const);
    for (let round = 0; round < 6 || (await this.#cluster.firstIndex()) === first; round += 1) {
      void [...this.#wanted]
        .find(({ store }) => store !== undefined)
        ?.store!.putMany(writes)
        .catch(() => {});
      await time.sleep(1_000);
    }
  }

  /** Kills the next mover at one of its steps, or stops it until the others have taken over. */
  async #interruptMover(): Promise<void> {
    const { random, time } = this.#cluster;
    let steps = random.below(12);
    this.#revive();
    for (const node of this.#nodes) {
      node.onTierStep = () => {
        if ((steps -= 1) !== -1) return;
        if (random.chance(0.5)) node.host.suspend();
        else time.soon(() => node.crash(random.pick(['kill', 'power'])));
      };
    }
    await time.sleep(random.pick([10_000, 50_000]));
    steps = Infinity;
    this.#revive();
  }

  #wipe(node: SupervisedNode): void {
    if (skips('wipes', !this.#mayWipe)) return;
    this.#mayWipe = false;
    node.crash('wipe');
  }

  /** Ends the faults of all nodes; the network stays as it is. */
  #revive(nodes: Iterable<SupervisedNode> = this.#wanted): void {
    for (const node of nodes) {
      node.host.resume();
      node.host.disk.capacity = Infinity;
      this.#cluster.log.rejoin(node.name);
      node.start();
    }
  }

  /** Resolves when the wanted nodes are the members, and the others have handed over their values and are gone. */
  async #repair(): Promise<void> {
    const { log, time } = this.#cluster;
    const wanted = [...this.#wanted];
    const leaving = this.#nodes.filter((node) => !this.#wanted.has(node) && node.host.disk.usedBytes > 0);
    log.faults = { delayMs: 2 };
    this.#revive([...wanted, ...leaving]);
    const names = wanted.map(({ name }) => name).sort();
    const isRepaired = async (): Promise<boolean> => {
      const running = (nodes: SupervisedNode[]): ClusterStore[] => nodes.flatMap(({ store }) => store ?? []);
      const [first] = running(wanted);
      for (const { name } of leaving) await first?.removeNode(name).catch(() => {});
      const [members, others] = [running(wanted), running(leaving)];
      if (members.length + others.length < wanted.length + leaving.length) return false;
      const isSettled = (store: ClusterStore): boolean =>
        store.silenceMs < 1_000 && store.members.join() === names.join();
      return (
        [...members, ...others].every(isSettled) &&
        (await this.#isUndamaged()) &&
        this.#isPlaced(members, others)
      );
    };
    await time.until(async () => catchDamage(isRepaired, () => false));
    // Values that clients have written meanwhile are on the disks of their owners after this.
    await time.sleep(2_000);
    for (const node of leaving) node.crash('wipe');
    this.#mayWipe = this.#copies > 1;
  }

  /** Checks the nodes that may be damaged, as their daily scrub would. */
  async #isUndamaged(): Promise<boolean> {
    for (const node of this.#nodes.filter(({ mayBeDamaged }) => mayBeDamaged)) {
      const report = await node.store?.replica.verify().catch(() => undefined);
      const findings = report && node.store?.replica.stats().damage!.findings;
      if (findings?.length !== 0) return false;
      node.mayBeDamaged = false;
    }
    return true;
  }

  /** Whether each long value is with `copies` members, and no others; with a tier, with all. Clients may be writing the latest ones. */
  #isPlaced(members: readonly ClusterStore[], others: readonly ClusterStore[]): boolean {
    if (this.#hasTier) return members.every((store) => droppedKeys(store).length === 0);
    const held = members.flatMap((store) => heldKeys(store));
    const heldByOthers = new Set(others.flatMap((store) => heldKeys(store)));
    const { replica } = members[0]!;
    const recent = replica.latestVersion() - (this.#isOver ? 0 : 100);
    return replica
      .heads({ prefix: 'k' })
      .toArray()
      .every(([bytes, { outside, valueBytes, version }]) => {
        const key = text(bytes)!;
        const copies = held.filter((each) => each === key).length;
        if (outside !== true && valueBytes < 256) return true;
        if (version > recent) return copies >= this.#copies;
        return copies === this.#copies && !heldByOthers.has(key);
      });
  }

  async #check(): Promise<void> {
    const nodes = [...this.#wanted];
    // Late messages have arrived by then, and so have all writes of unknown outcome.
    await this.#cluster.time.sleep(5_000);
    await this.#repair();
    for (const { reached } of nodes) await this.#clients.readAll(reached!);
    await Promise.all(nodes.map((node) => node.endJobs()));
    await this.#cluster.time.sleep(2_000);
    await expectSame(...nodes.map(({ store }) => store!));
    ok(!this.#hasTier || this.#cluster.objectsWritten > 1, 'values have moved');
    ok(!this.#cluster.warnings.some((warning) => warning.includes('differ from')), 'digests agree');
    const { history } = this.#clients;
    const violation = findViolation(history);
    const near = history.filter(
      ({ key, invokedAt }) => key === violation?.key && invokedAt <= violation.returnedAt,
    );
    ok(
      violation === undefined,
      `not linearizable:\n${near
        .slice(-8)
        .map((each) => JSON.stringify(each))
        .join('\n')}`,
    );
    ok(history.length > this.#clients.keys.length * (1 + nodes.length), 'the clients have done something');
  }
}

/** A stub has 8 bytes, and the pointer of a tier 24. */
function droppedKeys({ replica }: ClusterStore): unknown[] {
  const heads = replica.heads().toArray();
  return heads.filter(([, { outside, valueBytes }]) => outside === true && valueBytes === 8);
}

/** Returns `isSkipped`, and counts the case for the summary of the long run. */
function skips(cases: string, isSkipped: boolean): boolean {
  noteCoverage(`${cases} skipped`, Number(isSkipped), 1);
  return isSkipped;
}
