export type { BackupLocation, BucketOptions, BucketSettings } from './bucket/open-bucket.ts';
export type { BackupKeys } from './format/piece.ts';
export { listBackups } from './restore/list-backups.ts';
export type { BackupLine, BackupSource, TimeRange } from './restore/list-backups.ts';
export { restoreBackup, restorePrefix, verifyBackup } from './restore/restore-backup.ts';
export type { PrefixOptions, PrefixReport, RestoreOptions } from './restore/restore-backup.ts';
export type { RestorePoint, RestoreReport } from './restore/restore-run.ts';
export { continuousBackup } from './ship/choose-backup.ts';
export type { BackupStats, ContinuousBackup, ContinuousBackupOptions } from './ship/continuous-backup.ts';
