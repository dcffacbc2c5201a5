/** What the errors of `pg` mean for a call: whether to repeat it, whether it may have had an effect, and what to tell the caller. */
import { CodedError, errorCode } from '@htkv/state';
import { reasonOf, stateLost, storeSealed } from '@htkv/store/internal';

import { STATE_LOST } from '../schema/past-states.ts';
import { SEALED } from '../schema/seal.ts';
import { ConnectionLost } from './connection.ts';

export const READ_ONLY = '25006';

/** A lost or refused connection, a server that starts or stops, a conflict with recovery, or a lock timeout. */
const TRANSIENT_STATE = /^(?:08|57P0[1235]|53300|55P03|40001|40P01)/;
/** PgBouncer reports every error as a violation of the protocol. */
const REFUSED_BY_POOLER =
  /authentication failed|no such (?:user|database)|not allowed|SSL required|unsupported startup/i;
/** Anything else that ends a connection attempt is permanent, such as an untrusted certificate. */
const NETWORK_CODE = /^E(?:CONN|PIPE|TIMEDOUT|HOST|NET|NOTFOUND|AI_AGAIN|ADDRNOTAVAIL|MFILE)/;

interface ServerError {
  readonly severity?: string;
  /** The routines that were running. */
  readonly where?: string;
  readonly detail?: string;
  readonly syscall?: string;
}

/** The SQL state, if the server has sent the error. */
export function stateOf(error: unknown): string | undefined {
  return (error as ServerError).severity === undefined ? undefined : errorCode(error);
}

export function isTransient(error: unknown, wasSent: boolean): boolean {
  const state = stateOf(error);
  if (state !== undefined) return TRANSIENT_STATE.test(state) && !REFUSED_BY_POOLER.test(reasonOf(error));
  if (wasSent || error instanceof ConnectionLost || (error as ServerError).syscall === 'connect') return true;
  return NETWORK_CODE.test(errorCode(error) ?? '') || reasonOf(error).startsWith('Connection terminated');
}

/** Such an error leaves the connection usable. */
export function isNotFoundOrForbidden(error: unknown): boolean {
  return /^(?:42|3F)/.test(stateOf(error) ?? '');
}

/** Whether a commit that was sent has certainly had no effect: its procedure has not begun, or its first transaction has failed. */
export function isRolledBack(error: unknown): boolean {
  const { where } = error as ServerError;
  if (where !== undefined) return where.includes('htkv_apply');
  return isNotFoundOrForbidden(error) || stateOf(error) === READ_ONLY;
}

export function storeClosed(): CodedError {
  return new CodedError('CLIENT_CLOSED', 'the store is closed');
}

export function unreachable(cause: unknown): CodedError {
  return failure(
    'CLIENT_UNREACHABLE',
    'cannot reach PostgreSQL',
    cause,
    'check the URL, and that the server is running',
  );
}

export function commitUnknown(cause: unknown): CodedError {
  return failure('CLIENT_COMMIT_UNKNOWN', 'PostgreSQL may or may not have applied the write', cause);
}

/** For a permanent error of a call that has had no effect. */
export function refused(cause: unknown): CodedError {
  if (reasonOf(cause).includes('client password must be'))
    return new CodedError(
      'POSTGRES_REFUSED',
      'PostgreSQL requires a password; set PGPASSWORD, or put it in the URL',
      { cause },
    );
  switch (stateOf(cause) ?? '') {
    case READ_ONLY:
      return failure('STORAGE_READ_ONLY', 'PostgreSQL is read-only', cause, 'connect to the primary');
    case SEALED:
      return storeSealed((cause as ServerError).detail!, cause);
    case STATE_LOST:
      return stateLost(cause);
    case '53100':
      return failure('STORAGE_NO_SPACE', 'PostgreSQL has no space', cause, 'enlarge its disk');
    case '3F000':
    case '42P01':
      return failure('STORAGE_NOT_FOUND', 'the schema has no store', cause, 'open it again');
    case '42883':
      return failure('POSTGRES_FORMAT', 'the store was removed, or upgraded by a newer release', cause);
    case '42501':
      return failure(
        'POSTGRES_REFUSED',
        'the role lacks a privilege',
        cause,
        'see docs/operate/postgres.md#roles',
      );
    case '':
      return failure('POSTGRES_REFUSED', 'cannot connect to PostgreSQL', cause);
    default:
      return failure('POSTGRES_REFUSED', 'PostgreSQL has refused the call', cause);
  }
}

function failure(code: string, problem: string, cause: unknown, remedy?: string): CodedError {
  // Each address of a host has an error of its own, and their sum has no message.
  const reason = ((cause instanceof AggregateError ? cause.errors[0] : cause) as Error).message;
  const message = `${problem}: ${reason}${remedy === undefined ? '' : `; ${remedy}`}`;
  return new CodedError(code, message, { cause, details: { state: stateOf(cause) } });
}
