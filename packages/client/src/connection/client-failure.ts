/** The errors of the client. What a server or its store refuses keeps the code that it has there. */
import { CodedError, errorCode } from '@htkv/store';
import { withoutPassword } from '@htkv/store/internal';

import { membersOf } from '../wire/wire.ts';
import { codeNote, whyNotSent } from './fetch-failure.ts';
import { watchNote } from './open-watches.ts';

/** Gateways send `{ error, code }` too, with codes of their own. */
const OWN_CODE = new RegExp(
  '^(?:AUTH|BACKUP|CLIENT|CLUSTER|COORDINATION|CRYPTO|DOCUMENTS|ENGINE|INVARIANT|NAMESPACES|POSTGRES|' +
    'REPLICATION|SERVER|SHARDING|STATE|STORAGE|TIERING|VALIDATION)_|^(?:KEY_NOT_FOUND|INTERNAL_ERROR)$',
);
/** How the releases report an unexpected error, which may have any code. */
const OWN_FAILURE = /^(?:internal server error; see the server log|the server failed; its log says more)/;
/** No server sends these statuses. */
const GATEWAY_STATUSES = new Set([502, 504]);

export function clientClosed(): CodedError {
  return new CodedError('CLIENT_CLOSED', 'the store is closed');
}

/** The reason with which a request is aborted, as that of `AbortSignal.timeout`. */
export function timedOut(): Error {
  return new DOMException('the request timed out', 'TimeoutError');
}

/** The server could not be reached; nothing was changed. */
export function unreachable(url: string, cause: unknown, isWrite = false): CodedError {
  const [shown, notSent] = [withoutPassword(url), whyNotSent(cause)];
  const outcome = isWrite ? ', so nothing was written' : '';
  const note = noteOnSilence(url, cause);
  const remedy = `${note === undefined ? '' : `${note}. Otherwise `}check the URL and that the server is running`;
  const message =
    notSent === undefined
      ? `no response from ${shown}${codeNote(cause)}${outcome}; ${remedy}`
      : `cannot send the request to ${shown}${outcome}: ${notSent.reason}`;
  return new CodedError('CLIENT_UNREACHABLE', message, { cause: shownCause(url, cause) });
}

/** A watch cannot continue, because it has no position that precedes the changes it may have missed. */
export function watchNotStarted(url: string, reason: string): CodedError {
  return new CodedError(
    'CLIENT_UNREACHABLE',
    `the watch of ${withoutPassword(url)} may have missed changes, because ${reason}; start a new watch, then read again`,
  );
}

/** A write was sent, and the server's answer has not arrived. */
export function commitUnknown(url: string, cause: unknown): CodedError {
  const shown = withoutPassword(url);
  const problem = isForeign(cause)
    ? `the response from ${shown} to a write is not that of an htkv server`
    : `no result from ${shown} for a write${codeNote(cause)}`;
  const note = noteOnSilence(url, cause);
  return new CodedError(
    'CLIENT_COMMIT_UNKNOWN',
    `${problem}; it may have been applied, so check before repeating it${note === undefined ? '' : `. ${note}`}`,
    { cause: shownCause(url, cause) },
  );
}

/** The error of a response with an error status. */
export function refused(status: number, body: unknown): CodedError {
  const { error, code } = membersOf(body);
  const isOurs =
    typeof error === 'string' &&
    typeof code === 'string' &&
    !GATEWAY_STATUSES.has(status) &&
    (OWN_CODE.test(code) || OWN_FAILURE.test(error));
  return isOurs ? new CodedError(code, error, { details: { status } }) : foreign({ status });
}

/** The response is not the server's answer to the request. */
export function foreign({ status, redirected }: { status: number; redirected?: boolean }): CodedError {
  const message =
    redirected === true
      ? `the request was redirected, and the response (HTTP status ${status}) is not an htkv server's answer to it; ` +
        "use the server's final URL, and check any proxy"
      : status === 413
        ? 'a proxy refused the request as too large (HTTP status 413); send less in one request, or raise the limit of the proxy'
        : `the response (HTTP status ${status}) is not from an htkv server; check the URL and any proxy`;
  return new CodedError('CLIENT_NO_STORE', message, {
    details: redirected === true ? { status, redirected } : { status },
  });
}

export function isForeign(error: unknown): error is CodedError {
  return error instanceof CodedError && error.code === 'CLIENT_NO_STORE';
}

/** Whether a request has reached another server than the one that holds its snapshot. */
export function isMisdirected(error: unknown): boolean {
  return error instanceof CodedError && error.details['status'] === 421;
}

/** A request that waits for a connection fails only by its timeout. A call that has waited for a watch to start has no cause. */
function noteOnSilence(url: string, cause: unknown): string | undefined {
  return cause === undefined || membersOf(cause)['name'] === 'TimeoutError' ? watchNote(url) : undefined;
}

/** The errors of `fetch` can quote the URL in any property, so with a password only their messages and codes are kept. */
function shownCause(url: string, cause: unknown): unknown {
  if (cause === undefined || cause instanceof CodedError || withoutPassword(url) === url) return cause;
  const { message, cause: inner } = membersOf(cause);
  const text = withoutPassword(typeof message === 'string' ? message : 'the request failed');
  return Object.assign(new Error(text), { code: errorCode(cause) ?? errorCode(inner) });
}
