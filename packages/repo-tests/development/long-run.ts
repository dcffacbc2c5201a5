/**
 * A test's part in the long run. `packages/repo-tests/runner/run-long.ts` tells each file when to end, and
 * the tests of the file share that time: what one leaves over goes to those after it.
 */
import { appendFileSync } from 'node:fs';
import { TestRunner, type RunnerTask } from 'vitest';

const FILE_ENDS_AT = process.env['HTKV_ENDS_AT'];
const COVERAGE_FILE = process.env['HTKV_COVERAGE_FILE'];

export const IS_LONG_RUN: boolean = FILE_ENDS_AT !== undefined;

export class TimeOfTest {
  readonly #beganAt = Date.now();
  readonly #endsAt: number;

  constructor(durationMs: number) {
    this.#endsAt = this.#beganAt + durationMs;
  }

  get leftMs(): number {
    return this.#endsAt - Date.now();
  }

  /** How much more work fits, if the time so far went into an amount of `done`. */
  roomFor(done: number): number {
    const now = Date.now();
    return (done * (this.#endsAt - now)) / Math.max(1, now - this.#beganAt);
  }

  /** Whether `more` fits after `done`. The first piece of work always does. */
  hasRoomFor(more: number, done: number): boolean {
    return done === 0 || this.roomFor(done) >= more;
  }
}

/** The time that the running test has from now on; `undefined` outside of the long run. */
export function timeOfTest(): TimeOfTest | undefined {
  if (FILE_ENDS_AT === undefined) return undefined;
  const test = TestRunner.getCurrentTest();
  const testsLeft = 1 + (test === undefined ? 0 : countWaiting(test.file));
  return new TimeOfTest((Number(FILE_ENDS_AT) - Date.now()) / testsLeft);
}

/** Adds to what the long run prints for this file at its end, such as `120 of 4000 cases`. Other runs print nothing. */
export function noteCoverage(unit: string, tried: number, all?: number): void {
  if (COVERAGE_FILE === undefined) return;
  const file = TestRunner.getCurrentTest()?.file.name;
  appendFileSync(COVERAGE_FILE, `${JSON.stringify({ file, unit, tried, all })}\n`);
}

function countWaiting(task: RunnerTask): number {
  if (task.type === 'test') return task.mode === 'run' && task.result === undefined ? 1 : 0;
  return task.tasks.reduce((sum, each) => sum + countWaiting(each), 0);
}
