/**
 * The outcome of a set or delete. Every valid command has one of these four; losing against a newer write is an
 * outcome, not an error.
 */

/**
 * - `applied`: the set is now the entry of its key.
 * - `removed`: the key is now absent, whether or not it was present before.
 * - `ignoredStale`: the key already has this version or a newer one; nothing changed.
 * - `conflict`: a condition of the command did not hold; nothing changed.
 */
export type ApplyOutcome = 'applied' | 'removed' | 'ignoredStale' | 'conflict';

/** Whether a command with this outcome writes a record: true for `applied` and `removed`. */
export function changesState(outcome: ApplyOutcome): boolean {
  return outcome === 'applied' || outcome === 'removed';
}
