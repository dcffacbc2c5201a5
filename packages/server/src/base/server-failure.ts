/** The response to a request that was refused or failed: status, and `{ error, code }`. */
import type { Socket } from 'node:net';

import { errorCode, type CodedError } from '@htkv/engine';
import type { FastifyError, FastifyReply, FastifyRequest } from 'fastify';

import { HttpFailure } from './http-failure.ts';

/** Errors of the store that a client can act on. Their messages have no keys, values or secrets. */
const STATUS_OF_STORE: Readonly<Record<string, number>> = {
  VALIDATION_TYPE: 400,
  VALIDATION_RANGE: 400,
  AUTH_PASSWORD_REFUSED: 400,
  AUTH_API_KEY_NOT_FOUND: 404,
  AUTH_USER_NOT_FOUND: 404,
  AUTH_USERNAME_TAKEN: 409,
  AUTH_API_KEY_EXPIRED: 409,
  ENGINE_UNSUPPORTED: 501,
  NAMESPACES_NOT_FOUND: 404,
  NAMESPACES_EXISTS: 409,
  NAMESPACES_NO_EXPIRY: 400,
  NAMESPACES_NOT_SHARDED: 400,
  NAMESPACES_VALUE_TOO_LARGE: 413,
  NAMESPACES_TOO_MANY: 507,
  NAMESPACES_FULL: 507,
  ENGINE_NOT_A_COUNTER: 409,
  ENGINE_COUNTER_RANGE: 409,
  ENGINE_SEQUENCE_COMPACTED: 410,
  STORAGE_BATCH_TOO_LARGE: 413,
  STORAGE_NOT_OPENER: 501,
  STORAGE_NOT_ORDERED: 501,
  STORAGE_READ_ONLY: 403,
  ENGINE_CONFLICT: 503,
  ENGINE_SNAPSHOT_LOST: 503,
  ENGINE_CLOSED: 503,
  ENGINE_POISONED: 503,
  ENGINE_COMMIT_UNKNOWN: 503,
  CLUSTER_UNAVAILABLE: 503,
  CLUSTER_OUTCOME_UNKNOWN: 503,
  CLUSTER_VALUE_UNAVAILABLE: 503,
  CLUSTER_CLOSED: 503,
  CLUSTER_COMMIT_TOO_LARGE: 413,
  CLUSTER_NO_SPACE: 507,
  SHARDING_BATCH_UNFINISHED: 500,
  STORAGE_BUSY: 503,
  STORAGE_NO_SPACE: 507,
  TIERING_UNAVAILABLE: 503,
  STORAGE_FULL: 507,
  STORAGE_ORDER_FULL: 507,
};

/** Replacements for messages that may name local files. The originals go to the log. */
const PUBLIC_MESSAGES: Readonly<Record<string, string>> = {
  STORAGE_NO_SPACE: "the server's disk is full; the write was not applied",
  STORAGE_READ_ONLY: 'the store is read-only',
  STORAGE_NOT_OPENER:
    'this operation is not available, because the server does not run in the thread that opened the store',
  STORAGE_BUSY: 'the store is busy; try again',
  ENGINE_POISONED: 'the store is read-only after a failed write; see the server log',
  ENGINE_COMMIT_UNKNOWN: 'the write failed, but may have been applied; see the server log',
  CLUSTER_CLOSED: 'this node has shut down; try another node',
  CLUSTER_OUTCOME_UNKNOWN: 'the write timed out, but may still be applied',
};

/** Error codes for the refusals that Fastify makes itself, by status. */
const REFUSALS: Readonly<Record<number, string>> = {
  413: 'SERVER_BODY_TOO_LARGE',
  415: 'SERVER_MEDIA_TYPE',
};

/** A body that is refused as too large is read and discarded if it states a length up to this. */
const DISCARDED_BYTES_MAX = 256 * 2 ** 20;
/** How long a connection that is closing still discards a refused body. */
const LINGER_MS = 30_000;

export interface ErrorResponse {
  readonly status: number;
  readonly code: string;
  readonly message: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export function responseTo(error: unknown): ErrorResponse {
  if (error instanceof HttpFailure) {
    const { statusCode, code, message, headers } = error;
    return { status: statusCode, code, message, headers };
  }
  const code = errorCode(error) ?? 'INTERNAL_ERROR';
  const { message, statusCode = 500 } = error as FastifyError;
  const status = STATUS_OF_STORE[code];
  if (status !== undefined) {
    const replaced = PUBLIC_MESSAGES[code];
    return { status, code, message: replaced === undefined ? message : replaced + remarkOnTokens(error) };
  }
  if (statusCode >= 400 && statusCode < 500) {
    const reported = statusCode === 415 ? 'Content-Type must be application/json' : message;
    return { status: statusCode, code: REFUSALS[statusCode] ?? 'SERVER_REQUEST_INVALID', message: reported };
  }
  // The message may name files of this machine; it is in the log.
  const reported = code.startsWith('FST_') ? 'INTERNAL_ERROR' : code;
  return {
    status: 500,
    code: reported,
    message: `internal server error; see the server log${remarkOnTokens(error)}`,
  };
}

/** A revocation that fails may have ended the tokens. A message that replaces its own has to say so too. */
function remarkOnTokens(error: unknown): string {
  const haveEnded = (error as Partial<CodedError>).details?.['haveTokensEnded'];
  if (haveEnded === undefined) return '';
  return haveEnded === true
    ? '. The tokens were invalidated despite this error, so the affected API keys no longer work'
    : '. The tokens may still be valid; fix the cause, then repeat the request to revoke them';
}

export function sendFailure(error: unknown, request: FastifyRequest, reply: FastifyReply): FastifyReply {
  const { status, code, message, headers = {} } = responseTo(error);
  // Fastify closes the connection if a body is refused, and a client that is still sending would only see a reset, above all on Windows.
  const isDiscardable = status === 413 && Number(request.headers['content-length']) <= DISCARDED_BYTES_MAX;
  if (code === 'SERVER_BUSY' || isDiscardable) {
    void reply.removeHeader('connection');
    if (!reply.raw.shouldKeepAlive && !request.raw.complete) lingerOnClose(request.raw.socket);
  }
  logFailure(error, request);
  return reply
    .code(status)
    .headers({ 'x-request-id': request.id, ...headers })
    .type('application/json')
    .send({ error: message, code });
}

export function logFailure(error: unknown, request: Pick<FastifyRequest, 'id' | 'raw' | 'log'>): void {
  const { status, code, message } = responseTo(error);
  const reqId = request.id;
  const hasLeft = code === 'ECONNRESET' && request.raw.readableAborted;
  // A namespace at its limit is the client's concern, and no failure of the server.
  const isQuota = status === 507 && code.startsWith('NAMESPACES_');
  const isExpected = code === 'SERVER_STOPPING' || status === 501 || hasLeft || isQuota;
  // These errors come in floods, so they are logged without a stack trace.
  if (code === 'SERVER_BUSY' || code === 'CLUSTER_UNAVAILABLE') request.log.warn({ reqId }, message);
  else if (isExpected) request.log.debug({ reqId }, message);
  else if (status >= 500) request.log.error({ reqId, err: error }, 'request failed');
}

/** If the client has asked for it, Node closes both directions after the response. This leaves the incoming one to the client. */
function lingerOnClose(socket: Socket): void {
  socket.destroySoon = () => {
    const timer = setTimeout(() => socket.destroy(), LINGER_MS).unref();
    socket.once('close', () => clearTimeout(timer)).end();
  };
}
