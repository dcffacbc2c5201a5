/** Restores a backup file, with the progress and the error codes of the command line. */
import type { FileRestoreOptions, FileRestoreReport } from '@htkv/backup';
import { unpackFile } from '@htkv/backup/internal';
import { CodedError, errorCode } from '@htkv/engine';

import type { CommandContext } from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { fillFailure } from '../store/build-store.ts';
import { inputFailure } from '../terminal/failure.ts';
import { withMeter } from './meter.ts';

export async function restoreFile(
  context: CommandContext,
  options: FileRestoreOptions & { readonly signal: AbortSignal },
): Promise<FileRestoreReport> {
  const { file, signal } = options;
  const report = await withMeter(context, signal, (onBytes) => unpackFile(options, onBytes)).catch(
    (error: CodedError) => {
      if (errorCode(error) === 'EISDIR')
        throw new CodedError('CLI_INPUT', `${file} is a directory`, {
          cause: error,
          remedy: 'to restore a continuous backup, pass it with --from',
        });
      const isOfFile = errorCode(error) === 'STORAGE_IO' && error.details['path'] === file;
      throw isOfFile
        ? inputFailure(`cannot read the backup ${file}`, error.cause)
        : fillFailure(error, signal);
    },
  );
  for (const warning of report.warnings) await say(context, warning);
  return report;
}
