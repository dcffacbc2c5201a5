/**
 * Calculations that read and write several stores, written once for stores that answer at once and for those that answer
 * later. A calculation is a generator: it yields what a store has returned, and goes on with the result.
 *
 * ```ts
 * const entry = yield* wait(store.getEntry(key));
 * ```
 */
import type { Awaitable } from '@htkv/engine';
import { InvariantError } from '@htkv/state';

export type Steps<Result> = Generator<Awaitable<unknown>, Result, unknown>;

export function* wait<Result>(answer: Awaitable<Result>): Steps<Result> {
  return (yield answer) as Result;
}

/** Runs steps whose stores answer at once, without leaving the thread to anything else. */
export function runAtOnce<Result>(steps: Steps<Result>): Result {
  for (let step = steps.next(); ;) {
    if (step.done === true) return step.value;
    if (step.value instanceof Promise) throw new InvariantError('expected a store that answers at once');
    step = steps.next(step.value);
  }
}

/** Runs steps of any stores. */
export async function run<Result>(steps: Steps<Result>): Promise<Result> {
  for (let step = steps.next(); ;) {
    if (step.done === true) return step.value;
    let answer: unknown;
    try {
      answer = await step.value;
    } catch (error) {
      step = steps.throw(error);
      continue;
    }
    step = steps.next(answer);
  }
}
