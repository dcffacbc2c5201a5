/** What the command line, the server, `open` and tests need beyond the public calls. Internal: it may change in each version. */
export { shellWord } from '../base/shell-words.ts';
export { metered } from '../file/backup-file.ts';
export type { OnBytes, VerifiedFile } from '../file/backup-file.ts';
export { fillStore } from '../file/fill-store.ts';
export type { NewStore } from '../file/fill-store.ts';
export { folderBackup, totalOf, verifyFolderBackup } from '../file/folder-backup.ts';
export { repairAccess, repairAfterLoss } from '../file/repair-after-loss.ts';
export { unpackFile } from '../file/restore-file.ts';
export { copyRange } from '../restore/copy-range.ts';
export type { CopiedEntry } from '../restore/copy-range.ts';
export { withRestored } from '../restore/restore-directory.ts';
export { requireKnownScope } from '../restore/scope.ts';
export { startBackup } from '../ship/continuous-backup.ts';
export { takeOverLocation } from '../ship/take-location.ts';
export { awaitFirstUpload } from '../startup/first-upload.ts';
export { openOrRestore } from '../startup/open-or-restore.ts';
export { joinBackup, joinHandedBackup } from '../startup/shared-backup.ts';
export { openSharedDirectory } from '../startup/shared-directory.ts';
