export { isDamage, isWholeValueFile, parseStoreFileName, UNFINISHED_FILE_NAME } from '@htkv/storage/internal';
export type { WrittenFile } from '@htkv/storage/internal';
export { catchDamage } from '@htkv/store/internal';
export { installBackup, keysOutOfOrder, repairOrder, salvageInto } from '../engine/backup-steps.ts';
export { readBackup, writeBackupFile } from '../portable-snapshot/backup-file.ts';
export type { BackupContents } from '../portable-snapshot/backup-file.ts';
export { withSkipHint } from '../portable-snapshot/skipped-keys.ts';
export { publicKey } from '../salvage/name-losses.ts';
export type { SalvageLoss } from '../salvage/name-losses.ts';
