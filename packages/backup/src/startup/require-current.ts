/** Refuses a store that lacks writes of its backup. Only an operator can tell a successor's writes from those of a staging copy. */
import { nodeEnvironment, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { backupPortOf, isEngine, ShippingPort } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';
import { LinkedAbort, realTime, untilAborted } from '@htkv/store/internal';

import { backupFailure } from '../base/failure.ts';
import { locationWord, shellWord } from '../base/shell-words.ts';
import type { Catalog } from '../bucket/catalog.ts';
import { openBucket } from '../bucket/open-bucket.ts';
import type { RestoreOptions } from '../restore/restore-directory.ts';
import { awaitVacancy, holderOfDirectory, rivalsIn } from '../ship/claim.ts';
import { standingOf, type Standing } from './standing.ts';

/** A listing may take any time, but is given up if two checks find the same request pending. */
const STALL_CHECK_MS = 2500;

/**
 * Rejects with `BACKUP_OUTDATED` or `BACKUP_IN_USE`; in a guest also with `BACKUP_UNRELATED`, which an owner finds when it starts
 * shipping. Resolves if the bucket cannot be listed.
 */
export async function requireCurrent(store: KvStore, options: RestoreOptions): Promise<void> {
  const port = backupPortOf(store);
  const engine = isEngine(store) ? store : await port?.claim();
  // Damage has made it read-only, or it was never backed up.
  if (engine && (!engine.supports.writes || new ShippingPort(engine).record() === undefined)) return;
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
      if (errorCode(error) !== 'BACKUP_IN_USE') return undefined;
      throw backupFailure(
        'BACKUP_IN_USE',
        `another running store backs up to ${bucket.location}; give each store a location of its own. ` +
          `If this one belongs to ${options.dataDir}, take it back with ${takeOverCommand(options)}`,
      );
    });
  const claimant = { holder: holderOfDirectory(options.dataDir), environment: nodeEnvironment(), signal };
  let standing: Standing | undefined;
  try {
    const catalog = await unlessUnreachable(list());
    isListed = true;
    standing = await standingIn(catalog);
    if (catalog !== undefined && standing !== 'unrelated' && rivalsIn(catalog, claimant).length > 0)
      standing = await standingIn(await unlessUnreachable(awaitVacancy(bucket, catalog, claimant)));
  } finally {
    stop();
    stalled.release();
    bucket.close();
  }
  options.signal?.throwIfAborted();
  if (standing === 'unrelated' && !engine)
    throw backupFailure(
      'BACKUP_UNRELATED',
      `${bucket.location} contains the backup of another store, and the process that owns ${options.dataDir} runs no backup. ` +
        "To keep that store's data, give all processes a new backup location. To serve the backup's data instead, without any write of that store, " +
        'stop it, move the directory aside, and give all processes the same backup option',
    );
  if (standing === 'outdated')
    throw backupFailure(
      'BACKUP_OUTDATED',
      `${options.dataDir} lacks writes that another store has backed up to ${bucket.location}. ${engine ? '' : 'Stop the processes that have it open. '}` +
        `To keep the directory's data, as after a staging copy has used the location, run ${takeOverCommand(options)}; ` +
        "to continue from the other store's data instead, move the directory aside and restore the backup",
      { path: options.dataDir },
    );
}

function takeOverCommand({ from, masterKey, dataDir }: RestoreOptions): string {
  const key = masterKey === undefined ? '' : ' --master-key-file FILE';
  return `\`htkvctl backups take-over --from ${locationWord(from)}${key} ${shellWord(dataDir)}\``;
}

async function inspect({ dataDir }: RestoreOptions, catalog: Catalog): Promise<Standing> {
  const engine = await SingleNodeEngine.open({ dataDir, readOnly: true });
  try {
    return standingOf(engine, catalog);
  } finally {
    await engine.close();
  }
}
