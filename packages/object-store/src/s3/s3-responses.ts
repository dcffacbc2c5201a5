/**
 * Tells the successful responses of S3 from those of proxies, web servers and a server that has misread the address. The client takes
 * any success for an empty listing, for an object's bytes, or for a completed write.
 */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';

import type * as Client from '@aws-sdk/client-s3';

import { ForeignResponse } from './s3-failure.ts';

interface Response {
  statusCode: number;
  readonly headers: Readonly<Record<string, string | undefined>>;
  body: Readable;
}

/** Throws {@link ForeignResponse}. */
export type ResponseCheck = (response: Response) => void | Promise<void>;

/** The name of the first element, without its namespace. */
const ROOT = /^\s*<(?:[\w.-]+:)?([\w.-]+)/;
const PROLOGUE = /<\?[^>]*>|<!--[^]*?-->/g;
/** Some servers name the element after the operation. */
const LISTING = /^List(?:Bucket|Objects)(?:V2)?(?:Result|Response|Output)(?:V2)?$/;

/** Makes `command` check each successful response before the client reads it. */
export function checked<Command>(command: Command, check: ResponseCheck): Command {
  (command as Client.GetObjectCommand).middlewareStack.add(
    (next) => async (given) => {
      const result = await next(given);
      const response = result.response as Response;
      try {
        if (response.statusCode < 300) await check(response);
      } catch (error) {
        // An unread body would keep the process alive.
        response.body.destroy();
        throw error;
      }
      return result;
    },
    { step: 'deserialize', priority: 'low' },
  );
  return command;
}

export async function requireListing(response: Response): Promise<void> {
  const text = await textOf(response);
  if (text === undefined) return;
  const [, root = ''] = ROOT.exec(text) ?? [];
  const isListing = LISTING.test(root) || (!isPage(response) && /<Contents>\s*<Key>/.test(text));
  // A body without a length can break off unnoticed.
  const isWhole = /<\/(?:[\w.-]+:)?([\w.-]+)\s*>$/.exec(text)?.[1] === root || /^<[^<>]*\/>$/.test(text);
  if (isListing && isWhole) return;
  if (root === 'ListAllMyBucketsResult')
    throw new ForeignResponse('a list of buckets', 'a listing of objects');
  throw foreign(response, 'a complete listing of objects');
}

/** S3 confirms an upload or a deletion without a body. */
export async function requireConfirmation(response: Response): Promise<void> {
  const text = await textOf(response);
  if (text === undefined) return;
  // A server that takes the object's name for a bucket creates that bucket, and reports its location.
  const isConfirmed =
    text === ''
      ? response.headers['location'] === undefined || hasObjectTag(response)
      : hasObjectTag(response) && !isPage(response);
  if (!isConfirmed) throw foreign(response, 'a confirmation');
}

/** A server may answer a range that covers the whole object with status 200. */
export function requireRange(response: Response, offset: number): void {
  const { statusCode, headers } = response;
  const isDocument = /xml|json|^text/i.test(headers['content-type'] ?? '') && !hasObjectTag(response);
  if (isPage(response) || !(statusCode === 206 || (statusCode === 200 && !isDocument)))
    throw foreign(response, 'an object');
  const [, start = statusCode === 206 ? offset : 0] =
    /^bytes (\d+)-/.exec(headers['content-range'] ?? '') ?? [];
  if (Number(start) !== offset)
    throw new RangeError(
      'the S3 server sent other bytes than requested; check that the server and any proxy support Range requests',
    );
}

/** The body without an XML prologue; the client can still read it. Undefined for an error with a successful status, which the client then reports. */
async function textOf(response: Response): Promise<string | undefined> {
  const bytes = await buffer(response.body);
  response.body = Readable.from([bytes]);
  const text = bytes.toString().replaceAll(PROLOGUE, '').trim();
  if (ROOT.exec(text)?.[1] !== 'Error') return text;
  response.statusCode = 503;
  return undefined;
}

function isPage({ headers }: Response): boolean {
  return /html/i.test(headers['content-type'] ?? '');
}

/** Web frameworks add a weak tag to any body. */
function hasObjectTag({ headers }: Response): boolean {
  return headers['etag']?.startsWith('W/') === false;
}

function foreign({ statusCode, headers }: Response, expected: string): Error {
  const [type] = /^[\w.+-]{1,40}\/[\w.+-]{1,40}/.exec(headers['content-type'] ?? '') ?? [];
  return new ForeignResponse(`status ${statusCode}${type === undefined ? '' : ` and ${type}`}`, expected);
}
