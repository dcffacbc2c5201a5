/** What `commit` reports about the writes that it has made. */
import type { ApplyOutcome } from '@htkv/state';

/**
 * A position in a store's commit order. An engine uses increasing numbers. A store composed of several others
 * uses an opaque string, which is valid only for the store that returned it.
 */
export type Position = number | string;

/** The result of a commit. The arrays have one item per command, in order. */
export interface Commit<At extends Position = Position> {
  /**
   * Whether the commit took effect. False if a condition failed, if any command of an all-or-nothing batch
   * was rejected, or if every command was rejected.
   */
  readonly applied: boolean;
  /**
   * The outcome of each command. In a rejected all-or-nothing batch, the commands that did not cause the
   * rejection report the outcome they would have had.
   */
  readonly outcomes: readonly ApplyOutcome[];
  /** Whether each key existed just before its command, taking earlier commands of the commit into account. */
  readonly existed: readonly boolean[];
  /**
   * The version that each command wrote, for use as `ifVersion` in a later write. `undefined` if the command
   * was rejected, or deleted a key that never existed.
   */
  readonly versions: readonly (number | undefined)[];
  /** The position after this commit. Pass it to a watch as `since` to start with the next change. */
  readonly sequence: At;
}

/** The result of `count` commands from `start` on. */
export function sliceOf<At extends Position>(commit: Commit<At>, start: number, count: number): Commit<At> {
  const { outcomes, existed, versions } = commit;
  const end = start + count;
  return {
    ...commit,
    outcomes: outcomes.slice(start, end),
    existed: existed.slice(start, end),
    versions: versions.slice(start, end),
  };
}
