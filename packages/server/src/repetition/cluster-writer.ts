/**
 * Writes once in a cluster. The commit carries a mark, and is refused if the mark is there. The mark names a request id, under which
 * every node keeps the result, in the same entry of the log.
 *
 * A refusal is kept too, unlike on one server: an earlier try may still be in flight from another node, and
 * must not be applied after the client has learned that nothing was written.
 */
import { randomUUID } from 'node:crypto';

import type { ClusterCommitOptions, ClusterStore } from '@htkv/cluster';
import type { Commit, CommitOptions, KvStore, SingleInput } from '@htkv/engine';
import { resultOfPlan, type CommitPlan, type PlannedCommit } from '@htkv/namespaces/internal';
import { wholeOf } from '@htkv/store/internal';

import { inProgressElsewhere } from '../base/http-failure.ts';
import { responseTo } from '../base/server-failure.ts';
import { addToCounter } from '../data/counter-write.ts';
import { RESPONSES } from '../data/system-keys.ts';
import { isFreeing, type CounterChange, type RangeDeletion, type RequestWriter } from '../data/writer.ts';
import type { KeptWrite, RequestMark } from './kept-write.ts';
import { deleteAllButLast, removedBy } from './range-deletion.ts';

export interface ClusterTarget {
  readonly cluster: ClusterStore;
  /** Reads the keys that are written: the cluster's own, or those of a namespace. */
  readonly store: KvStore;
  /** Commits to those keys. Outside of namespaces, it takes a `requestId`. */
  readonly writer: RequestWriter;
  /** Only for a namespace. */
  readonly commitPlanned?: PlannedCommit | undefined;
}

interface Attempt {
  readonly commit: Commit;
  readonly isMarked: boolean;
}

export class ClusterWriter implements RequestWriter {
  readonly #target: ClusterTarget;
  readonly #mark: RequestMark;

  constructor(target: ClusterTarget, mark: RequestMark) {
    this.#target = target;
    this.#mark = mark;
  }

  async commit(commands: readonly SingleInput[], options: CommitOptions): Promise<Commit> {
    // Conditions alone change nothing, and a caller who may only read must not take space.
    if (commands.length === 0) return this.#target.writer.commit(commands, options);
    const { commit, isMarked } = await this.#attempt(commands, options, {});
    if (!isMarked) await this.#attempt([], {}, { commit });
    return commit;
  }

  increment(change: CounterChange): Promise<number> {
    // A compare-and-swap that has lost is tried again, so it leaves no mark.
    const commit = async (
      commands: readonly SingleInput[],
      options: CommitOptions,
      sum: number,
    ): Promise<Commit> =>
      (await this.#attempt(commands, { ...options, atomic: 'allOrNothing' }, { sum })).commit;
    return addToCounter(this.#target.store, commit, change);
  }

  async clear(deletion: RangeDeletion): Promise<number> {
    const { removed, deletes } = await deleteAllButLast(this.#target.store, this.#target.writer, deletion);
    return removed + removedBy((await this.#attempt(deletes, {}, { removedBefore: removed })).commit);
  }

  /** Rejects with `SERVER_BUSY` if another try has left its mark. */
  async #attempt(
    commands: readonly SingleInput[],
    options: CommitOptions,
    more: Partial<KeptWrite>,
  ): Promise<Attempt> {
    const { cluster, writer, commitPlanned } = this.#target;
    const own = { ...options, freesRoom: isFreeing(commands, options) };
    if (commitPlanned !== undefined && commands.length > 0)
      return this.#attemptInNamespace(commitPlanned, commands, own, more);
    const mark = { system: RESPONSES, key: this.#mark.key };
    const keep = (requestId: string): Partial<KeptWrite> => ({ requestId, ...more });
    const whole = await this.#commitMarked(commands.length > 0 ? writer : cluster, commands, own, mark, keep);
    return { commit: withoutMark(whole), isMarked: whole.applied };
  }

  /** The namespace plans the commit, which then goes to the cluster's system keys: the mark is one of those too. */
  async #attemptInNamespace(
    commitPlanned: PlannedCommit,
    commands: readonly SingleInput[],
    options: CommitOptions,
    more: Partial<KeptWrite>,
  ): Promise<Attempt> {
    const responses = wholeOf(this.#target.cluster.local.system(RESPONSES));
    const mark = { key: responses.keys.add(this.#mark.key) };
    let isMarked = false;
    const via: Parameters<PlannedCommit>[2] = (plan: CommitPlan) => async (store, planned, conditional) => {
      const keep = (requestId: string): Partial<KeptWrite> => ({ planned: { ...plan, requestId }, ...more });
      const whole = await this.#commitMarked(store, planned, conditional, mark, keep);
      isMarked = whole.applied;
      return whole;
    };
    try {
      return { commit: await commitPlanned(commands, options, via), isMarked };
    } catch (error) {
      // What another try has written may be the reason why the namespace is full.
      if (responseTo(error).status === 507) await this.#requireNoMark();
      throw error;
    }
  }

  /** The last item of the result is that of the mark. */
  async #commitMarked(
    target: Pick<RequestWriter, 'commit'>,
    commands: readonly SingleInput[],
    options: CommitOptions,
    mark: Pick<SingleInput, 'key' | 'system'>,
    keep: (requestId: string) => Partial<KeptWrite>,
  ): Promise<Commit> {
    const { kept, expiresAt } = this.#mark;
    const requestId = randomUUID();
    const value = JSON.stringify({ request: kept.request, ...keep(requestId) });
    const conditions = [...(options.conditions ?? []), mark];
    const marked: ClusterCommitOptions = { ...options, conditions, requestId };
    const whole = await target.commit([...commands, { type: 'set', ...mark, value, expiresAt }], marked);
    if (!whole.applied) await this.#requireNoMark();
    return whole;
  }

  async #requireNoMark(): Promise<void> {
    if (await this.#target.cluster.local.system(RESPONSES).has(this.#mark.key)) throw inProgressElsewhere();
  }
}

/** Completes a mark with the result that the cluster keeps. */
export function withResultOf(cluster: ClusterStore, kept: KeptWrite): KeptWrite {
  const { planned, removedBefore, sum, requestId = planned?.requestId } = kept;
  if (kept.commit !== undefined || requestId === undefined) return kept;
  const whole = cluster.resultOf(requestId);
  if (whole === undefined) return kept;
  const commit = planned === undefined ? withoutMark(whole) : resultOfPlan(planned, whole);
  return { ...kept, commit, sum: removedBefore === undefined ? sum : removedBefore + removedBy(commit) };
}

function withoutMark({ applied, outcomes, existed, versions, sequence }: Commit): Commit {
  const own = outcomes.slice(0, -1);
  return {
    applied: applied && own.some((outcome) => outcome === 'applied' || outcome === 'removed'),
    outcomes: own,
    existed: existed.slice(0, -1),
    versions: versions.slice(0, -1),
    sequence,
  };
}
