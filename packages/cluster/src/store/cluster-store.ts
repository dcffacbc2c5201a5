/**
 * One node of a cluster. A replicated log orders all commits, and every node applies them to an engine of its own, so
 * batches, transactions, ranges and watches mean what they mean on one engine. Its reads are linearizable.
 */
import type { Commit, SingleNodeEngine } from '@htkv/engine';
import { BACKUP_PORT, TIER_PORT } from '@htkv/engine/internal';
import type { CommandSubmitter, ReplicationHandle } from '@htkv/replication';
import { ArgumentRangeError, checkTimestamp, errorCode, type StateView } from '@htkv/state';
import type { Clocked, ReplicatedStore } from '@htkv/store/internal';

import { clusterEnvironment, type ClusterEnvironment } from '../base/environment.ts';
import { clusterFailure } from '../base/failure.ts';
import { resetClock } from '../peers/log-clock.ts';
import { rollCall } from '../peers/roll-call.ts';
import { checkRequestId } from '../replica/check-commit.ts';
import { checkName, checkOptions, type ClusterOptions } from '../start/cluster-options.ts';
import { BLOCKED } from '../shards/mender.ts';
import { RunningNode } from '../start/running-node.ts';
import { randomId } from '../start/startup.ts';
import { NodeBackupPort } from './backup-port.ts';
import { ClusterView, type ClusterKvStore, type ClusterViewContext } from './cluster-view.ts';
import { NodeTierPort } from './tier-port.ts';

export interface NodeStatus {
  readonly node: string;
  /** `running` once it holds all values of its shards, `fetching` until then, and `removed` after {@link ClusterStore.removeNode}. */
  readonly state: 'running' | 'fetching' | 'removed';
  /** The position up to which the node has the cluster's writes on disk. */
  readonly position: number;
  /** Long values that only other nodes hold. Overwritten ones may still count for a while. */
  readonly valuesElsewhere: number;
}

/** The figures of one node, read without asking the others. */
export interface ClusterStats {
  readonly position: number;
  readonly silenceMs: number;
  /** Records that the log is known to have, and that this node has not applied. */
  readonly lagRecords: number;
  readonly logBytes: number;
  readonly logBytesMax: number;
  readonly members: number;
  /** Commits of this node that have no result yet. */
  readonly waitingCommits: number;
  readonly valuesElsewhere: number;
  /** Values that this node has taken over, and given up, since it started. */
  readonly valuesFetched: number;
  readonly valuesDropped: number;
  /** Whether sets are refused with `CLUSTER_NO_SPACE`. */
  readonly isShortOfSpace: boolean;
  /** Values of its shards that this node lacks, and the sum of that over all running members. */
  readonly valuesMissing: number;
  readonly copiesMissing: number;
  /** Members that do not respond. The values of their shards have one copy less. */
  readonly membersAbsent: number;
  /** Members whose contents differed from this node's, when they were last compared. */
  readonly membersDiffering: number;
  /** Damaged keys that this node has replaced by the copies of others, since it started. */
  readonly keysMended: number;
  /** By how much the cluster's time is ahead of the clock of the log. Nothing expires for so long. */
  readonly clockAheadMs: number;
  /** Linearizable reads that this node has served under a lease, without a barrier, since it started. */
  readonly leaseReads: number;
  /** Why this node cannot reach or use the log, if that is known. */
  readonly logProblem: string | undefined;
}

export class ClusterStore extends ClusterView implements CommandSubmitter, ReplicationHandle {
  /** The same store, read without asking the log: it has this node's own writes, and may lag behind those of others. */
  readonly local: ClusterKvStore;
  /** Resolves with the reason when the node has ended and released its directory; `CLUSTER_CLOSED` after {@link close}. */
  readonly ended: Promise<Error>;
  readonly #running: RunningNode;

  private constructor(running: RunningNode) {
    super({ running, isLocal: false } satisfies ClusterViewContext);
    this.#running = running;
    Object.defineProperty(this, TIER_PORT, { value: new NodeTierPort(running) });
    Object.defineProperty(this, BACKUP_PORT, { value: new NodeBackupPort(running, this) });
    this.local = new ClusterView({ running, isLocal: true } satisfies ClusterViewContext);
    const reason = (): Promise<Error> => running.node.tasks.stopped;
    this.ended = running.released.then(reason, reason);
  }

  /**
   * Resolves when this node has caught up, and waits for log servers and other nodes as long as that takes.
   * Rejects with a `TypeError` or `RangeError` for wrong options, with the errors of opening an engine, and
   * with `CLUSTER_CONFIG`, `CLUSTER_WRONG_LOG`, `CLUSTER_UNSUPPORTED_STORE`, `CLUSTER_NAME_TAKEN`,
   * `CLUSTER_REPLICA_CHANGED`, `CLUSTER_DIVERGED` or `CLUSTER_LOG_UNREADABLE`. `environment` is for
   * simulations.
   */
  static async open(
    options: ClusterOptions,
    environment: ClusterEnvironment = clusterEnvironment(),
  ): Promise<ClusterStore> {
    const checked = checkOptions(options, () => randomId(environment));
    return new ClusterStore(await RunningNode.start(checked, environment)) satisfies ReplicatedStore &
      Clocked;
  }

  /** The name of this node. */
  get node(): string {
    return this.#running.node.name;
  }

