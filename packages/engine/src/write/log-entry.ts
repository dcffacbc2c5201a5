/** The entries of a replicated log: each is decided as a whole, and then applied as one atomic unit. */
import {
  compareBytes,
  type ApplyOutcome,
  type BatchCommand,
  type Command,
  type EntryHead,
  type KeyBounds,
  type Mutation,
  type SingleCommand,
  type StampedCommand,
  type StampedSingle,
  type StatePort,
} from '@htkv/state';
import {
  isCancelled,
  ArgumentTypeError,
  batchConditionsHold,
  changesState,
  checkTimestamp,
  decide,
  isPresent,
  isStamped,
  keyText,
  StateMachine,
} from '@htkv/state/internal';
import {
  checkKnownOptions,
  type BatchInput,
  type CommandInput,
  type Commit,
  type SingleInput,
} from '@htkv/store';
import { checkFunction, checkRange, commandFrom, isInside, withoutHoles } from '@htkv/store/internal';

/** The outcome of each command. A batch has an array with one outcome per item. */
export type EntryOutcomes = readonly (ApplyOutcome | readonly ApplyOutcome[])[];

/** Derives additional writes from the outcomes, for example to record the applied log position. */
export type ExtraWrites = (outcomes: EntryOutcomes) => readonly CommandInput[];

export interface AppliedEntry {
  readonly outcomes: EntryOutcomes;
  /** The sequence after the entry in the engine's own commit order. */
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
  /** Whether it is accepted on a full device too. */
  readonly freesRoom?: boolean;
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
  if (!Array.isArray(commands)) throw new ArgumentTypeError('commands must be an array');
  return withoutHoles(commands, 'commands').map((input: CommandInput) => {
    const command = commandFrom(input);
    if (isStamped(command)) return command;
    // Replicas that filled them in would differ.
    throw new ArgumentTypeError('each command in a log entry must have a version and a timestamp');
  });
}

export interface ApplyCommitsOptions {
  /**
   * The time of the log entry, which must never decrease. A command's own timestamp is stored but not
   * otherwise used.
   */
  readonly now: number;
  /** Derives additional writes from the results, for example to record the applied log position. */
  readonly extraWrites?: ((commits: readonly Commit<number>[]) => readonly SingleInput[]) | undefined;
  /** Allows the entry to use the reserved space on a full device, as in `commit`. Default: `false`. */
  readonly freesRoom?: boolean | undefined;
}

/**
 * The commits of one entry of a replicated log, stamped and decided at the time of the log. Every result follows from the
 * entry and from the keys that are present, so it does not depend on which tombstones a replica has compacted.
 * Throws a `TypeError` or `RangeError`.
 */
export function entryOfCommits(
  inputs: readonly BatchInput[],
  options: ApplyCommitsOptions,
): LogEntry<Commit<number>[]> {
  if (!Array.isArray(inputs)) throw new ArgumentTypeError('batches must be an array');
  checkKnownOptions(options, ['now', 'extraWrites', 'freesRoom'], 'options');
  const { now, extraWrites, freesRoom = false } = options;
  if (typeof freesRoom !== 'boolean') throw new ArgumentTypeError('freesRoom must be a boolean');
  checkTimestamp(now, 'now');
  if (extraWrites !== undefined) checkFunction(extraWrites, 'extraWrites');
  const batches = withoutHoles(inputs, 'batches').map(batchFrom);
  return {
    commands: batches,
    freesRoom,
    // Only `now` ages tombstones: a timestamp in the future must not make compaction forget them.
    timed: [{ type: 'batch', commands: [{ type: 'delete', key: new Uint8Array(), timestamp: now }] }],
    plan(base) {
      const plan = new CommitPlan(base, now);
      const result = batches.map((batch) => plan.add(batch));
      if (extraWrites !== undefined) plan.add(batchFrom({ type: 'batch', commands: extraWrites(result) }));
      return { mutations: plan.state.mutations, result };
    },
  };
}

function batchFrom(input: BatchInput): BatchCommand {
  const batch = commandFrom(input);
  if (batch.type !== 'batch' || batch.timestamp !== undefined) {
    throw new ArgumentTypeError('each commit in a log entry must be a batch without a timestamp');
  }
  return batch;
}

/** Decides one batch after the other. Nothing is written. */
class CommitPlan {
  readonly state: PlannedState;
  readonly #base: EntryBase;
  readonly #now: number;
  #highestVersion: number;

