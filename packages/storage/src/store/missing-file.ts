/**
 * Checks whether the files of an open store are still in their directory. If the directory was removed, every
 * write and sync succeeds until a new file is needed, and all of it is lost with the process.
 */
import { errorCode, type CodedError } from '@htkv/base';

import { ioFailure } from '../base/failure.ts';
import type { StoreParts } from '../store-parts.ts';

/**
 * Ends writing if the active segment's file was removed, and returns the failure. The caller holds the writer
 * lock.
 */
export function missingFile({ segments, fileSystem, poison }: StoreParts): CodedError | undefined {
  const { active } = segments;
  if (active === undefined) return undefined;
  try {
    fileSystem.open(active.path, 'read').close();
    return undefined;
  } catch (error) {
    // Any other failure to open the file says nothing about the written data.
    if (errorCode(error) !== 'ENOENT') return undefined;
    const failure = ioFailure(active.path, 'find', error);
    poison.set(failure);
    return failure;
  }
}
