/** Errors with their HTTP status. `code` is stable, and `message` is for people. */
import { CodedError } from '@htkv/engine';

export class HttpFailure extends CodedError {
  readonly statusCode: number;
  readonly headers: Readonly<Record<string, string>>;

  constructor(
    statusCode: number,
    code: string,
    message: string,
    headers: Readonly<Record<string, string>> = {},
  ) {
    super(code, message);
    this.statusCode = statusCode;
    this.headers = headers;
  }
}

export function invalidRequest(message: string): HttpFailure {
  return new HttpFailure(400, 'SERVER_REQUEST_INVALID', message);
}

/** `key` is shown as it was in the URL. */
export function keyNotFound(key: string): HttpFailure {
  return new HttpFailure(404, 'KEY_NOT_FOUND', `Key '${key}' not found`);
}

export function conditionFailed(): HttpFailure {
  return new HttpFailure(
    412,
    'SERVER_CONDITION',
    'the If-Match or If-None-Match condition failed; nothing was changed',
  );
}

export function notSupported(what: string): HttpFailure {
  return new HttpFailure(
    501,
    'SERVER_NOT_SUPPORTED',
    `the store behind this server does not support ${what}`,
  );
}

export function inProgressElsewhere(): HttpFailure {
  return new HttpFailure(
    503,
    'SERVER_BUSY',
    'a request with this Idempotency-Key is still in progress; try again',
    {
      'retry-after': '1',
    },
  );
}
