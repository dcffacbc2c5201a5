/** An entry of a replicated log, as a store applies it. */
import {
  ArgumentTypeError,
  isStamped,
  StateMachine,
  type ApplyOutcome,
  type BatchCommand,
  type Command,
  type Mutation,
  type StampedCommand,
  type StatePort,
} from '@htkv/state';
import { commandFrom, type CommandInput } from '@htkv/store';
import { checkFunction } from '@htkv/store/internal';

import { PlannedState } from './planned-state.ts';

/** The outcome of each command; of a batch, those of its items. */
export type EntryOutcomes = readonly (ApplyOutcome | readonly ApplyOutcome[])[];

/** Makes more writes from the outcomes, such as a note of how far the log was applied. */
export type ExtraWrites = (outcomes: EntryOutcomes) => readonly CommandInput[];

export interface AppliedEntry {
  readonly outcomes: EntryOutcomes;
  /** The place behind the entry in the engine's own commit order. */
  readonly sequence: number;
}

/** The state to which an entry is applied. */
export interface EntryBase {
  readonly heads: Pick<StatePort, 'head' | 'headsIn'>;
  /** How long a deletion affects the outcome of commands. */
  readonly graceMs: number;
  readonly lastSequence: number;
  readonly highestVersion: number;
}

/** An entry whose arguments are checked. */
export interface LogEntry<Result> {
  readonly commands: readonly Command[];
  /** The batches whose timestamps age the tombstones. */
  readonly timed: readonly BatchCommand[];
  /** Decides the entry under the writer lock. Nothing is written. */
  plan(base: EntryBase): { readonly mutations: readonly Mutation[]; readonly result: Result };
}

/** An entry of stamped commands, each decided by itself and after those before it. Throws a `TypeError` or `RangeError`. */
export function entryOfCommands(
  inputs: readonly CommandInput[],
  extraWrites: ExtraWrites | undefined,
): LogEntry<EntryOutcomes> {
  const commands = entryCommands(inputs);
  return {
    commands,
    timed: commands.map((each) => (each.type === 'batch' ? each : { type: 'batch', commands: [each] })),
    plan({ heads, graceMs }) {
      const state = new PlannedState(heads);
      const machine = new StateMachine(state, { graceMs });
      const outcomes = commands.map((command) => machine.apply(command));
      if (extraWrites !== undefined) {
        checkFunction(extraWrites, 'extraWrites');
        for (const command of entryCommands(extraWrites(outcomes))) machine.apply(command);
      }
      return { mutations: state.mutations, result: outcomes };
    },
  };
}

/** The commands of an entry, checked. Throws a `TypeError` or `RangeError`. */
function entryCommands(commands: readonly CommandInput[]): StampedCommand[] {
  if (!Array.isArray(commands)) throw new ArgumentTypeError('expected commands to be an array');
  return commands.map((input: CommandInput) => {
    const command = commandFrom(input);
    if (isStamped(command)) return command;
    // Replicas that filled them in would differ.
    throw new ArgumentTypeError('expected a command of a log entry to have a version and a timestamp');
  });
}
