/**
 * All that tests may do with real time; `packages/repo-tests/tidy/real-time.test.ts` keeps clocks and timers out of their own code. Nothing
 * here can fail a test because the machine is slow: only the time-out of the test itself ends a wait that hangs.
 */
import { setTimeout } from 'node:timers/promises';

/** Resolves once `isReached` says so. For a state that no event announces; where there is an event, wait for that. */
export async function until(isReached: () => boolean | Promise<boolean>): Promise<void> {
  // The pauses grow, so that a wait that its test has given up costs next to nothing.
  for (let pauseMs = 1; !(await isReached()); pauseMs += Math.ceil(pauseMs / 8)) await setTimeout(pauseMs);
}

/**
 * The time of the system, for code under test that reads it too: to make an expiry time, or to enclose one between two
 * readings. Never for a bound on how long something takes.
 */
export function systemTime(): number {
  return Date.now();
}

/** Microseconds on a monotonic clock that all processes share, to order their calls. Never for a bound on how long something takes. */
export function moment(): number {
  return Number(process.hrtime.bigint() / 1000n);
}

/** Lets time pass to vary when something happens, such as a kill. The test has to hold however long this takes. */
export function jitter(milliseconds: number): Promise<void> {
  return setTimeout(milliseconds);
}

/**
 * Blocks the thread for a while to vary when something happens. The test has to hold however long this takes.
 */
export function jitterSync(milliseconds: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
}

/** Blocks the thread for longer than any slice of long work, so that the work has to pause at its next check. */
export function outlastSlice(): void {
  jitterSync(40);
}
