/**
 * Writes once in a cluster. The commit carries a mark, and is refused if the mark is there. The mark names a request id, under which
 * every node keeps the result, in the same entry of the log.
 *
 * A refusal is kept too, unlike on one server: an earlier try may still be in flight from another node, and
 * must not be applied after the client has learned that nothing was written.
 */
import { randomUUID } from 'node:crypto';

import type { ClusterStore } from '@htkv/cluster';
import type { Commit, CommitOptions, SingleInput } from '@htkv/engine';

import { inProgressElsewhere } from '../base/http-failure.ts';
import { addToCounter } from '../data/counter-write.ts';
import { ANSWERS } from '../data/own-records.ts';
import type { CounterChange, RangeDeletion, Writer } from '../data/writer.ts';
import type { KeptWrite, Mark } from './kept-write.ts';
import { deleteAllButLast, removedBy } from './range-deletion.ts';

export class ClusterWriter implements Writer {
  readonly #cluster: ClusterStore;
  readonly #writer: Writer;
  readonly #mark: Mark;

  /** `writer` makes the commits that need no mark. */
  constructor(cluster: ClusterStore, writer: Writer, mark: Mark) {
    this.#cluster = cluster;
    this.#writer = writer;
    this.#mark = mark;
  }

  async commit(commands: readonly SingleInput[], options: CommitOptions): Promise<Commit> {
    // Conditions alone change nothing, and a caller who may only read must not take space.
    if (commands.length === 0) return this.#writer.commit(commands, options);
    const whole = await this.#commitMarked(commands, options, {});
    const commit = withoutMark(whole);
    if (!whole.applied) await this.#commitMarked([], {}, { commit });
    return commit;
  }

  increment(change: CounterChange): Promise<number> {
    // A compare-and-swap that has lost is tried again, so it leaves no mark.
    const commit = async (
      commands: readonly SingleInput[],
      options: CommitOptions,
      sum: number,
    ): Promise<Commit> =>
      withoutMark(await this.#commitMarked(commands, { ...options, atomic: 'allOrNothing' }, { sum }));
    return addToCounter(this.#cluster.local, commit, change);
  }

  async clear(deletion: RangeDeletion): Promise<number> {
    const { removed, deletes } = await deleteAllButLast(this.#cluster.local, this.#writer, deletion);
    return removed + removedBy(await this.#commitMarked(deletes, {}, { removedBefore: removed }));
  }

  /** The last item of the result is that of the mark. */
  async #commitMarked(
    commands: readonly SingleInput[],
    options: CommitOptions,
    more: Partial<KeptWrite>,
  ): Promise<Commit> {
    const { key, kept, expiresAt } = this.#mark;
    const requestId = randomUUID();
    const value = JSON.stringify({ request: kept.request, requestId, ...more });
    const whole = await this.#cluster.commit(
      [...commands, { type: 'set', system: ANSWERS, key, value, expiresAt }],
      {
        ...options,
        conditions: [...(options.conditions ?? []), { key, system: ANSWERS }],
        requestId,
      },
    );
    if (!whole.applied && (await this.#cluster.local.system(ANSWERS).has(key))) throw inProgressElsewhere();
    return whole;
  }
}

/** Completes a mark with the result that the cluster keeps. */
export function withResultOf(cluster: ClusterStore, kept: KeptWrite): KeptWrite {
  if (kept.commit !== undefined || kept.requestId === undefined) return kept;
  const whole = cluster.resultOf(kept.requestId);
  if (whole === undefined) return kept;
  const { removedBefore, sum } = kept;
  return {
    ...kept,
    commit: withoutMark(whole),
    sum: removedBefore === undefined ? sum : removedBefore + removedBy(whole),
  };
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
