/** The errors of continuous backup. Those of requests have the codes of the cold tier, `TIERING_*`. */
import { CodedError, errorCode } from '@htkv/state';

export type BackupCode =
  | 'BACKUP_AMBIGUOUS'
  | 'BACKUP_CLOSED'
  | 'BACKUP_DAMAGED'
  | 'BACKUP_GAP'
  | 'BACKUP_INCOMPLETE'
  | 'BACKUP_IN_USE'
  | 'BACKUP_NOT_FOUND'
  | 'BACKUP_NOT_RUNNING'
  | 'BACKUP_OUTDATED'
  | 'BACKUP_OUT_OF_RANGE'
  | 'BACKUP_PARTIAL_RANGE'
  | 'BACKUP_RUNNING'
  | 'BACKUP_TARGET_TAKEN'
  | 'BACKUP_UNRELATED'
  | 'BACKUP_UNSUPPORTED'
  | 'BACKUP_USERS_UNKNOWN'
  | 'BACKUP_WRONG_KEY';

type Details = CodedError['details'];

export function backupFailure(
  code: BackupCode,
  message: string,
  details: Details = {},
  cause?: unknown,
): CodedError {
  return new CodedError(code, message, { details, cause });
}

export function objectDamaged(object: string, reason: string): CodedError {
  return backupFailure('BACKUP_DAMAGED', `the backup object ${object} is damaged: ${reason}`, { object });
}

export function objectMissing(object: string): CodedError {
  return backupFailure('BACKUP_DAMAGED', `the backup object ${object} is missing`, { object });
}

/** Whether an object is missing or damaged. */
export function isLoss(error: unknown): error is CodedError {
  return errorCode(error) === 'BACKUP_DAMAGED';
}

/** A store's clock may be beyond what a `Date` can show. */
export function shownTime(time: number): string {
  return new Date(time).toJSON() ?? String(time);
}
