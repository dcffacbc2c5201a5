/** What `commit` reports about the writes that it has made. */
import type { ApplyOutcome } from '@htkv/state';

/**
 * A position in the commit order of a store. An engine has numbers that grow. A store that is made of several has a text
 * that stands for the positions in all of them; only the store that returned it can read it.
 */
export type Position = number | string;

/** The result of a commit. The arrays have one item per command, in order. */
export interface Commit<At extends Position = Position> {
  /**
   * Whether the commands took effect. False if nothing was written because a condition did not hold, because one
   * command of an all-or-nothing batch was refused, or because all commands were.
   */
  readonly applied: boolean;
  /**
   * The outcome of each command. In a refused all-or-nothing batch, the commands that were not at fault have
   * the outcome that they would have had.
   */
  readonly outcomes: readonly ApplyOutcome[];
  /** Whether the key was present when its command was decided, which is after the commands before it. */
  readonly existed: readonly boolean[];
  /**
   * The version that was written, for `ifVersion` of the next write. Undefined if nothing was: the command was refused,
   * or deletes a key that was never there.
   */
  readonly versions: readonly (number | undefined)[];
  /** The position after the writes: a watch with this as `since` begins with the next change. */
  readonly sequence: At;
}
