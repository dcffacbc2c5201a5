/** The errors of the client. What a server or its store refuses keeps the code that it has there. */
import { CodedError } from '@htkv/store';

export function clientClosed(): CodedError {
  return new CodedError('CLIENT_CLOSED', 'the store is closed');
}

/** The server could not be reached; nothing was changed. */
export function unreachable(url: string, cause: unknown): CodedError {
  return new CodedError(
    'CLIENT_UNREACHABLE',
    `no response from ${url}; check the URL and that the server is running`,
    { cause },
  );
}

/** The connection broke, or the time was over, after a write had been sent. */
export function commitUnknown(url: string, cause: unknown): CodedError {
  return new CodedError(
    'CLIENT_COMMIT_UNKNOWN',
    `no response from ${url} to a write; it may have been applied, so check before repeating it`,
    { cause },
  );
}

/** The error of a response with an error status. */
export function refused(status: number, body: unknown): CodedError {
  const { error, code } = (typeof body === 'object' && body !== null ? body : {}) as Record<string, unknown>;
  const isOurs = typeof error === 'string' && typeof code === 'string';
  return isOurs
    ? new CodedError(code, error, { details: { status } })
    : new CodedError(
        'CLIENT_NO_STORE',
        `the response (HTTP status ${status}) is not from an htkv server; check the URL and any proxy`,
        {
          details: { status },
        },
      );
}