  constructor(base: EntryBase, now: number) {
    this.state = new PlannedState(base.heads);
    this.#base = base;
    this.#now = now;
    this.#highestVersion = base.highestVersion;
  }

  add(batch: BatchCommand): Commit<number> {
    const now = this.#now;
    const holds = batchConditionsHold({ ...batch, timestamp: now }, this.state);
    const own = new PlannedState(this.state);
    const outcomes: ApplyOutcome[] = [];
    const existed: boolean[] = [];
    const versions: (number | undefined)[] = [];
    let highest = this.#highestVersion;
    for (const command of batch.commands) {
      const header = own.head(command.key, command.system);
      const version = isMove(command) ? command.ifVersion! : (command.version ?? highest + 1);
      const stamped: StampedSingle = { ...command, version, timestamp: now };
      const outcome = holds ? decide(stamped, header, this.#base.graceMs) : 'conflict';
      const isWritten = changesState(outcome) && !deletesNothing(command, header, now);
      if (isWritten) {
        own.commit([
          command.timestamp === undefined ? stamped : { ...stamped, timestamp: command.timestamp },
        ]);
        highest = Math.max(highest, version);
      }
      outcomes.push(outcome);
      existed.push(isPresent(header, now));
      versions.push(isWritten ? version : undefined);
    }
    const isRefused = !holds || isCancelled(outcomes, batch.atomic);
    if (isRefused) versions.fill(undefined);
    else {
      this.state.commit(own.mutations);
      this.#highestVersion = highest;
    }
    const applied = !isRefused && (outcomes.length === 0 || outcomes.some(changesState));
    const sequence = this.#base.lastSequence + this.state.sequences;
    return { applied, outcomes, existed, versions, sequence };
  }
}

/** A delete with a version of its own needs its tombstone, to win over an older set that comes later. */
function deletesNothing(command: SingleCommand, header: EntryHead | undefined, now: number): boolean {
  return command.type === 'delete' && command.version === undefined && !isPresent(header, now);
}

type KeyHead = readonly [key: Uint8Array, header: EntryHead];

/** A move replaces a value by its tier pointer, or the reverse. It changes no header, and takes no sequence. */
export function isMove(write: Mutation | SingleCommand): boolean {
  return write.type === 'set' && write.move !== undefined;
}

/**
 * The records of a store with writes over them that are decided, and not made yet: so the commands of one log entry see each
 * other, and still become one atomic unit.
 */
class PlannedState implements StatePort {
  readonly #below: Pick<StatePort, 'head' | 'headsIn'>;
  readonly #planned = new Map<string, readonly [...KeyHead, system: true | undefined]>();
  /** The planned writes, in the order in which they were decided. */
  readonly mutations: Mutation[] = [];
  /** How many of the planned writes take a sequence. */
  sequences = 0;

  constructor(below: Pick<StatePort, 'head' | 'headsIn'>) {
    this.#below = below;
  }

  head(key: Uint8Array, system?: true): EntryHead | undefined {
    return this.#planned.get(keyText(key, system))?.[1] ?? this.#below.head(key, system);
  }

  *headsIn(range: KeyBounds): Generator<KeyHead, void, undefined> {
    const { gt, gte, lt, lte, system } = range;
    const { keys } = checkRange({ gt, gte, lt, lte });
    const planned = [...this.#planned.values()]
      .filter(([key, , itsSpace]) => itsSpace === system && isInside(key, keys))
      .map(([key, header]): KeyHead => [key, header])
      .sort(([left], [right]) => compareBytes(left, right));
    let next = 0;
    for (const found of this.#below.headsIn(range)) {
      for (; next < planned.length && compareBytes(planned[next]![0], found[0]) < 0; next += 1) {
        yield planned[next]!;
      }
      if (!this.#planned.has(keyText(found[0], system))) yield found;
    }
    yield* planned.slice(next);
  }

  commit(mutations: readonly Mutation[]): void {
    for (const mutation of mutations) {
      this.mutations.push(mutation);
      if (isMove(mutation)) continue;
      this.sequences += 1;
      const { key, version, timestamp, system } = mutation;
      const deleted = mutation.type === 'delete';
      const expiresAt = deleted ? undefined : mutation.expiresAt;
      const header = { version, timestamp, expiresAt, deleted };
      this.#planned.set(keyText(key, system), [key, header, system]);
    }
  }
}
