/**
 * The deterministic state machine: the same commands in the same order give the same outcomes and the same
 * records, on any machine, at any time. It has no clock, no randomness and no storage; it reaches records
 * through a {@link StatePort}.
 *
 * A batch is planned completely before anything is written. Its items see the records that earlier items will write,
 * and all of it reaches the port in one `commit`.
 */

import { keyText } from '../bytes/key-text.ts';
import type { ApplyOutcome } from '../command/apply-outcome.ts';
import { cancelsBatch } from '../command/atomicity.ts';
import { changesState } from '../command/apply-outcome.ts';
import { batchConditionsHold } from '../command/batch-condition.ts';
import type { StampedBatch, StampedCommand, StampedSingle } from '../command/command.ts';
import type { EntryHead } from '../command/entry.ts';
import type { Mutation, StatePort } from '../command/state-port.ts';
import { decide } from './decide.ts';

/** The result of evaluating a set or delete. */
export interface Evaluation {
  readonly outcome: ApplyOutcome;
  /** Empty, or the one record that would be written. Bytes are the command's own. */
  readonly mutations: readonly Mutation[];
}

/** The result of evaluating a batch. */
export interface BatchEvaluation {
  /** One per item, in order. */
  readonly outcomes: readonly ApplyOutcome[];
  /** What would be written, in order; empty if the batch would have no effect. Bytes are the commands' own. */
  readonly mutations: readonly Mutation[];
}

export interface StateMachineOptions {
  /**
   * How long a deleted or expired key continues to reject older versions as stale, in milliseconds measured
   * by command timestamps. It must be the same on every replica. Default: unlimited.
   */
  readonly graceMs?: number | undefined;
}

const NO_MUTATIONS: readonly Mutation[] = [];

export class StateMachine {
  readonly #port: StatePort;
  readonly #graceMs: number;

  /**
   * A machine over the records of `port`. It has no state of its own, so the port's records may change between
   * commands.
   */
  constructor(port: StatePort, { graceMs = Number.POSITIVE_INFINITY }: StateMachineOptions = {}) {
    this.#port = port;
    this.#graceMs = graceMs;
  }

  /**
   * Decides without changing anything. In an all-or-nothing batch that fails, items that would have passed report
   * the outcome they would have had, and there are no mutations.
   */
  evaluate(command: StampedSingle): Evaluation;
  evaluate(command: StampedBatch): BatchEvaluation;
  evaluate(command: StampedCommand): Evaluation | BatchEvaluation;
  evaluate(command: StampedCommand): Evaluation | BatchEvaluation {
    if (command.type === 'batch') return plan(this.#port, command, this.#graceMs);
    const header = this.#port.head(command.key, command.system);
    const outcome = decide(command, header, this.#graceMs);
    return { outcome, mutations: changesState(outcome) ? [mutationOf(command, header)] : NO_MUTATIONS };
  }

  /**
   * Decides and applies: at most one `commit` on the port, none if nothing changes. The outcomes are those of
   * {@link evaluate}. Errors of the port are passed on, and then nothing has changed.
   */
  apply(command: StampedSingle): ApplyOutcome;
  apply(command: StampedBatch): readonly ApplyOutcome[];
  apply(command: StampedCommand): ApplyOutcome | readonly ApplyOutcome[];
  apply(command: StampedCommand): ApplyOutcome | readonly ApplyOutcome[] {
    const decided = this.evaluate(command);
    if (decided.mutations.length > 0) this.#port.commit(decided.mutations);
    return 'outcomes' in decided ? decided.outcomes : decided.outcome;
  }
}

function plan(port: StatePort, batch: StampedBatch, graceMs: number): BatchEvaluation {
  const outcomes: ApplyOutcome[] = [];
  const mutations: Mutation[] = [];
  const planned = new Map<string, Mutation>();
  let refused = false;
  if (!batchConditionsHold(batch, port)) {
    return { outcomes: batch.commands.map(() => 'conflict' as const), mutations: NO_MUTATIONS };
  }
  for (const item of batch.commands) {
    const text = keyText(item.key, item.system);
    const earlier = planned.get(text);
    const header = earlier === undefined ? port.head(item.key, item.system) : headerAfter(earlier);
    const outcome = decide(item, header, graceMs);
    outcomes.push(outcome);
    if (changesState(outcome)) {
      const mutation = mutationOf(item, header);
      mutations.push(mutation);
      planned.set(text, mutation);
    } else {
      refused ||= cancelsBatch(outcome, batch.atomic);
    }
  }
  return { outcomes, mutations: refused ? NO_MUTATIONS : mutations };
}

/** The mutation for a command on a key with this header. A move keeps everything but the value. */
function mutationOf(command: StampedSingle, header: EntryHead | undefined): Mutation {
  if (command.type === 'delete' || command.move === undefined || header === undefined) return command;
  const { type, key, value, move } = command;
  const { version, timestamp, expiresAt } = header;
  return { type, key, value, version, timestamp, expiresAt, move };
}

/** The record header of a key after `item` has been applied. */
function headerAfter(item: Mutation): EntryHead {
  const { version, timestamp } = item;
  if (item.type === 'delete') return { version, timestamp, expiresAt: undefined, deleted: true };
  return { version, timestamp, expiresAt: item.expiresAt, deleted: false };
}
