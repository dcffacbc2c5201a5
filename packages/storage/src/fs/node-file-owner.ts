/**
 * Root that writes to another user's store, as a cron job or `sudo htkvctl` does, gives that user the files that it creates. Else the
 * user could not open the store again. The lock file gets the owner of the manifests, and every other file that of the lock file, which
 * each thread finds without a listing.
 */
import { fchownSync, lstatSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { LOCK_FILE_NAME, parseStoreFileName } from '../format/file-names.ts';

/** `descriptor` is of the file `path`, which was just created. Does nothing unless the process runs as root. */
export function inheritOwner(path: string, descriptor: number): void {
  if (process.geteuid?.() !== 0) return;
  const directory = dirname(path);
  try {
    const model = basename(path).startsWith(LOCK_FILE_NAME)
      ? readdirSync(directory).find((name) => parseStoreFileName(name).kind === 'manifest')
      : LOCK_FILE_NAME;
    const status =
      model === undefined ? undefined : lstatSync(join(directory, model), { throwIfNoEntry: false });
    if (status !== undefined && status.uid !== 0) fchownSync(descriptor, status.uid, status.gid);
  } catch {
    // Some file systems and containers let no one change an owner. The file is usable all the same.
  }
}