  /** This node's engine, for synchronous reads, figures and maintenance. It takes no writes, and lacks the values that are elsewhere. */
  get replica(): SingleNodeEngine {
    return this.#running.node.replica.engine;
  }

  /** The position up to which this node has applied the cluster's writes. */
  get position(): number {
    return this.#running.node.replica.mark.position;
  }

  /** Milliseconds since the last record of the log came. A node that reaches the log gets one every second. */
  get silenceMs(): number {
    return this.#running.node.silenceMs;
  }

  /**
   * Whether the next node may be stopped or replaced: false from the start until this node holds all values of its shards. It
   * waits half a minute for those that no running node has. A node that is not ready serves all the same.
   */
  get isReady(): boolean {
    return this.#running.isReady;
  }

  /** The names of all members, sorted, as far as this node has applied the log. */
  get members(): string[] {
    return [...this.#running.members.list.nodes];
  }

  /**
   * Resolves when local reads show every write up to `position`; without one, every write that was acknowledged before the
   * call. Rejects with a `RangeError` for a position that the cluster has not reached.
   */
  async reach(position?: number): Promise<void> {
    const { node } = this.#running;
    if (position === undefined) return node.beforeRead();
    checkTimestamp(position, 'position');
    node.requireOpen();
    if (position > this.position) await node.beforeRead();
    if (position <= this.position) return;
    throw new ArgumentRangeError(
      `expected a position of this cluster, at most ${this.position}, got ${position}`,
    );
  }

  /** The result of the commit with this request id, for ten minutes. A local read. */
  resultOf(requestId: string): Commit<number> | undefined {
    checkRequestId(requestId);
    this.#running.node.requireOpen();
    return this.#running.node.replica.resultOf(requestId);
  }

  /**
   * The nodes that respond within a second, sorted by name. A node that was removed is among them while it
   * runs. Rejects with `CLUSTER_UNAVAILABLE` at a member that is cut off, which cannot know who is absent.
   */
  async nodes(): Promise<NodeStatus[]> {
    const { log, replica } = this.#running.node;
    this.#running.node.requireOpen();
    const { nodes, retired, version } = this.#running.members.list;
    const reports = await rollCall(log, replica.mark.index, [...nodes, ...retired]);
    if (reports.length === 0 && nodes.includes(this.node))
      throw clusterFailure('CLUSTER_UNAVAILABLE', 'this node reaches no log server, and so no other node');
    return reports
      .map(({ node, whole, position, valuesElsewhere }): NodeStatus => {
        const asMember = whole === version ? 'running' : 'fetching';
        return { node, state: retired.includes(node) ? 'removed' : asMember, position, valuesElsewhere };
      })
      .sort((left, right) => (left.node < right.node ? -1 : 1));
  }

  /**
   * Takes a node off the member list, so that the others take over its shards; false if it was not a member.
   * If it runs, it keeps serving, and hands its values over. It is a member again after its next start.
   * Rejects with a `RangeError` for the last member.
   */
  async removeNode(node: string): Promise<boolean> {
    checkName('node', node);
    await this.reach();
    return this.#running.members.remove(node, 'retired');
  }

  /**
   * Sets the cluster's time back to the clock of the log, after that was ahead, and resolves with the milliseconds that it
   * went back. What has expired stays expired. Rejects with `CLUSTER_CONFIG` while a member is absent or runs 0.3.0, which
   * cannot join afterwards.
   */
  resetClock(): Promise<number> {
    return resetClock(this.#running.node, this.#running.members);
  }

  stats(): ClusterStats {
    const { node, trimmer, balancer, dropper, mender, members, monitor } = this.#running;
    return {
      position: this.position,
      silenceMs: node.silenceMs,
      lagRecords: Math.max(0, node.follower.lastIndex - node.replica.index),
      logBytes: trimmer.state.bytes,
      logBytesMax: trimmer.state.bytesMax,
      members: members.list.nodes.length,
      waitingCommits: node.writer.waitingCommits,
      valuesElsewhere: balancer.valuesElsewhere,
      valuesFetched: balancer.valuesFetched,
      valuesDropped: dropper.valuesDropped,
      isShortOfSpace: monitor.shortage !== undefined,
      valuesMissing: balancer.valuesMissing,
      copiesMissing: balancer.valuesMissing + monitor.valuesMissingElsewhere,
      membersAbsent: monitor.absentMembers.length,
      membersDiffering: monitor.differing.size,
      keysMended: mender.keysMended,
      clockAheadMs: node.replica.aheadMs,
      leaseReads: node.leaseReads,
      logProblem: node.log.problem ?? (node.follower.isBlocked ? BLOCKED : undefined),
    };
  }

  /** A copy of this replica's state. O(store). */
  latestSnapshot(): StateView {
    this.#running.node.requireOpen();
    return this.replica.snapshotState();
  }

  latestVersion(): number {
    this.#running.node.requireOpen();
    return this.replica.latestVersion();
  }

  /** Waits for the writes under way, and releases the directory. The node stays a member. Idempotent. */
  override async close(): Promise<void> {
    await this.#running.node.close();
    // A node that has ended by itself has reported why through `ended`.
    if (errorCode(await this.ended) === 'CLUSTER_CLOSED') await this.#running.released;
  }
}
