/** Fills a directory with a store, or with a folder of stores, all or nothing. */
import { fillDirectory } from '@htkv/engine/internal';

import { inputFailure, outputFailure, targetTaken } from '../terminal/failure.ts';
import { requireOutsideStores } from '../terminal/output-path.ts';

/** As {@link fillDirectory}. Rejects with `CLI_TARGET_TAKEN` unless the directory is missing or empty. */
export async function buildDirectory<Result>(
  name: string,
  build: (directory: string, scratch: string) => Promise<Result>,
): Promise<Result> {
  requireOutsideStores(name);
  const failures = {
    taken: (target: string) => targetTaken(target, 'choose a new or empty directory'),
    unreadable: (target: string, cause: unknown) => inputFailure(`cannot access ${target}`, cause),
    unwritable: outputFailure,
  };
  return fillDirectory(name, failures, build);
}
