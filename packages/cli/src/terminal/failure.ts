/**
 * The errors of the commands, and the one line that any error is printed as. A message never contains a key or a
 * value, and control characters in it, such as those of a file name, are escaped.
 */
import { getSystemErrorMap } from 'node:util';

import { CodedError, errorCode } from '@htkv/engine';
import { reasonOf, withoutPassword } from '@htkv/store/internal';

import { withoutControls } from './printable.ts';

/** The command line is wrong. Nothing was done. */
export function usage(message: string): CodedError {
  return new CodedError('CLI_USAGE', message);
}

/** `what`, a command or an option, does not work with `--url`. */
export function needsDirectory(what: string): CodedError {
  return usage(`${what} requires --data-dir and cannot be used with --url`);
}

export function keyNotFound(hint?: string): CodedError {
  return new CodedError('CLI_KEY_NOT_FOUND', `there is no such key${hint === undefined ? '' : `; ${hint}`}`);
}

/** The condition of a write did not hold. */
export function conditionFailed(): CodedError {
  return new CodedError(
    'CLI_CONDITION',
    'the condition (--if-version, --if-absent or --if-present) is not met; nothing was changed',
  );
}

/** An import that may replace nothing has found a key of the file in the store. */
export function keyTaken(): CodedError {
  return new CodedError(
    'CLI_CONDITION',
    'a key already exists in the store or appears twice in the file; ' +
      'use --existing keep or --existing replace',
  );
}

/** The command was interrupted and ended cleanly. */
export function interrupted(): CodedError {
  return new CodedError('CLI_INTERRUPTED', 'interrupted; the command stopped cleanly');
}

/** Adds advice to a lock error, for a command that could have run beside a process that shares the directory. */
export function notShared(error: unknown): unknown {
  if (!(error instanceof CodedError) || error.code !== 'STORAGE_LOCKED') return error;
  const advice =
    'stop that process, use --url if it is a server, or have it use open(), which lets this command run beside it';
  return new CodedError(error.code, `${error.problem}; ${advice}`, { details: error.details, cause: error });
}

/** A check has found damage. */
export function damageFound(count: number): CodedError {
  return new CodedError(
    'CLI_DAMAGE_FOUND',
    `the store is damaged in ${count} ${count === 1 ? 'place' : 'places'}; ` +
      'to recover, see docs/operate/damage.md',
  );
}

export function passwordWrong(): CodedError {
  return new CodedError('CLI_PASSWORD_WRONG', 'the old password is wrong, or there is no such user');
}

export function apiKeyNotFound(): CodedError {
  return new CodedError('AUTH_API_KEY_NOT_FOUND', 'there is no such API key');
}

export function userNotFound(): CodedError {
  return new CodedError('AUTH_USER_NOT_FOUND', 'there is no such user');
}

/** The store has no manifest, so only its other files can be inspected. */
export function noManifest(directory: string): CodedError {
  return new CodedError(
    'CLI_DAMAGE_FOUND',
    `the store in ${directory} has no manifest file; see docs/operate/damage.md`,
    {
      details: { path: directory },
    },
  );
}

/** The requested record, segment or file does not exist. */
export function notInStore(what: string): CodedError {
  return new CodedError('CLI_PLACE_NOT_FOUND', `there is no ${what}`);
}

/** The user answered a confirmation with no. */
export function declined(): CodedError {
  return new CodedError('CLI_DECLINED', 'cancelled; nothing was changed');
}

/** The target already exists. */
export function targetTaken(path: string, advice: string): CodedError {
  return new CodedError('CLI_TARGET_TAKEN', `${path} already exists; ${advice}`, {
    details: { path },
  });
}

/** The target would become a file of a store, which would then refuse to open. */
export function targetInsideStore(path: string, dataDir: string): CodedError {
  return new CodedError(
    'CLI_TARGET_TAKEN',
    `${path} is inside the store ${dataDir}; choose a path outside the store`,
    { details: { path } },
  );
}

/** The input is malformed. `location` says where, as in `line 7`. */
export function malformedInput(location: string, problem: string): CodedError {
  return new CodedError('CLI_INPUT', `${location}: ${problem}`);
}

/** Reading an input failed. */
export function inputFailure(message: string, cause: unknown): CodedError {
  const reason = reasonOf(cause);
  const words = [...getSystemErrorMap().values()].find(([code]) => code === reason)?.[1];
  return new CodedError('CLI_INPUT', `${message}${words === undefined ? '' : `: ${words}`} (${reason})`, {
    cause,
  });
}

/** Writing the output failed, for another reason than that its reader closed it. */
export function outputFailure(cause: unknown): CodedError {
  const reason = reasonOf(cause);
  const { path } = (cause ?? {}) as { readonly path?: unknown };
  const where = reason === 'ENOENT' && typeof path === 'string' ? `, at ${path}` : '';
  return new CodedError('CLI_OUTPUT', `cannot write the output: ${reason}${where}`, { cause });
}

/** The code that an error is reported with; unexpected errors have one, too. */
export function reportedCode(error: unknown): string {
  // By name, so that the reader of files is only loaded by the commands that use it.
  if (error instanceof Error && error.name === 'MalformedFile') return 'CLI_INPUT';
  return errorCode(error) ?? 'CLI_UNEXPECTED';
}

/** The line that is printed for an error, with its line end. */
export function errorLine(error: unknown): string {
  return `error: ${withoutControls(withoutPassword(messageOf(error)))} (${reportedCode(error)})\n`;
}

/** The message, with a command-line remedy where the library's advises a program. */
function messageOf(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  const code = errorCode(error);
  if (code === 'SERVER_TOKEN') return `${message}. With htkvctl, set HTKV_TOKEN to a valid token`;
  // A lock error without a remedy is a command's own, and has its advice already.
  if (code === 'STORAGE_LOCKED' && error instanceof CodedError && error.remedy !== undefined)
    return error.withRemedy(
      'this command needs exclusive access, so stop every process that has the directory open, ' +
        'or use --url if it is a server and the command has that option',
    ).message;
  if (code === 'CRYPTO_KEY_UNKNOWN' && 'keyId' in ((error as CodedError).details ?? {}))
    return (
      'wrong master key: the users in this store were written with a different key; ' +
      'check --master-key-file or HTKV_MASTER_KEY (for rewrap, --old-master-key-file)'
    );
  return message;
}
