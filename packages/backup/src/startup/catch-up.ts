/** Replaces a store that lacks writes of its backup by the latest state, before anything is served. */
import { nodeEnvironment, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { backupPortOf, isEngine, replaceStore, ShippingPort } from '@htkv/engine/internal';
import { CodedError } from '@htkv/state';
import { LinkedAbort, realTime, untilAborted } from '@htkv/store/internal';

import { backupFailure } from '../base/failure.ts';
import { locationWord } from '../base/shell-words.ts';
import type { Catalog } from '../bucket/catalog.ts';
import { openBucket } from '../bucket/open-bucket.ts';
import { restoreDirectory, type RestoreOptions } from '../restore/restore-directory.ts';
import type { RestoreReport } from '../restore/restore-run.ts';
import { withRetries } from '../restore/retries.ts';
import type { Point } from '../timelines/descent.ts';
import { holdLostWrites } from './hold-timeline.ts';
import { standingOf, type Standing } from './standing.ts';

/** A listing may take any time, but is given up if two checks find the same request pending. */
const STALL_CHECK_MS = 2500;

/**
 * Resolves with the listing that shows `store` to be outdated; undefined if it is not, or the bucket cannot be listed. In a guest,
 * rejects with `BACKUP_UNRELATED`, which an owner finds when it starts shipping.
 */
export async function findLag(store: KvStore, options: RestoreOptions): Promise<Catalog | undefined> {
  const port = backupPortOf(store);
  const engine = isEngine(store) ? store : await port?.claim();
  // Damage has made it read-only, or it was never backed up.
  if (engine && (!engine.supports.writes || new ShippingPort(engine).record() === undefined))
    return undefined;
  const bucket = await openBucket(options.from, options);
  const list = async (): Promise<Catalog | undefined> =>
    // An owner that ships was checked at its own start.
    !engine && (await port?.ask('stats', signal))
      ? undefined
      : bucket.catalog().catch(() => bucket.catalog());
  const stalled = new LinkedAbort(options.signal);
  const { signal } = stalled;
  const check = (last: unknown): (() => void) =>
    realTime.later(STALL_CHECK_MS, () =>
      bucket.oldestPending === last ? stalled.abort() : (stop = check(bucket.oldestPending)),
    );
  let stop = check(null);
  const catalog = await untilAborted(list(), signal).catch(() => undefined);
  stop();
  stalled.release();
  bucket.close();
  options.signal?.throwIfAborted();
  const standing = catalog && (engine ? standingOf(engine, catalog) : await inspect(options, catalog));
  if (standing?.kind === 'unrelated' && !engine)
    throw backupFailure(
      'BACKUP_UNRELATED',
      `${bucket.location} contains the backup of another store, and the process that owns ${options.dataDir} runs no backup. ` +
        'If it created the store instead of restoring it, stop it, move the directory aside, and give all processes the same backup option; otherwise check the location',
    );
  return standing?.kind === 'replaceable' || standing?.kind === 'diverged' ? catalog : undefined;
}

/**
 * Call it with the store closed. Undefined if another process has replaced it. `onRemoval` gets the warning if the latest state
 * lacks writes of the directory. Rejects with `BACKUP_OUTDATED`.
 */
export async function replaceOutdated(
  options: RestoreOptions,
  catalog: Catalog,
  onRemoval: (warning: string) => void,
): Promise<{ readonly report: RestoreReport; readonly was: 'behind' | 'superseded' } | undefined> {
  const { dataDir, signal } = options;
  return replaceStore(dataDir, async (directory) => {
    // Another process may have written before this one had the lock.
    const standing = await inspect(options, catalog);
    if (standing.kind === 'diverged')
      throw new Error('the backup cannot restore all data that the directory has');
    if (standing.kind !== 'replaceable') return undefined;
    const report = await restoreDirectory({ ...options, dataDir: directory });
    const line = await hold(options, standing.shipped, report.line);
    if (line === undefined) return { report, was: 'behind' as const };
    // After a kill, the next start finishes the replacement without knowing of the loss. A process warning takes a turn.
    onRemoval(removalWarning(options, line));
    await realTime.nextTurn();
    return { report, was: 'superseded' as const };
  }).catch((cause: Error) => {
    signal?.throwIfAborted();
    const explanation =
      cause instanceof CodedError && cause.code === 'STORAGE_LOCKED'
        ? `${cause.problem}. Stop that process, and give all processes the same backup option`
        : `${cause.message}. To continue from the backup, move the directory aside; ` +
          'to continue from the directory, copy it with `htkvctl backup` and `htkvctl restore`, and start on that copy';
    const message = `${dataDir} lacks writes that its backup has, and cannot catch up: ${explanation}`;
    throw backupFailure('BACKUP_OUTDATED', message, { path: dataDir }, cause);
  });
}

async function hold(options: RestoreOptions, shipped: Point, restored: string): Promise<string | undefined> {
  const { from, signal = new AbortController().signal } = options;
  const environment = nodeEnvironment();
  const bucket = await openBucket(from, options);
  try {
    const attempt = () => holdLostWrites(bucket, { shipped, restored, now: environment.systemTime() });
    return await withRetries(attempt, signal, environment);
  } finally {
    bucket.close();
  }
}

function removalWarning({ dataDir, from, masterKey }: RestoreOptions, line: string): string {
  const key = masterKey === undefined ? '' : ' --master-key-file FILE';
  return (
    `writes were removed from ${dataDir}: it is replaced by the latest state of its backup, which does not descend from it, as after a point-in-time restore. ` +
    `The timeline ${line} has them, and is kept for the retention period from now. ` +
    `To recover them, run \`htkvctl restore --from ${locationWord(from)} --line ${line}${key} NEW\`, and copy them from NEW, opened without a backup; ` +
    'to return to that timeline instead, stop the store before that restore, and start it on NEW'
  );
}

async function inspect({ dataDir }: RestoreOptions, catalog: Catalog): Promise<Standing> {
  const engine = await SingleNodeEngine.open({ dataDir, readOnly: true });
  try {
    return standingOf(engine, catalog);
  } finally {
    await engine.close();
  }
}
