/** The jobs of the cold tier of a running server. */
import { Buffer } from 'node:buffer';

import { CodedError } from '@htkv/engine';

import type { ServerLocation } from '../context/store-location.ts';
import { requestAdmin } from './server-admin.ts';

interface Failure {
  readonly error?: string;
  readonly code?: string;
  readonly keys?: readonly string[];
}

/** Resolves with the result of `/admin/tier` plus `path`. Rejects with the job's code, and its `keys` if it names any. */
export async function askTier<Result>(
  location: ServerLocation,
  method: 'GET' | 'POST',
  path: string,
): Promise<Result> {
  const response = await requestAdmin(location, method, `tier${path}`);
  const body = (await response.json().catch(() => undefined)) as Failure | undefined;
  // A long job sends status 200 before it ends, so a failure shows only in the body.
  if (body?.code !== undefined && body.error !== undefined)
    throw Object.defineProperty(new CodedError(body.code, body.error), 'keys', { value: keysOf(body) });
  if (!response.ok)
    throw new CodedError(
      'CLIENT_NO_STORE',
      `unexpected response with HTTP status ${response.status}; check that --url points to an htkv server`,
    );
  if (body === undefined) {
    const message =
      `the server at ${location.url} did not send the result of the tier command, ` +
      'which may still be running; see the server log';
    throw new CodedError('CLIENT_UNREACHABLE', message);
  }
  return body as Result;
}

export function keysOf({ keys = [] }: Pick<Failure, 'keys'>): Uint8Array[] {
  return keys.map((key) => Buffer.from(key, 'base64'));
}
