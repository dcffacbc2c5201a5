/** Starts the backup that a guest asks for. This module is loaded only then. */
export { joinHandedBackup } from '@htkv/backup/internal';
