/** What a rejected item does to the rest of its batch. */
import { changesState, type ApplyOutcome } from './apply-outcome.ts';
import type { Atomicity, BatchCommand, SingleCommand } from './command.ts';

/** Whether an item with this outcome keeps the whole batch from being applied. */
export function cancelsBatch(outcome: ApplyOutcome, atomic: Atomicity | undefined): boolean {
  return atomic === undefined ? outcome === 'conflict' : atomic === 'allOrNothing' && !changesState(outcome);
}

export function isCancelled(outcomes: readonly ApplyOutcome[], atomic: Atomicity | undefined): boolean {
  return outcomes.some((outcome) => cancelsBatch(outcome, atomic));
}

/** The mode that gives the batch the same result. Undefined if it needs the default, because it has both conditions and versions. */
export function atomicityOf({ atomic, commands }: BatchCommand): Atomicity | undefined {
  if (atomic !== undefined) return atomic;
  if (commands.length < 2 || !commands.some(hasCondition)) return 'perItem';
  return commands.some(({ version }) => version !== undefined) ? undefined : 'allOrNothing';
}

export function hasCondition(command: SingleCommand): boolean {
  if (command.ifVersion !== undefined || command.ifPresent === true) return true;
  return command.type === 'set' && command.ifAbsent === true;
}
