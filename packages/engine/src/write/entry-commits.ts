/**
 * The commits of one entry of a replicated log, stamped and decided at the time of the log. Every result follows from the
 * entry and from the keys that are present, so it does not depend on which tombstones a replica has compacted.
 */
import {
  ArgumentTypeError,
  batchConditionsHold,
  changesState,
  checkTimestamp,
  decide,
  isPresent,
  type ApplyOutcome,
  type BatchCommand,
  type EntryHead,
  type SingleCommand,
  type StampedSingle,
} from '@htkv/state';
import { checkKnownOptions, commandFrom, type BatchInput, type Commit, type SingleInput } from '@htkv/store';
import { checkFunction } from '@htkv/store/internal';

import type { EntryBase, LogEntry } from './log-entry.ts';
import { isMove, PlannedState } from './planned-state.ts';

export interface ApplyCommitsOptions {
  /** The time of the entry in the log, which never goes back. A command's own timestamp is only stored. */
  readonly now: number;
  /** Makes more writes from the results, such as a record of how far the log was applied. */
  readonly extraWrites?: ((commits: readonly Commit<number>[]) => readonly SingleInput[]) | undefined;
}

/** Throws a `TypeError` or `RangeError`. */
export function entryOfCommits(
  inputs: readonly BatchInput[],
  options: ApplyCommitsOptions,
): LogEntry<Commit<number>[]> {
  if (!Array.isArray(inputs)) throw new ArgumentTypeError('expected batches to be an array');
  checkKnownOptions(options, ['now', 'extraWrites'], 'options');
  const { now, extraWrites } = options;
  checkTimestamp(now, 'now');
  if (extraWrites !== undefined) checkFunction(extraWrites, 'extraWrites');
  const batches = inputs.map(batchFrom);
  return {
    commands: batches,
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
    throw new ArgumentTypeError('expected a commit of a log entry to be a batch without a timestamp');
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
      const head = own.head(command.key, command.system);
      const version = isMove(command) ? command.ifVersion! : (command.version ?? highest + 1);
      const stamped: StampedSingle = { ...command, version, timestamp: now };
      const outcome = holds ? decide(stamped, head, this.#base.graceMs) : 'conflict';
      const isWritten = changesState(outcome) && !deletesNothing(command, head, now);
      if (isWritten) {
        own.commit([
          command.timestamp === undefined ? stamped : { ...stamped, timestamp: command.timestamp },
        ]);
        highest = Math.max(highest, version);
      }
      outcomes.push(outcome);
      existed.push(isPresent(head, now));
      versions.push(isWritten ? version : undefined);
    }
    const isRefused = !holds || (batch.atomic === 'allOrNothing' && !outcomes.every(changesState));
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
function deletesNothing(command: SingleCommand, head: EntryHead | undefined, now: number): boolean {
  return command.type === 'delete' && command.version === undefined && !isPresent(head, now);
}
