/** Work in steps of about a millisecond, so that the caller can let other work run in between. */
export type Steps<Result> = Generator<undefined, Result, undefined>;

/** Entries of an index processed per step; each may cause a cache miss. */
export const ENTRIES_PER_STEP: number = 32 * 1024;

/** Calls `visit` with consecutive ranges that cover `count` items, up to `perStep` of them per step. */
export function* inParts(
  count: number,
  perStep: number,
  visit: (from: number, to: number) => void,
): Steps<void> {
  for (let from = 0; from < count; from += perStep) {
    if (from > 0) yield;
    visit(from, Math.min(count, from + perStep));
  }
}

/** Runs all steps at once. */
export function finished<Result>(steps: Generator<unknown, Result, undefined>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
