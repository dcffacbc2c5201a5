/** What the command line and tests need beyond the public calls. Internal: it may change in each version. */
export { copyRange } from '../restore/copy-range.ts';
export type { CopiedEntry } from '../restore/copy-range.ts';
export { withRestored } from '../restore/restore-backup.ts';
export { startBackup } from '../ship/continuous-backup.ts';
