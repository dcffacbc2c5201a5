/**
 * Runs atomic steps: reads, decides, submits, and retries if the entry was changed in between. Under the writer
 * lock only the expiry of the entry can intervene; behind a replicated log, other writers can too.
 */
import { changesState, type ApplyOutcome, type Entry, type SingleCommand } from '@htkv/state';

import { tooManyConflicts } from '../base/failure.ts';
import type { AtomicStep, Attempt } from './atomic-step.ts';

/** Far more conflicts than other writers can cause, as each conflict means that one of them has succeeded. */
const ATTEMPTS_MAX = 1_000;

/** The engine or replicated store that a step runs on; `Outcome` is what `submit` returns. */
export interface AtomicSurroundings<Outcome> {
  getEntry(key: Uint8Array): Entry | undefined;
  submit(command: SingleCommand): Outcome;
  /** Runs `step`, which reads and submits, under the writer lock if there is one. */
  withLock<Result>(step: () => Result): Result;
}

/** Throws `ENGINE_CONFLICT` after too many attempts, and what reading, the step and submitting throw. */
export async function runStep<Result>(
  surroundings: AtomicSurroundings<Promise<ApplyOutcome>>,
  key: Uint8Array,
  step: AtomicStep<Result>,
): Promise<Result> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
    const { result, outcome } = attemptIn(surroundings, key, step);
    // Awaited after the writer lock was released: the outcome is already decided, only its commit group is
    // pending.
    if (outcome === undefined || changesState(await outcome)) return result;
  }
  throw tooManyConflicts(ATTEMPTS_MAX);
}

/** As {@link runStep}, with a synchronous `submit`. */
export function runStepSync<Result>(
  surroundings: AtomicSurroundings<ApplyOutcome>,
  key: Uint8Array,
  step: AtomicStep<Result>,
): Result {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
    const { result, outcome } = attemptIn(surroundings, key, step);
    if (outcome === undefined || changesState(outcome)) return result;
  }
  throw tooManyConflicts(ATTEMPTS_MAX);
}

function attemptIn<Result, Outcome>(
  surroundings: AtomicSurroundings<Outcome>,
  key: Uint8Array,
  step: AtomicStep<Result>,
): { readonly result: Result; readonly outcome: Outcome | undefined } {
  return surroundings.withLock(() => {
    const { command, result }: Attempt<Result> = step(key, surroundings.getEntry(key));
    return { result, outcome: command === undefined ? undefined : surroundings.submit(command) };
  });
}
