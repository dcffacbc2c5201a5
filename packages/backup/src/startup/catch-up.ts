/** Replaces a store that lacks writes of its backup by the latest state, before anything is served. */
import { nodeEnvironment, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { backupPortOf, isEngine, replaceStore, ShippingPort } from '@htkv/engine/internal';
import { CodedError, errorCode } from '@htkv/state';
import { LinkedAbort, realTime, untilAborted } from '@htkv/store/internal';

import { backupFailure } from '../base/failure.ts';
import { locationWord, shellWord } from '../base/shell-words.ts';
import type { Catalog } from '../bucket/catalog.ts';
import { openBucket } from '../bucket/open-bucket.ts';
import { restoreDirectory, type RestoreOptions } from '../restore/restore-directory.ts';
import type { RestoreReport } from '../restore/restore-run.ts';
import { awaitVacancy, holderOfDirectory, rivalsIn } from '../ship/claim.ts';
import { descendsFrom } from '../timelines/descent.ts';
import { LACKS_WRITES, standingOf, type Standing } from './standing.ts';

/** A listing may take any time, but is given up if two checks find the same request pending. */
const STALL_CHECK_MS = 2500;

/**
 * Resolves with the listing that shows `store` to be outdated; undefined if it is not, or the bucket cannot be listed. Rejects with
 * `BACKUP_IN_USE`; in a guest also with `BACKUP_UNRELATED`, which an owner finds when it starts shipping.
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
      bucket.oldestPending === last && (last !== undefined || !isListed)
        ? stalled.abort()
        : (stop = check(bucket.oldestPending)),
    );
  // Between the requests for a claim, none is pending.
  let isListed = false;
  let stop = check(null);
  const standingIn = async (listed: Catalog | undefined): Promise<Standing | undefined> =>
    listed && (engine ? standingOf(engine, listed) : inspect(options, listed));
  const unlessUnreachable = (listing: Promise<Catalog | undefined>): Promise<Catalog | undefined> =>
    untilAborted(listing, signal).catch((error: unknown) => {
      if (errorCode(error) === 'BACKUP_IN_USE') throw error;
      return undefined;
    });
  const claimant = { holder: holderOfDirectory(options.dataDir), environment: nodeEnvironment(), signal };
  let catalog: Catalog | undefined;
  let standing: Standing | undefined;
  try {
    catalog = await unlessUnreachable(list());
    isListed = true;
    standing = await standingIn(catalog);
    if (catalog !== undefined && standing?.kind !== 'unrelated' && rivalsIn(catalog, claimant).length > 0) {
      catalog = await unlessUnreachable(awaitVacancy(bucket, catalog, claimant));
      standing = await standingIn(catalog);
    }
  } finally {
    stop();
    stalled.release();
    bucket.close();
  }
  options.signal?.throwIfAborted();
  if (standing?.kind === 'unrelated' && !engine)
    throw backupFailure(
      'BACKUP_UNRELATED',
      `${bucket.location} contains the backup of another store, and the process that owns ${options.dataDir} runs no backup. ` +
        'If it created the store instead of restoring it, stop it, move the directory aside, and give all processes the same backup option; otherwise check the location',
    );
  return standing?.kind === 'replaceable' || standing?.kind === 'diverged' ? catalog : undefined;
}

/** Call it with the store closed. Undefined if another process has replaced it. Rejects with `BACKUP_OUTDATED`. */
export async function replaceOutdated(
  options: RestoreOptions,
  catalog: Catalog,
): Promise<RestoreReport | undefined> {
  const { dataDir, signal } = options;
  return replaceStore(dataDir, async (directory) => {
    // Another process may have written before this one had the lock.
    const standing = await inspect(options, catalog);
    if (standing.kind === 'diverged') throw new Error(standing.reason);
    if (standing.kind !== 'replaceable') return undefined;
    const report = await restoreDirectory({ ...options, dataDir: directory });
    // The restore has made its own listing.
    const restored = catalog.branches.find(({ id }) => id === report.line);
    if (restored === undefined) throw new Error('another store has just begun to back up to the location');
    if (!descendsFrom(catalog, { line: restored.line, state: restored.tip }, standing.shipped))
      throw new Error(LACKS_WRITES);
    return report;
  }).catch((cause: Error) => {
    signal?.throwIfAborted();
    const key = options.masterKey === undefined ? '' : ' --master-key-file FILE';
    const explanation =
      cause instanceof CodedError && cause.code === 'STORAGE_LOCKED'
        ? `${cause.problem}. Stop that process, and give all processes the same backup option`
        : `${cause.message}. To continue from the backup, move the directory aside; ` +
          `to continue from the directory, run \`htkvctl backups take-over --from ${locationWord(options.from)}${key} ${shellWord(dataDir)}\``;
    const message = `${dataDir} lacks writes that its backup has, and cannot catch up: ${explanation}`;
    throw backupFailure('BACKUP_OUTDATED', message, { path: dataDir }, cause);
  });
}

async function inspect({ dataDir }: RestoreOptions, catalog: Catalog): Promise<Standing> {
  const engine = await SingleNodeEngine.open({ dataDir, readOnly: true });
  try {
    return standingOf(engine, catalog);
  } finally {
    await engine.close();
  }
}
