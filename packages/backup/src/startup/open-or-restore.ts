/** How a server, and `open`, get their store when they have a backup. */
import { errorCode } from '@htkv/state';

import { restoreDirectory, type RestoreOptions } from '../restore/restore-directory.ts';
import type { RestoreReport } from '../restore/restore-run.ts';

export interface Opener<Store> {
  /** Opens the store with these options in addition to its own. */
  readonly open: (options: { readonly createIfMissing?: false }) => Promise<Store>;
  /** Called if the directory had no store; without a report if the location has no backup either. */
  readonly onRestore: (report: RestoreReport | undefined) => void;
}

/**
 * Opens the store in `dataDir`, and restores it first if there is none. A new store is created only if the location is known to
 * have no backup, so a failure leaves the directory without one.
 */
export async function openOrRestore<Store>(
  options: RestoreOptions,
  { open, onRestore }: Opener<Store>,
): Promise<Store> {
  try {
    return await open({ createIfMissing: false });
  } catch (error) {
    // A restore that was killed leaves an incomplete store. The next one refuses any other.
    if (errorCode(error) !== 'STORAGE_NOT_FOUND' && errorCode(error) !== 'STORAGE_INCOMPLETE') throw error;
  }
  const report = await restoreDirectory(options).catch((error: Error) => {
    const from = typeof options.from === 'string' ? options.from : 'LOCATION';
    if (errorCode(error) === 'BACKUP_AMBIGUOUS')
      error.message += `; run \`htkvctl restore --from ${from} --line LINE ${options.dataDir}\`, or delete the others with \`htkvctl backups prune --from ${from} --line OTHER\`, and start again`;
    if (errorCode(error) === 'BACKUP_WRONG_KEY' && options.masterKey !== undefined)
      error.message += `; provide the master key that the backup was written with. If it predates encryption, run \`htkvctl restore --from ${from} --allow-unencrypted ${options.dataDir}\`, and start again`;
    if (errorCode(error) !== 'BACKUP_NOT_FOUND') throw error;
    return undefined;
  });
  onRestore(report);
  return open({});
}
