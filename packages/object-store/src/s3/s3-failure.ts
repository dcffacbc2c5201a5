/** Maps the errors of the S3 client to codes. The provider's own text stays in the message, since it often names the remedy. */
import { errorCode } from '@htkv/state';

import { tieringFailure, type TieringCode } from '../base/failure.ts';

interface ClientError extends Error {
  readonly $metadata?: { readonly httpStatusCode?: number };
  readonly $response?: { readonly headers?: Readonly<Record<string, string | undefined>> };
}

/** Servers differ in their status codes, so the name of an error comes first. */
const CODE_OF_NAME: ReadonlyMap<string, TieringCode> = new Map([
  ['NoSuchKey', 'TIERING_OBJECT_MISSING'],
  ['NoSuchBucket', 'TIERING_BUCKET_MISSING'],
  ['InvalidObjectState', 'TIERING_ARCHIVED'],
  ['PreconditionFailed', 'TIERING_PREFIX_TAKEN'],
  ['CredentialsProviderError', 'TIERING_DENIED'],
  ['ExpiredToken', 'TIERING_DENIED'],
  ['ExpiredTokenException', 'TIERING_DENIED'],
  ['InvalidAccessKeyId', 'TIERING_DENIED'],
  ['InvalidToken', 'TIERING_DENIED'],
  ['SignatureDoesNotMatch', 'TIERING_DENIED'],
  ['TokenRefreshRequired', 'TIERING_DENIED'],
  ['PathStyleDomainForbidden', 'TIERING_REFUSED'],
  ['RequestTimeTooSkewed', 'TIERING_REFUSED'],
  ['SecondLevelDomainForbidden', 'TIERING_REFUSED'],
  // These have status 400, and a later attempt may succeed.
  ['BadDigest', 'TIERING_UNAVAILABLE'],
  ['IncompleteBody', 'TIERING_UNAVAILABLE'],
  ['KMS.ThrottlingException', 'TIERING_UNAVAILABLE'],
  ['RequestTimeout', 'TIERING_UNAVAILABLE'],
  ['ThrottlingException', 'TIERING_UNAVAILABLE'],
]);
const TRANSIENT_STATUSES: ReadonlySet<number> = new Set([408, 409, 429]);
const TEXT_LENGTH_MAX = 400;
const CHECK_ENDPOINT =
  "check the endpoint (it must not contain the bucket's name), the addressing option and any proxy";

export type S3Action = 'read' | 'write' | 'remove' | 'list';

export function statusOf(error: unknown): number | undefined {
  return (error as ClientError | undefined)?.$metadata?.httpStatusCode;
}

/** A successful response that S3 would not have sent. */
export class ForeignResponse extends Error {
  constructor(found: string, expected: string) {
    super(`responded with ${found}, which is not ${expected} from S3`);
  }
}

/** `what` names the object. */
export function s3Failure(action: S3Action, what: string, endpoint: string, cause: unknown): Error {
  const error = cause as ClientError;
  if (cause instanceof ForeignResponse) {
    const message = `cannot ${action} ${what}: ${endpoint} ${cause.message}; ${CHECK_ENDPOINT}`;
    return tieringFailure('TIERING_UNAVAILABLE', message, cause);
  }
  const status = statusOf(error);
  const name = status === undefined ? (errorCode(error) ?? error.name) : `${error.name} ${status}`;
  const parts = [name, textOf(error), adviceFor(action, error)].filter((part) => part !== undefined);
  // A listing is the first request, so it is the one that meets a wrong endpoint.
  const subject = action === 'list' || isMisdirected(action, error) ? `${what} at ${endpoint}` : what;
  return tieringFailure(codeOf(action, error), `cannot ${action} ${subject}: ${parts.join('; ')}`, cause);
}

function codeOf(action: S3Action, error: ClientError): TieringCode {
  const status = statusOf(error);
  // Without this permission AWS returns 403 for an absent object, and a read needs it for nothing else.
  if (action === 'read' && status === 403 && error.message.includes('s3:ListBucket')) {
    return 'TIERING_OBJECT_MISSING';
  }
  if (action === 'list' && error.name === 'NoSuchKey') return 'TIERING_REFUSED';
  const code = CODE_OF_NAME.get(error.name);
  if (code !== undefined) return code;
  if (status === 412) return 'TIERING_PREFIX_TAKEN';
  if (status === 401 || status === 403) return 'TIERING_DENIED';
  if (status === undefined || TRANSIENT_STATUSES.has(status)) return 'TIERING_UNAVAILABLE';
  return status === 501 || (status >= 300 && status < 500) ? 'TIERING_REFUSED' : 'TIERING_UNAVAILABLE';
}

/** One line of bounded length; undefined if it would add nothing to the name. */
function textOf(error: ClientError): string | undefined {
  if (errorCode(error) !== undefined || typeof error.message !== 'string') return undefined;
  const text = error.message.replaceAll(/[\p{Cc}\s]+/gu, ' ').trim();
  return ['', error.name, 'UnknownError'].includes(text) ? undefined : text.slice(0, TEXT_LENGTH_MAX);
}

function adviceFor(action: S3Action, error: ClientError): string | undefined {
  const status = statusOf(error);
  const region = error.$response?.headers?.['x-amz-bucket-region'];
  if (region !== undefined && /^[\w-]{1,40}$/.test(region) && (status === 301 || status === 400)) {
    return `the bucket is in the region ${region}`;
  }
  if (action === 'write' && status === 501) {
    return 'if the server does not support If-None-Match, set conditionalWrites: false, or S3_CONDITIONAL_WRITES=false';
  }
  if (error.name.endsWith('DomainForbidden')) {
    return "this server needs addressing: 'virtual-host', or S3_ADDRESSING=virtual-host";
  }
  if (action === 'read' && error.name === 'AccessDenied' && !error.message.includes('s3:')) {
    return 'without the permission s3:ListBucket, a missing object also causes this error';
  }
  return isMisdirected(action, error) ? CHECK_ENDPOINT : undefined;
}

/** The server has taken the bucket's name for that of an object, or a web server has responded. */
function isMisdirected(action: S3Action, { name, $response }: ClientError): boolean {
  return (
    (action === 'list' && name === 'NoSuchKey') || /html/i.test($response?.headers?.['content-type'] ?? '')
  );
}
