/** How the result of a write to a namespace follows from the store's commit, which lacks its refused commands and has the totals. */
import type { Commit } from '@htkv/engine';
import { changesState } from '@htkv/state/internal';
import { sliceOf } from '@htkv/store/internal';

/** A server keeps this as JSON. */
export interface CommitPlan {
  /** The number of the write's commands. */
  readonly count: number;
  /** Their outcomes in a dry run; undefined if all were certain to take effect. */
  readonly trial?: Commit | undefined;
}

export function resultOfPlan({ count, trial }: CommitPlan, commit: Commit): Commit {
  if (trial === undefined) return sliceOf(commit, 0, count);
  const merge = <Item>(made: readonly Item[], tried: readonly Item[]): Item[] => {
    let next = 0;
    return trial.outcomes.map((outcome, index) => (changesState(outcome) ? made[next++]! : tried[index]!));
  };
  return {
    ...commit,
    outcomes: merge(commit.outcomes, trial.outcomes),
    existed: merge(commit.existed, trial.existed),
    versions: merge(commit.versions, []),
  };
}
