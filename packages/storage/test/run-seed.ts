/**
 * The seed of this run of the tests, from which the large simulations choose what they try: the commit, so that every
 * change tries something else, and the same commit always the same. `vitest.config.ts` sets it.
 */
import { SeededRandom } from '@htkv/storage/testing';

/** `HTKV_SEED=...` in front of the test command repeats the run that had it. */
export const RUN_SEED: string = process.env['HTKV_SEED'] ?? 'none';

/** Runs a trial that follows from `seed`. What it throws says how to repeat it. */
export function tryWithSeed<Result>(seed: string, trial: () => Result): Result {
  try {
    return trial();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    throw new Error(`seed '${seed}', repeated with HTKV_SEED='${RUN_SEED}': ${message}`, { cause: error });
  }
}

/**
 * For files named `*.sweep.test.ts`, which have very many cases: takes one of each `every` in a row, others for each commit,
 * so that no commit tries fewer than another. The long run takes all.
 */
export function chooseSome(name: string, every: number): () => boolean {
  const takesAll = process.env['MODE'] === 'long';
  const random = new SeededRandom(`${name} ${RUN_SEED}`);
  let asked = 0;
  let chosen = 0;
  return () => {
    const place = asked % every;
    asked += 1;
    if (place === 0) chosen = random.below(every);
    return takesAll || place === chosen;
  };
}
