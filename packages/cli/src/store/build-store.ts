/** Builds a new store, which opens only once it is complete and checked. */
import { fillStore, type NewStore } from '@htkv/backup/internal';
import { errorCode, type CodedError, type SingleNodeEngine } from '@htkv/engine';

import { damageFound, interrupted } from '../terminal/failure.ts';
import { buildDirectory } from './build-directory.ts';

/**
 * Builds the store with `fill`. An aborted signal ends in `CLI_INTERRUPTED`. The event loop
 * does not run after the last check of the signal, so no caller reports an interruption although the store exists.
 */
export function buildStore<Result>(
  { dataDir: target, maxLogSize }: NewStore,
  signal: AbortSignal,
  fill: (engine: SingleNodeEngine) => Promise<Result>,
): Promise<Result> {
  return buildDirectory(target, (directory) =>
    fillStore({ dataDir: directory, maxLogSize }, signal, fill),
  ).catch((error: unknown) => {
    throw fillFailure(error, signal);
  });
}

/** Gives the errors of {@link fillStore} the codes of the command line. */
export function fillFailure(error: unknown, signal: AbortSignal): unknown {
  if (signal.aborted && error === signal.reason) return interrupted();
  const damages = errorCode(error) === 'STORAGE_CORRUPT' && (error as CodedError).details['damages'];
  return typeof damages === 'number' ? damageFound(damages) : error;
}
