/** Delays a start briefly, so that it either ends with a working backup or knows that writes are not protected. */
import { nodeEnvironment } from '@htkv/engine';

import { backupFailure } from '../base/failure.ts';
import { STARTUP_MS_MAX, type ContinuousBackup } from '../ship/continuous-backup.ts';
import { flushWithin } from '../ship/flush-within.ts';

/** Resolves with an error if the upload is still running. The backup itself reports one that has failed. */
export async function awaitFirstUpload(backup: ContinuousBackup): Promise<Error | undefined> {
  const before = backup.stats();
  if (before.isShipping && before.failure === undefined)
    await flushWithin(() => backup.flush().catch(() => undefined), STARTUP_MS_MAX, nodeEnvironment());
  const { failure } = backup.stats();
  return failure?.code === 'BACKUP_INCOMPLETE' ? backupFailure(failure.code, failure.message) : undefined;
}
