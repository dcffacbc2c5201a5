export { isDamage, isWholeValueFile, parseStoreFileName, UNFINISHED_FILE_NAME } from '@htkv/storage/internal';
export type { WrittenFile } from '@htkv/storage/internal';
export { installBackup, keysOutOfOrder, repairOrder } from '../engine/backup-steps.ts';
export { readBackup, writeBackupFile } from '../portable-snapshot/backup-file.ts';
export type { BackupContents } from '../portable-snapshot/backup-file.ts';
export { withSkipHint } from '../portable-snapshot/skipped-keys.ts';
