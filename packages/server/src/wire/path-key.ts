/**
 * Keys in the path of a URL: any bytes, percent-encoded, slashes included. The router decodes paths as UTF-8 and refuses other
 * bytes, so keys are kept from it.
 */
import { Buffer } from 'node:buffer';

import type { FastifyRequest } from 'fastify';

import { invalidRequest } from '../base/http-failure.ts';
import { bytesOfText, type ByteEncoding } from './byte-text.ts';

/** The routes that end in a key. */
const BEFORE_KEY = /^\/(?:ns\/[^/?]+\/)?(?:kv|values|counters)\//;

/** Encodes the key of `url` once more, so that the router gives it back as it came. */
export function protectKey(url: string): string {
  if (!url.includes('%')) return url;
  const start = BEFORE_KEY.exec(url)?.[0].length;
  if (start === undefined) return url;
  const query = url.indexOf('?', start);
  const end = query === -1 ? url.length : query;
  return url.slice(0, start) + url.slice(start, end).replaceAll('%', '%25') + url.slice(end);
}

/** The key as it stands in the path, for messages. */
export function pathKey({ params }: Pick<FastifyRequest, 'params'>): string {
  return (params as { readonly '*': string })['*'];
}

/** The key of a request to a path that ends in `*`. `encoding` is that of the percent-decoded text. */
export function keyOf(request: Pick<FastifyRequest, 'params'>, encoding: ByteEncoding = 'utf8'): Uint8Array {
  const bytes = percentDecoded(pathKey(request));
  return encoding === 'utf8' ? bytes : bytesOfText(Buffer.from(bytes).toString('latin1'), encoding);
}

function percentDecoded(path: string): Uint8Array {
  // Node reads a URL as Latin-1, one character for each byte.
  const bytes = Buffer.from(path, 'latin1');
  let end = bytes.indexOf(0x25);
  if (end === -1) return bytes;
  for (let index = end; index < bytes.length; index += 1) {
    if (bytes[index] === 0x25) {
      const digits = path.slice(index + 1, index + 3);
      if (!/^[0-9a-fA-F]{2}$/.test(digits)) {
        throw invalidRequest('invalid percent-encoding in the key; write a literal % as %25');
      }
      bytes[end] = Number.parseInt(digits, 16);
      index += 2;
    } else bytes[end] = bytes[index]!;
    end += 1;
  }
  return bytes.subarray(0, end);
}
