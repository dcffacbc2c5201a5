/** The second half of a start: puts the parts of a node together, catches up, and becomes a member. */
import { encodeCommand, errorCode } from '@htkv/state';

import type { ClusterEnvironment } from '../base/environment.ts';
import { ClusterNode } from '../node/cluster-node.ts';
import { Members } from '../peers/members.ts';
import { Monitor } from '../peers/monitor.ts';
import { serveRollCall, type ReportDetails } from '../peers/roll-call.ts';
import { isDeviceNearlyFull, isEngineNearLimits } from '../peers/space.ts';
import { Trimmer } from '../peers/trimmer.ts';
import { Backups, Pins } from '../shards/backups.ts';
import { Balancer } from '../shards/balancer.ts';
import { OffloadedValues } from '../shards/offloaded-values.ts';
import { RemoteValues } from '../shards/remote-values.ts';
import { ShardMap } from '../shards/shard-map.ts';
import { Transfers } from '../shards/transfers.ts';
import { serveValues } from '../shards/value-requests.ts';
import type { CheckedOptions } from './cluster-options.ts';
import { joinLog, type Joined } from './join-log.ts';
import { randomId, Startup } from './startup.ts';

const TRIM_MS = 500;
const MONITOR_MS = 1_000;
const BALANCE_MS = 1_000;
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
  readonly backups: Backups;
  /** Settles when the node has stopped and released its directory; rejects as closing the engine does. */
  readonly released: Promise<void>;
  readonly #startup: Startup;
  readonly #shards: ShardMap;

  /** Resolves when the node has caught up. */
  static async start(options: CheckedOptions, environment: ClusterEnvironment): Promise<RunningNode> {
    const { signal } = options;
    for (;;) {
      signal?.throwIfAborted();
      const startup = new Startup(options, environment);
      const abort = (): void => startup.tasks.stop(new Error('the start was aborted'));
      signal?.addEventListener('abort', abort);
      let running: RunningNode | undefined;
      try {
        running = new RunningNode(startup, await joinLog(startup));
        await running.#catchUp();
        return running;
      } catch (error) {
        startup.tasks.stop(error as Error);
        await running?.released.catch(() => {});
        signal?.throwIfAborted();
        // The log was trimmed during the start, so the next one installs a snapshot.
        if (errorCode(error) !== 'CLUSTER_BEHIND') throw error;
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
    this.monitor = new Monitor(node, members, options.replaceAfterMs);
    this.#shards = new ShardMap(node, members);
    this.offloaded = new OffloadedValues(node);
    this.values = new RemoteValues(node, this.#shards, this.offloaded);
    this.balancer = new Balancer(node, this.#shards, this.values);
    const { values, offloaded, balancer } = this;
    const context = { node, members, values, offloaded, dropper: balancer.dropper };
    this.backups = new Backups({ ...context, randomId: () => randomId(environment) });
  }

  async #catchUp(): Promise<void> {
    const { node, members, monitor } = this;
    const startup = this.#startup;
    const { member, beforeJoin } = startup.options;
    // A full log takes no barrier until it is trimmed, which may need the report of this node.
    if (member) this.#servePeers();
    node.tasks.every(TRIM_MS, 'trimming the log', () => this.trimmer.run());
    await startup.retry(() => node.start(FIRST_BARRIER_MS));
    await monitor.compare();
    // The first entry fences earlier processes of this name.
    const batch = encodeCommand({ type: 'batch', commands: [] });
    await startup.retry(() => node.submit({ batch, requestId: undefined }));
    if (beforeJoin !== undefined) await node.tasks.unlessStopped(beforeJoin(node.replica.engine));
    if (member) await startup.retry(() => members.add(node.name));
    node.tasks.throwIfStopped();
    node.tasks.every(MONITOR_MS, 'the roll call', () => (member ? monitor.run() : monitor.compare()));
    if (member) node.tasks.every(BALANCE_MS, 'moving values', () => this.balancer.run());
  }

  #servePeers(): void {
    const { node, balancer } = this;
    const { options, environment } = this.#startup;
    const pins = new Pins(node);
    const transfers = new Transfers(node, this.#shards);
    const checkLimits = (): boolean =>
      isEngineNearLimits(node.replica.engine.stats(), options.engine.maxLogSize);
    let isNearLimits = checkLimits();
    node.tasks.every(LIMITS_MS, 'checking the limits of the store', () => (isNearLimits = checkLimits()));
    const shortage = (): ReportDetails['shortage'] => {
      if (isNearLimits) return 'engine';
      return isDeviceNearlyFull(environment.fileSystem.room?.(options.dataDir)) ? 'disk' : undefined;
    };
    serveValues(node, () => pins.snapshots);
    serveRollCall(node, () => ({
      transferIndex: transfers.oldestIndex,
      whole: balancer.whole,
      valuesElsewhere: balancer.valuesElsewhere,
      shortage: shortage(),
    }));
  }
}
