/** Ships the last writes of a process that may not be the one that ships. */
import type { Environment } from '@htkv/engine';
import { errorCode } from '@htkv/state';

const RETRY_MS = 250;
const PASSING = new Set(['TIERING_UNAVAILABLE', 'BACKUP_INCOMPLETE', 'BACKUP_CLOSED', 'CLUSTER_UNAVAILABLE']);

/** Repeats `flush` while its failure may pass. Resolves with the last failure; undefined if it has succeeded in time. */
export async function flushWithin(
  flush: () => Promise<void>,
  timeoutMs: number,
  { later, whenever }: Environment,
): Promise<Error | undefined> {
  const timeIsUp = Promise.withResolvers<void>();
  const stopTimer = later(timeoutMs, timeIsUp.resolve);
  let failure: Error | undefined = new Error(`timed out after ${timeoutMs} ms`);
  let hasEnded = false;
  const repeat = async (): Promise<void> => {
    for (;;) {
      failure = await flush().then(
        () => undefined,
        (error: Error) => error,
      );
      if (!isPassing(failure)) return;
      await new Promise<void>((resolve) => void whenever(RETRY_MS, resolve));
      if (hasEnded) return;
    }
  };
  await Promise.race([repeat(), timeIsUp.promise]);
  hasEnded = true;
  stopTimer();
  return failure;
}

export function isPassing(error: unknown): boolean {
  return PASSING.has(errorCode(error) ?? '');
}
