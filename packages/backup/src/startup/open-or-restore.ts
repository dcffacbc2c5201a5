/** How a server, and `open`, get their store when they have a backup. */
import { nodeEnvironment, type KvStore } from '@htkv/engine';
import { finishReplacement } from '@htkv/engine/internal';
import { errorCode, type CodedError } from '@htkv/state';

import { locationWord, shellWord } from '../base/shell-words.ts';
import { openBucket } from '../bucket/open-bucket.ts';
import { restoreDirectory, type RestoreOptions } from '../restore/restore-directory.ts';
import type { RestoreReport } from '../restore/restore-run.ts';
import { withRetries } from '../restore/retries.ts';
import { awaitVacancy, holderOfDirectory } from '../ship/claim.ts';
import { requireCurrent } from './require-current.ts';

export interface Opener<Store> {
  /** Opens the store with these options in addition to its own. */
  readonly open: (options: { readonly createIfMissing?: false }) => Promise<Store>;
  /** Called if the store was missing; without a report if the location has no backup either. */
  readonly onRestore: (report: RestoreReport | undefined) => void;
  /** Replaces the restore of a directory that has no store; `error` is the failure to open it. */
  readonly onMissing?: ((error: unknown) => Promise<Store>) | undefined;
}

/**
 * Opens the store in `dataDir`, and restores it first if it is missing. A new store is created only if the
 * location is known to have no backup, so a failure leaves the directory without one.
 */
export async function openOrRestore<Store extends KvStore>(
  options: RestoreOptions,
  { open, onRestore, onMissing }: Opener<Store>,
): Promise<Store> {
  finishReplacement(options.dataDir);
  let store: Store;
  try {
    store = await open({ createIfMissing: false });
  } catch (error) {
    // A restore that was killed leaves an incomplete store. The next one refuses any other.
    if (errorCode(error) !== 'STORAGE_NOT_FOUND' && errorCode(error) !== 'STORAGE_INCOMPLETE') throw error;
    if ((error as CodedError).details['isCopy'] === true) throw error;
    if (onMissing !== undefined) return onMissing(error);
    await requireVacant(options);
    onRestore(await restoreIfAny(options));
    return open({});
  }
  await requireCurrent(store, options).catch(async (error: unknown) => {
    await store.close();
    throw error;
  });
  return store;
}

/** A restore beside a running store would lack its last writes, and could not ship. */
async function requireVacant(options: RestoreOptions): Promise<void> {
  const { from, dataDir, signal = new AbortController().signal } = options;
  const environment = nodeEnvironment();
  const bucket = await openBucket(from, options);
  bucket.attempt = (request) => withRetries(request, signal, environment);
  try {
    await awaitVacancy(bucket, await bucket.catalog(), {
      holder: holderOfDirectory(dataDir),
      environment,
      signal,
    });
  } finally {
    bucket.close();
  }
}

function restoreIfAny(options: RestoreOptions): Promise<RestoreReport | undefined> {
  return restoreDirectory(options).catch((error: CodedError) => {
    const [from, dataDir] = [locationWord(options.from), shellWord(options.dataDir)];
    if (errorCode(error) === 'BACKUP_AMBIGUOUS')
      throw error.withRemedy(
        `run \`htkvctl restore --from ${from} --line LINE ${dataDir}\`, or delete the others with \`htkvctl backups prune --from ${from} --line OTHER\`, and start again`,
      );
    if (errorCode(error) === 'BACKUP_WRONG_KEY' && options.masterKey !== undefined)
      throw error.withRemedy(
        `provide the master key that the backup was written with. If it predates encryption, run \`htkvctl restore --from ${from} --allow-unencrypted ${dataDir}\`, and start again`,
      );
    if (errorCode(error) !== 'BACKUP_NOT_FOUND') throw error;
    return undefined;
  });
}
