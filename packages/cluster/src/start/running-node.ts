/** The second half of a start: puts the parts of a node together, catches up, and becomes a member. */
import { catchDamage } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';

import type { ClusterEnvironment } from '../base/environment.ts';
import { ClusterNode } from '../node/cluster-node.ts';
import { useLeasesWhenAllowed } from '../peers/lease-switch.ts';
import { followClock } from '../peers/log-clock.ts';
import { Members } from '../peers/members.ts';
import { Monitor } from '../peers/monitor.ts';
import { serveRollCall, type ReportDetails } from '../peers/roll-call.ts';
import { isEngineNearLimits } from '../peers/space.ts';
import { Trimmer } from '../peers/trimmer.ts';
import { EMPTY_BATCH } from '../replica/replica.ts';
import { Backups, Pins } from '../shards/backups.ts';
import { Balancer } from '../shards/balancer.ts';
import { Digests } from '../shards/digests.ts';
import { Dropper } from '../shards/dropper.ts';
import { serveEntries } from '../shards/entry-requests.ts';
import { Repairer } from '../shards/repairer.ts';
import { OffloadedValues } from '../shards/offloaded-values.ts';
import { RemoteValues } from '../shards/remote-values.ts';
import { ShardMap } from '../shards/shard-map.ts';
import { Transfers } from '../shards/transfers.ts';
import { serveValues } from '../shards/value-requests.ts';
import type { CheckedClusterOptions } from './cluster-options.ts';
import { joinLog, type Joined } from './join-log.ts';
import { randomId, Startup } from './startup.ts';

const TRIM_MS = 500;
const MONITOR_MS = 1_000;
const BALANCE_MS = 1_000;
const REPAIR_MS = 1_000;
const LIMITS_MS = 10_000;
/** After this time without its first barrier, a start reports why it waits. */
const FIRST_BARRIER_MS = 3_000;

export class RunningNode {
  readonly node: ClusterNode;
  readonly members: Members;
  readonly trimmer: Trimmer;
  readonly monitor: Monitor;
  readonly offloaded: OffloadedValues;
  readonly values: RemoteValues;
  readonly balancer: Balancer;
  readonly dropper: Dropper;
  readonly repairer: Repairer;
  readonly backups: Backups;
  /** Settles when the node has stopped and released its directory; rejects as closing the engine does. */
  readonly released: Promise<void>;
  readonly #startup: Startup;
  readonly #shards: ShardMap;
  readonly #digests: Digests;

  /** Resolves when the node has caught up. */
  static async start(options: CheckedClusterOptions, environment: ClusterEnvironment): Promise<RunningNode> {
    const { signal } = options;
    for (let hasRefilled = false; ;) {
      signal?.throwIfAborted();
      const startup = new Startup(options, environment);
      const abort = (): void => startup.tasks.stop(new Error('the start was aborted'));
      signal?.addEventListener('abort', abort);
      let running: RunningNode | undefined;
      try {
        const joined = await joinLog(startup);
        running = new RunningNode(startup, joined);
        await running.#catchUp(joined);
        return running;
      } catch (error) {
        startup.tasks.stop(error as Error);
        await running?.released.catch(() => {});
        signal?.throwIfAborted();
        // The log was trimmed during the start, or the replica is damaged, so the next one installs a snapshot.
        await startup.tasks.stopped;
        const refills: boolean =
          startup.callsForRefill(error) && startup.directory.needsRefill && !hasRefilled;
        hasRefilled ||= refills;
        if (errorCode(error) !== 'CLUSTER_BEHIND' && !refills) throw error;
      } finally {
        signal?.removeEventListener('abort', abort);
      }
    }
  }

