/**
 * Sends this node's commits to the log. One entry is under way at a time, and the commits that wait meanwhile form the next.
 * Replicas apply an entry only if its epoch and serial are above the node's last, so it can be sent any number of times, and
 * one that is given up is applied before the next one or never.
 */
import type { Commit } from '@htkv/engine';

import { clusterFailure } from '../base/failure.ts';
import { commitBytes, encodeEntry, type EncodedCommit } from '../log/entry.ts';
import { NotAppended } from '../log/log.ts';
import type { AppliedRecord } from '../replica/replica.ts';
import type { Follower } from './follower.ts';
import type { Tasks } from './tasks.ts';

interface Waiting extends EncodedCommit {
  readonly deadline: number;
  readonly result: PromiseWithResolvers<Commit<number>>;
}

/** The entry under way. */
interface Sent {
  readonly commits: readonly Waiting[];
  readonly applied: PromiseWithResolvers<void>;
  isApplied: boolean;
}

const ENTRY_BYTES = 256 * 1024;
const QUEUE_BYTES_MAX = 64 * 1024 * 1024;
/** The memory of a waiting commit besides its bytes. */
const WAITING_BYTES = 256;
/** Commits of one entry that expire within this share of the timeout are given up together. */
const EXPIRY_SHARE = 1 / 8;

export class LogWriter {
  readonly #node: string;
  readonly #follower: Follower;
  readonly #tasks: Tasks;
  readonly #timeoutMs: number;
  #epoch = 0;
  #serial = 0;
  #queue: Waiting[] = [];
  #queuedBytes = 0;
  #sent: Sent | undefined;
  #sending: Promise<void> | undefined;

  constructor(node: string, follower: Follower, tasks: Tasks, timeoutMs: number) {
    this.#node = node;
    this.#follower = follower;
    this.#tasks = tasks;
    this.#timeoutMs = timeoutMs;
    follower.onEntry = (applied) => this.#handleEntry(applied);
  }

  get waitingCommits(): number {
    return this.#queue.length + (this.#sent?.commits.length ?? 0);
  }

  /** `epoch` is the index of a barrier of this process, which no other process has, and which is above those of earlier ones. */
  begin(epoch: number): void {
    this.#epoch = epoch;
  }

  /**
   * Queues a commit. Rejects with `CLUSTER_UNAVAILABLE` or `CLUSTER_CLOSED` if nothing was written, else with
   * `CLUSTER_OUTCOME_UNKNOWN`.
   */
  submit({ batch, requestId }: EncodedCommit): Promise<Commit<number>> {
    if (this.#queuedBytes + WAITING_BYTES + batch.length > QUEUE_BYTES_MAX) {
      return Promise.reject(
        clusterFailure('CLUSTER_UNAVAILABLE', 'too many writes are queued at this node; retry later'),
      );
    }
    const result = Promise.withResolvers<Commit<number>>();
    this.#queue.push({ batch, requestId, result, deadline: this.#tasks.now() + this.#timeoutMs });
    this.#queuedBytes += WAITING_BYTES + batch.length;
    this.#sending ??= this.#sendAll();
    return result.promise;
  }

  /** Resolves when every commit so far has its result. */
  async drain(): Promise<void> {
    await this.#sending;
  }

  async #sendAll(): Promise<void> {
    do {
      await this.#tasks.nextTurn();
      const commits = this.#takeGroup();
      if (commits.length > 0) await this.#send(commits);
    } while (this.#queue.length > 0);
    this.#sending = undefined;
  }

  /** Takes the commits of the next entry from the queue, and rejects those that can no longer be sent. */
  #takeGroup(): Waiting[] {
    const { reason } = this.#tasks;
    const now = this.#tasks.now();
    const group: Waiting[] = [];
    const requestIds = new Set<string>();
    let [taken, bytes] = [0, 0];
    for (const commit of this.#queue) {
      const { batch, requestId, deadline, result } = commit;
      // The result of a request id is known only after its entry.
      const isRepeated = requestId !== undefined && requestIds.has(requestId);
      if (group.length > 0 && (isRepeated || bytes + commitBytes(commit) > ENTRY_BYTES)) break;
      taken += 1;
      this.#queuedBytes -= WAITING_BYTES + batch.length;
      if (reason !== undefined) result.reject(clusterFailure('CLUSTER_CLOSED', reason));
      else if (now >= deadline)
        result.reject(clusterFailure('CLUSTER_UNAVAILABLE', 'earlier writes took too long; retry later'));
      else {
        group.push(commit);
        bytes += commitBytes(commit);
        if (requestId !== undefined) requestIds.add(requestId);
      }
    }
    this.#queue = this.#queue.slice(taken);
    return group;
  }

  async #send(commits: readonly Waiting[]): Promise<void> {
    this.#serial += 1;
    const data = encodeEntry({ node: this.#node, epoch: this.#epoch, serial: this.#serial, commits });
    const sent: Sent = { commits, applied: Promise.withResolvers(), isApplied: false };
    this.#sent = sent;
    let mayBeInLog = false;
    for (let waiting = commits; waiting.length > 0 && !sent.isApplied;) {
      try {
        // The entry is usually delivered before its acknowledgement, which may also be lost.
        const appended = this.#follower.append(data, waiting[0]!.deadline, () => !sent.isApplied);
        await Promise.race([sent.applied.promise, appended]);
        // The log has it and the replica has skipped it, so another process has a later epoch.
        if (!sent.isApplied) this.#tasks.stop(this.#nameTaken());
        this.#tasks.throwIfStopped();
      } catch (cause) {
        mayBeInLog ||= !(cause instanceof NotAppended);
        waiting = this.#rejectExpired(
          waiting,
          mayBeInLog ? 'CLUSTER_OUTCOME_UNKNOWN' : 'CLUSTER_UNAVAILABLE',
          cause,
        );
        if (mayBeInLog) continue;
        // The entry has commits that were just reported as not written, so the others need a new one.
        this.#requeue(waiting);
        break;
      }
    }
    this.#sent = undefined;
  }

  /** Rejects the commits whose deadline is near or past, and returns the others. */
  #rejectExpired(
    commits: readonly Waiting[],
    code: 'CLUSTER_OUTCOME_UNKNOWN' | 'CLUSTER_UNAVAILABLE',
    cause: unknown,
  ): Waiting[] {
    const isStopped = this.#tasks.reason !== undefined;
    const limit = isStopped ? Infinity : this.#tasks.now() + this.#timeoutMs * EXPIRY_SHARE;
    for (const { deadline, result } of commits)
      if (deadline <= limit) result.reject(clusterFailure(code, cause));
    return commits.filter(({ deadline }) => deadline > limit);
  }

  #requeue(commits: readonly Waiting[]): void {
    this.#queue = [...commits, ...this.#queue];
    for (const { batch } of commits) this.#queuedBytes += WAITING_BYTES + batch.length;
  }

  #handleEntry({ entry, commits }: AppliedRecord): void {
    if (entry.node !== this.#node || this.#epoch === 0) return;
    if (entry.epoch > this.#epoch) return this.#tasks.stop(this.#nameTaken());
    const sent = this.#sent;
    const isSent = entry.epoch === this.#epoch && entry.serial === this.#serial;
    if (!isSent || sent === undefined || commits === undefined) return;
    sent.isApplied = true;
    sent.commits.forEach(({ result }, at) => result.resolve(commits[at]!));
    sent.applied.resolve();
  }

  #nameTaken(): Error {
    return clusterFailure(
      'CLUSTER_NAME_TAKEN',
      `a second node named ${this.#node} has started and replaced this one; give each node its own name`,
    );
  }
}
