/**
 * The part of a value that a request asks for with `Range` (RFC 9110), so that an interrupted download can
 * resume.
 */
import type { IncomingHttpHeaders } from 'node:http';

import { HttpFailure } from '../base/http-failure.ts';

export interface BytePart {
  readonly start: number;
  /** The exclusive end offset. */
  readonly end: number;
}

/**
 * Undefined for the whole value, which is also the response to several ranges at once, and to those of
 * another version. Throws `SERVER_RANGE` if the value has no such part.
 */
export function partOf(
  { range, 'if-range': condition }: IncomingHttpHeaders,
  tag: string,
  length: number,
): BytePart | undefined {
  const [, first = '', last = ''] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(range ?? '') ?? [];
  // An empty value has no part, so it is sent whole.
  if (length === 0 || first + last === '' || (condition !== undefined && condition !== tag)) return undefined;
  if (first !== '' && last !== '' && Number(last) < Number(first)) return undefined;
  const start = first === '' ? Math.max(0, length - Number(last)) : Number(first);
  const end = first === '' || last === '' ? length : Math.min(length, Number(last) + 1);
  if (start < end) return { start, end };
  throw new HttpFailure(
    416,
    'SERVER_RANGE',
    `the requested range is outside the value, which is ${length} ${length === 1 ? 'byte' : 'bytes'} long`,
    {
      'content-range': `bytes */${length}`,
    },
  );
}
