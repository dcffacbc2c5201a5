/** Runs work that an event starts, where no caller could catch an error and it would end the process. */
import { InvariantError } from '@htkv/base';

import type { Poison } from './poison.ts';

/** Milliseconds until a step that has to succeed is tried again. */
const RETRY_MS = 100;

/**
 * Returns false if `step` threw. A failed assertion ends writing. Any other error, such as `STORAGE_BUSY`, has changed
 * nothing, and the next call that takes the writer lock meets it again.
 */
export function handleEvent(poison: Pick<Poison, 'setByCause'>, step: () => void): boolean {
  try {
    step();
    return true;
  } catch (error) {
    if (error instanceof InvariantError) poison.setByCause(error);
    return false;
  }
}

/** Calls `attempt` now, and then from a timer that does not keep the process alive, until it returns true. */
export function retryUntil(attempt: () => boolean): void {
  if (!attempt()) setTimeout(() => retryUntil(attempt), RETRY_MS).unref();
}
