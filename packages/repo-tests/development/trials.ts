/**
 * How much a simulation or a sweep tries, and which of its cases. The seed is the commit, so that every change tries
 * something else, and the same commit always the same. The amount is a count in the default run and in CI, and a time in the
 * long run. `vitest.config.ts` and `packages/repo-tests/runner/run-long.ts` set the variables.
 */
import { createHash } from 'node:crypto';

import { noteCoverage, timeOfTest } from './long-run.ts';

/** `HTKV_SEED=...` in front of the test command repeats the run that had it. */
export const RUN_SEED: string = process.env['HTKV_SEED'] ?? 'none';

/** The share of its full count that each simulation tries. `.ci/run` and the long run set `HTKV_SCALE=1`; see also `HTKV_SAMPLE` in `vitest.config.ts`. */
export const SCALE: number = Number(process.env['HTKV_SCALE'] ?? 0.1);
if (!(SCALE > 0)) throw new RangeError(`expected HTKV_SCALE above 0, got ${process.env['HTKV_SCALE']}`);

/**
 * For `test.runIf`: whether this run takes the tests that are too expensive for every run and cannot be made
 * smaller.
 */
export const IS_FULL_SCALE: boolean = SCALE >= 1;

/** The count of this run, where a run at full scale tries `full`. */
export function scaled(full: number, least = 1): number {
  return Math.max(least, Math.round(full * SCALE));
}

/** Runs a trial that follows from `seed`. What it throws says how to repeat it. */
export function tryWithSeed<Result>(seed: string, trial: () => Result): Result {
  try {
    return trial();
  } catch (error) {
    throw withSeed(seed, error);
  }
}

/**
 * Runs `trial` with `scaled(full)` seeds, and in the long run with new ones until the time is up. Returns how many.
 * A few seeds may all miss a situation that the test requires, so it goes on up to `full` seeds until `isCovered`.
 */
export async function forSeeds(
  name: string,
  full: number,
  trial: (seed: string, index: number) => unknown,
  isCovered: () => boolean = () => true,
): Promise<number> {
  const time = timeOfTest();
  let tried = 0;
  const hasRoom = (): boolean => (time === undefined ? tried < scaled(full) : time.hasRoomFor(1, tried));
  do {
    const seed = `${name} ${RUN_SEED} ${tried}`;
    try {
      await trial(seed, tried);
    } catch (error) {
      throw withSeed(seed, error);
    }
    tried += 1;
  } while (hasRoom() || (tried < full && !isCovered()));
  noteCoverage('seeds', tried);
  return tried;
}

/** A seed for fast-check and other generators that take a number. */
export function numberOf(seed: string): number {
  return createHash('sha256').update(seed).digest().readUInt32BE() >>> 1;
}

/** Runs `trial` for one in `every` of `cases` at full scale, and in the long run for as many as the time allows. */
export async function forCases<Case>(
  name: string,
  cases: readonly Case[],
  every: number,
  trial: (chosen: Case) => unknown,
): Promise<number> {
  const time = timeOfTest();
  const all = shuffled(name, cases);
  let tried = 0;
  for (const each of time === undefined ? all.slice(0, scaled(cases.length / every)) : all) {
    if (time?.hasRoomFor(1, tried) === false) break;
    try {
      await trial(each);
    } catch (error) {
      throw withSeed(name, error);
    }
    tried += 1;
  }
  noteCoverage('cases', tried, cases.length);
  return tried;
}

/** All of `cases` at full scale, and otherwise that share of them, others for each commit. For `test.for` and the like. */
export function someOf<Case>(name: string, cases: readonly Case[], least = 1): Case[] {
  const chosen = new Set(shuffled(name, cases).slice(0, scaled(cases.length, least)));
  return cases.filter((each) => chosen.has(each));
}

/** The part of its cases that a pass of {@link sweep} takes, as shares from 0 to 1, and what it has met. */
interface Slice {
  readonly from: number;
  readonly to: number;
  asked: number;
  chosen: number;
}

let slice: Slice | undefined;

/**
 * For cases that turn up while a workload runs, such as its calls to the disk: says for each whether it is tried. At full scale
 * that is one of each `every` in a row, others for each commit. Inside of {@link sweep}, the long run chooses.
 */
export function chooseSome(name: string, every: number): () => boolean {
  const row = Math.max(1, Math.round(every / SCALE));
  const start = numberOf(`${name} ${RUN_SEED}`) / 2 ** 31;
  let asked = 0;
  let chosen = 0;
  return () => {
    const place = asked % row;
    asked += 1;
    if (slice === undefined) {
      if (place === 0) chosen = numberOf(`${name} ${RUN_SEED} ${asked}`) % row;
      return place === chosen;
    }
    // Steps of the golden ratio spread every slice evenly over the cases.
    const share = (start + asked * 0.618_033_988_749_895) % 1;
    const isChosen = share >= slice.from && share < slice.to;
    slice.asked += 1;
    if (isChosen) slice.chosen += 1;
    return isChosen;
  };
}

/** The numbers from 1 on that {@link chooseSome} takes, without end: for the n-th call, until there is none. */
export function* someNumbers(name: string, every: number): Generator<number, never> {
  const isChosen = chooseSome(name, every);
  for (let number = 1; ; number += 1) if (isChosen()) yield number;
}

/** The share of all cases that the long run begins with, to learn how long they take. */
const FIRST_SLICE = 1 / 64;

/**
 * Runs `pass`, which calls {@link chooseSome}, once. The long run repeats it with other cases each time, until it has tried
 * all or the time is up.
 */
export async function sweep(pass: () => unknown): Promise<void> {
  const time = timeOfTest();
  if (time === undefined) return void (await pass());
  let [done, tried, cases] = [0, 0, 0];
  for (let share = FIRST_SLICE; done < 1 && share >= FIRST_SLICE; share = time.roomFor(done) * 0.8) {
    const current = { from: done, to: Math.min(1, done + share), asked: 0, chosen: 0 };
    slice = current;
    try {
      await pass();
    } finally {
      slice = undefined;
    }
    done = current.asked === 0 ? 1 : current.to;
    tried += current.chosen;
    cases = Math.max(cases, current.asked);
  }
  if (cases > 0) noteCoverage('cases', tried, cases);
}

function shuffled<Case>(name: string, cases: readonly Case[]): Case[] {
  return cases
    .map((each, index) => ({ each, rank: numberOf(`${name} ${RUN_SEED} ${index}`) }))
    .toSorted((left, right) => left.rank - right.rank)
    .map(({ each }) => each);
}

function withSeed(seed: string, error: unknown): Error {
  const message = error instanceof Error ? error.message : String(error);
  const repeat = `HTKV_SEED='${RUN_SEED}' HTKV_SCALE=${SCALE}`;
  return new Error(`seed '${seed}', repeated with ${repeat}: ${message}`, { cause: error });
}
