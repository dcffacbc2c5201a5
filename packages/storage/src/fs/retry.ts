/**
 * Repeats calls of the file system that fail only for the moment: a signal has interrupted them, or another program has the file
 * open. On Windows, virus scanners, the indexer and OneDrive open every file that was just written, and keep others from opening,
 * replacing or removing it. Such a failure has changed nothing. Syncs are never repeated.
 */
import { setTimeout as delay } from 'node:timers/promises';

import { errorCode } from '@htkv/base';

const INTERRUPTIONS_MAX = 100;
/** The pauses double up to the first of these, and end when they add up to the second. */
const PAUSE_MS_MAX = 64;
const BUSY_MS_MAX = 2000;

const NEVER_NOTIFIED = new Int32Array(new SharedArrayBuffer(4));

/** Blocks the thread between the attempts. Throws the error of the last one. */
export function retried<Given extends unknown[], Result>(
  call: (...given: Given) => Result,
  ...given: Given
): Result {
  for (let attempt = 1, waitedMs = 0; ; attempt += 1) {
    try {
      return call(...given);
    } catch (error) {
      const pauseMs = pauseAfter(error, attempt, waitedMs);
      Atomics.wait(NEVER_NOTIFIED, 0, 0, pauseMs);
      waitedMs += pauseMs;
    }
  }
}

/** Rejects with the error of the last attempt. */
export async function retriedAsync<Result>(call: () => Promise<Result>): Promise<Result> {
  for (let attempt = 1, waitedMs = 0; ; attempt += 1) {
    try {
      return await call();
    } catch (error) {
      const pauseMs = pauseAfter(error, attempt, waitedMs);
      await delay(pauseMs);
      waitedMs += pauseMs;
    }
  }
}

/** Throws `error` if there is to be no further attempt. */
function pauseAfter(error: unknown, attempt: number, waitedMs: number): number {
  const code = errorCode(error);
  if ((code === 'EINTR' || code === 'EAGAIN') && attempt < INTERRUPTIONS_MAX) return 0;
  // Windows reports a file that is being removed, or is open while it is replaced, like a missing permission.
  const isBusy =
    code === 'EBUSY' || (process.platform === 'win32' && (code === 'EPERM' || code === 'EACCES'));
  if (isBusy && waitedMs < BUSY_MS_MAX) return Math.min(waitedMs + 1, PAUSE_MS_MAX);
  throw error;
}
