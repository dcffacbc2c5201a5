/** Fills the directory of a restore completely or not at all. */
import { fillDirectory } from '@htkv/engine/internal';
import { CodedError, errorCode } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';
import { reasonOf, shown } from '@htkv/store/internal';

import { backupFailure } from './failure.ts';

/** As {@link fillDirectory}. Rejects with `BACKUP_TARGET_TAKEN` unless the directory is missing or empty. */
export async function fillTarget<Result>(
  dataDir: string,
  build: (directory: string) => Promise<Result>,
): Promise<Result> {
  if (typeof dataDir !== 'string' || dataDir === '' || dataDir.includes('\0'))
    throw new ArgumentTypeError(`dataDir must be the path of a directory, received ${shown(dataDir)}`);
  const unusable = (cause: unknown): Error => {
    const code = errorCode(cause) === 'ENOSPC' ? 'STORAGE_NO_SPACE' : 'STORAGE_IO';
    return new CodedError(code, `cannot restore into ${dataDir}: ${reasonOf(cause)}`, {
      details: { path: dataDir },
      cause,
    });
  };
  const taken = (): Error =>
    backupFailure(
      'BACKUP_TARGET_TAKEN',
      `${dataDir} exists and is not an empty directory; restore into a new or empty one`,
      { path: dataDir },
    );
  const unreadable = (_: string, cause: unknown): Error =>
    errorCode(cause) === 'ENOTDIR' ? taken() : unusable(cause);
  return fillDirectory(dataDir, { taken, unreadable, unwritable: unusable }, build);
}