  private constructor(startup: Startup, { log, replica, state }: Joined) {
    const { options, environment, tasks } = startup;
    this.#startup = startup;
    this.released = tasks.stopped.then(() => {
      log.close();
      return replica.engine.close();
    });
    // Reported by `close`, if that is called.
    this.released.catch(() => {});
    const { node: name, timeoutMs } = options;
    const node = new ClusterNode({ name, log, replica, tasks, copies: state.copies, timeoutMs });
    const members = new Members(node);
    this.node = node;
    this.members = members;
    this.trimmer = new Trimmer(node, members, state);
    const spareBytes = (): number => startup.spareBytes();
    this.#digests = new Digests(node, () => spareBytes() < 0);
    this.monitor = new Monitor(node, members, options.replaceAfterMs, () => this.#digests.latest);
    this.#shards = new ShardMap(node, members);
    this.offloaded = new OffloadedValues(node);
    this.dropper = new Dropper(node, this.#shards);
    this.values = new RemoteValues(node, this.#shards, this.offloaded, this.dropper);
    const { values, offloaded, dropper } = this;
    this.balancer = new Balancer({ node, shards: this.#shards, values, dropper, spareBytes });
    this.repairer = new Repairer(node, this.#shards, this.balancer, this.monitor);
    const context = { node, members, values, offloaded, dropper };
    this.backups = new Backups({ ...context, randomId: () => randomId(environment) });
  }

  /** Whether another node may be stopped now, as far as it depends on this one. */
  get isReady(): boolean {
    const { balancer, monitor } = this;
    if (!this.#startup.options.member || balancer.isRestored) return true;
    // If most disks are full, deletes are the way out, and they need nodes that take requests.
    return balancer.isOutOfSpace && monitor.shortage !== undefined;
  }

  async #catchUp({ state }: Joined): Promise<void> {
    const { node, members, monitor } = this;
    const startup = this.#startup;
    const { member, create, beforeJoin, readLeases } = startup.options;
    // Before the first record is applied.
    if (members.list.allowsLeases) node.follower.holders.waitForUnseen();
    // A full log takes no barrier until it is trimmed, which may need the report of this node.
    if (member) this.#servePeers();
    node.tasks.every(TRIM_MS, 'trimming the log', () => this.trimmer.run());
    await startup.retry(() => {
      const { index } = node.replica;
      return node.start(FIRST_BARRIER_MS).catch((error: unknown) => {
        const isBehind = errorCode(error) === 'CLUSTER_UNAVAILABLE' && node.replica.index > index;
        throw isBehind ? new Error('catching up with the log') : error;
      });
    });
    await startup.retry(async () => {
      // The creator of a log writes its first entry. Without one, the log servers may have lost their disks.
      const mayBeCreator = create !== undefined && (!create.fromData || state.founder !== '');
      if (mayBeCreator || node.replica.hasEntries) return;
      throw new Error(
        'the log has no entries; wait for the first node of the cluster to finish starting, ' +
          'or, if the cluster has run before, check whether the log servers have lost their data',
      );
    });
    await monitor.compare();
    // The first entry fences earlier processes of this name.
    await startup.retry(() => node.submit({ batch: EMPTY_BATCH, requestId: undefined }));
    if (beforeJoin !== undefined) await node.tasks.unlessStopped(beforeJoin(node.replica.engine));
    if (member) await startup.retry(() => members.add(node.name));
    // So that a node which lacks nothing is ready at once. Damage is left to the repairer.
    if (member)
      await catchDamage(
        () => node.tasks.unlessStopped(this.balancer.count()),
        () => 0,
      );
    node.tasks.throwIfStopped();
    this.trimmer.checkCopies();
    followClock(node);
    if (readLeases === true) useLeasesWhenAllowed(node, members, member);
    node.tasks.every(REPAIR_MS, 'repairing damage', () => this.repairer.run());
    node.tasks.every(MONITOR_MS, 'polling the other nodes', () =>
      member ? monitor.run() : monitor.compare(),
    );
    if (member) node.tasks.every(BALANCE_MS, 'moving values', () => this.balancer.run());
  }

  #servePeers(): void {
    const { node, balancer } = this;
    const { options } = this.#startup;
    const pins = new Pins(node);
    const transfers = new Transfers(node, this.#shards);
    const checkLimits = (): boolean =>
      isEngineNearLimits(node.replica.engine.stats(), options.engine.maxLogSize);
    let isNearLimits = checkLimits();
    node.tasks.every(LIMITS_MS, 'checking the limits of the store', () => (isNearLimits = checkLimits()));
    const shortage = (): ReportDetails['shortage'] => {
      if (isNearLimits) return 'engine';
      return balancer.isOutOfSpace || this.#startup.spareBytes() < 0 ? 'disk' : undefined;
    };
    serveValues(node, () => pins.snapshots);
    serveEntries(node);
    serveRollCall(node, () => ({
      transferIndex: transfers.oldestIndex,
      whole: balancer.wholeFor?.version,
      valuesElsewhere: balancer.valuesElsewhere,
      shortage: shortage(),
      valuesMissing: balancer.valuesMissing,
      members: balancer.wholeFor?.nodes,
      isDamaged: this.repairer.isDamaged,
      blockedBy: this.repairer.blockedBy,
      digest: this.#digests.latest,
    }));
  }
}
