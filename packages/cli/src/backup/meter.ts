/** Shows how many bytes of a backup have passed, and ends the work there if the command is interrupted. */
import type { OnBytes } from '@htkv/backup/internal';
import { CodedError, errorCode } from '@htkv/engine';

import type { CommandContext } from '../context/command-context.ts';
import { progressOf } from '../context/progress.ts';
import { readableBytes } from '../print/plain-table.ts';
import { interrupted } from '../terminal/failure.ts';

/** Also gives a damaged file the error code of the command line. */
export async function withMeter<Result>(
  context: CommandContext,
  signal: AbortSignal,
  work: (onBytes: OnBytes) => Promise<Result>,
): Promise<Result> {
  const progress = progressOf(context);
  try {
    return await work(async (done, total) => {
      if (signal.aborted) throw interrupted();
      await progress.at(
        done,
        total,
        total === undefined ? `${readableBytes(done)} written` : 'of the backup verified',
      );
    });
  } catch (error) {
    if (errorCode(error) !== 'BACKUP_DAMAGED') throw error;
    const { message, details, cause } = error as CodedError;
    throw new CodedError('CLI_BACKUP_DAMAGED', message, { details, cause });
  } finally {
    await progress.end();
  }
}
