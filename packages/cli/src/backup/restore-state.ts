/** Restores one state of a continuous backup: into a new directory, or for a trial. */
import type { RestorePoint, RestoreReport } from '@htkv/backup';
import { CodedError, type SingleNodeEngine } from '@htkv/engine';

import type { Bucket } from '../arguments/bucket.ts';
import type { CommandContext } from '../context/command-context.ts';
import { readStore } from '../context/open-store.ts';
import { say } from '../context/say.ts';
import { isNodeDirectory } from '../store/node-directory.ts';
import { interrupted } from '../terminal/failure.ts';
import { isFile } from '../terminal/file-argument.ts';
import { interruptible } from '../terminal/interruption.ts';
import { requireOutsideStores } from '../terminal/output-path.ts';
import { checkRestoredObjects } from './restored-objects.ts';

export interface RestoredState {
  readonly report: RestoreReport;
  /** Among the objects of a cold tier; undefined if there are none, or they were not checked. */
  readonly damages: number | undefined;
}

export const REPORT_JSON = '"at":1798104600000,"line":"...","entries":7,"damaged":[],"warnings":["..."]';

/** The command-line remedies for the library's errors. */
const HINTS: Readonly<Record<string, string>> = {
  BACKUP_AMBIGUOUS: 'pass one with --line',
  TIERING_BUCKET_MISSING: 'check the location',
};

/** For a `--from` that names a file, in the one command that can also restore a file. */
const FILE_HINTS = { ...HINTS, TIERING_BUCKET_MISSING: 'omit --from to restore a backup file' };

/** Runs a call of the library, which Ctrl-C aborts. */
export async function withPoint<Result>(
  { io }: CommandContext,
  point: RestorePoint,
  call: (point: RestorePoint) => Promise<Result>,
  hints: Readonly<Record<string, string>> = HINTS,
): Promise<Result> {
  let done: { readonly result: Result } | undefined;
  try {
    await interruptible(io, async (signal) => {
      done = { result: await call({ ...point, signal }) };
    });
  } catch (error) {
    // An interruption that came too late has stopped nothing.
    if (done !== undefined) return done.result;
    if ((error as Error).name === 'AbortError') throw interrupted();
    if (!(error instanceof CodedError)) throw error;
    if (error.code === 'BACKUP_WRONG_KEY') throw keyFailure(error, point);
    const hint = hints[error.code];
    throw hint === undefined ? error : error.withRemedy(hint);
  }
  return done!.result;
}

function keyFailure(error: CodedError, { masterKey }: RestorePoint): CodedError {
  const { code, details } = error;
  // This object may have been planted, so its name matters.
  if (details['isEncrypted'] === false)
    return error.withRemedy('if that is expected, pass --allow-unencrypted');
  const [problem, remedy] =
    masterKey === undefined
      ? ['the backup is encrypted', 'pass --master-key-file FILE or set HTKV_MASTER_KEY']
      : [
          'the backup is encrypted with a different master key',
          'check the key, or after a rotation add --old-master-key-file',
        ];
  return new CodedError(code, problem, { details, remedy });
}

export async function restoreState(
  context: CommandContext,
  point: RestorePoint,
  target: {
    readonly dataDir: string;
    readonly maxLogSize: number | undefined;
    readonly restoreUsers: boolean | undefined;
  },
  tier: Bucket | undefined,
): Promise<RestoredState> {
  const { dataDir } = target;
  requireOutsideStores(dataDir);
  const { restoreBackup } = await import('@htkv/backup');
  const hints = typeof point.from === 'string' && isFile(point.from) ? FILE_HINTS : HINTS;
  const report = await withPoint(context, point, (chosen) => restoreBackup({ ...chosen, ...target }), hints);
  for (const warning of report.warnings) await say(context, warning);
  return readStore(dataDir, async (engine) => {
    if (isNodeDirectory(engine))
      await say(
        context,
        'this is a backup of a cluster; run htkvctl cluster leave to convert it to a plain store',
      );
    return inspect(context, engine, report, tier);
  });
}

/** Restores in the temporary directory, and keeps nothing. */
export async function tryState(
  context: CommandContext,
  point: RestorePoint,
  tier: Bucket | undefined,
): Promise<RestoredState> {
  const { withRestored } = await import('@htkv/backup/internal');
  return withPoint(context, point, (chosen) =>
    withRestored(chosen, (engine, report) => inspect(context, engine, report, tier)),
  );
}

export function reportJson({ report, damages }: RestoredState): object {
  const { at, line, entries, damaged, warnings } = report;
  return {
    at: +at,
    line,
    entries,
    damaged,
    warnings,
    ...(damages !== undefined && { objectsSound: damages === 0 }),
  };
}

async function inspect(
  context: CommandContext,
  engine: SingleNodeEngine,
  report: RestoreReport,
  tier: Bucket | undefined,
): Promise<RestoredState> {
  const damages = report.hasValuesOutside
    ? await checkRestoredObjects(context, engine, 'some', tier)
    : undefined;
  return { report, damages };
}
