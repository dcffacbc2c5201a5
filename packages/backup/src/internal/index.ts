/** What the server and the command line need beyond the public calls. Internal: it may change in each version. */
export { copyRange, withRestored } from '../restore/restore-backup.ts';
export { startBackup } from '../ship/continuous-backup.ts';
export type { ClusterSeat } from '../ship/shipper.ts';
