/**
 * The exit codes of all commands. Scripts rely on them: a number never changes its meaning, and a failure without a
 * number of its own is 1. The README and `--help` show the same list.
 */

/** The exit codes. */
export const ExitCode = {
  /** Success; also if the reader of the output closed it early. */
  ok: 0,
  /** The operation failed. */
  failed: 1,
  /** The command line was invalid; nothing was changed. */
  usage: 2,
  /** The key, user, API key, backup or restore point was not found. */
  notFound: 3,
  /** Another process has the store open for writing. */
  locked: 4,
  /** The store, or the backup, is damaged. */
  corrupt: 5,
  /** A write condition was not met; nothing was changed. */
  conflict: 6,
  /** The command was interrupted and ended cleanly. */
  interrupted: 130,
} as const;

export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

/** The exit code for an error that carries `errorCode`. */
export function exitCodeFor(errorCode: string): ExitCode {
  switch (errorCode) {
    case 'CLI_USAGE':
    case 'VALIDATION_TYPE':
    case 'VALIDATION_RANGE':
      return ExitCode.usage;
    case 'BACKUP_NOT_FOUND':
    case 'BACKUP_OUT_OF_RANGE':
    case 'CLI_KEY_NOT_FOUND':
    case 'CLI_PLACE_NOT_FOUND':
    case 'AUTH_USER_NOT_FOUND':
    case 'AUTH_API_KEY_NOT_FOUND':
      return ExitCode.notFound;
    case 'STORAGE_LOCKED':
      return ExitCode.locked;
    case 'BACKUP_DAMAGED':
    case 'CLI_BACKUP_DAMAGED':
    case 'CLI_DAMAGE_FOUND':
    case 'STORAGE_CORRUPT':
      return ExitCode.corrupt;
    case 'CLI_CONDITION':
      return ExitCode.conflict;
    case 'CLI_INTERRUPTED':
      return ExitCode.interrupted;
    default:
      return ExitCode.failed;
  }
}
