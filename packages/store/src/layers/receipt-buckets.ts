/**
 * Receipts for a store that takes no more keys. A key for each would leave guests and clients unable to overwrite or delete, so
 * they then share a fixed number of keys, the buckets. A bucket has a line for each receipt: its expiry time, id and text.
 */
import type { Entry } from '@htkv/state';

import type { Receipt } from '../input/commit-input.ts';
import { decodeText } from '../input/key-bytes.ts';

/** Part of the stored format. */
const BUCKETS = 4096;
/** No id begins with it. */
const BUCKET_PREFIX = '~';

type Bucket = Pick<Entry, 'value' | 'expiresAt'>;

/** A receipt that a store may put into a bucket, because its reader uses {@link receiptIn}. It has no line feed. */
export interface BucketedReceipt extends Receipt {
  /** Its key before any layer has added a prefix; ASCII without spaces. */
  readonly id: string;
  readonly expiresAt: number;
}

export function isBucketed(receipt: Receipt): receipt is BucketedReceipt {
  return 'id' in receipt;
}

/** The key of the bucket for `id`, by its FNV-1a hash. */
export function bucketOf(id: string): string {
  let hash = 0x811c9dc5;
  for (let index = 0; index < id.length; index += 1)
    hash = Math.imul(hash ^ id.charCodeAt(index), 0x01000193);
  return BUCKET_PREFIX + String((hash >>> 0) % BUCKETS);
}

/** The text of the receipt `id`, if `bucket` has it. */
export function receiptIn(bucket: Bucket | undefined, id: string, now: number): string | undefined {
  const line = linesOf(bucket, now).find((each) => idOf(each) === id);
  return line?.slice(line.indexOf(' ') + id.length + 2);
}

/** What `bucket` becomes with a receipt: the text that precedes the receipt's own, and its expiry time. Expired lines are dropped. */
export function bucketWith(
  bucket: Bucket | undefined,
  { id, expiresAt }: Pick<BucketedReceipt, 'id' | 'expiresAt'>,
  now: number,
): { readonly start: string; readonly expiresAt: number } {
  const others = linesOf(bucket, now).filter((line) => idOf(line) !== id);
  return {
    start: [...others, `${expiresAt} ${id} `].join('\n'),
    expiresAt: Math.max(expiresAt, bucket?.expiresAt ?? 0),
  };
}

function linesOf(bucket: Bucket | undefined, now: number): string[] {
  if (bucket === undefined) return [];
  return decodeText(bucket.value)
    .split('\n')
    .filter((line) => Number.parseInt(line, 10) > now);
}

function idOf(line: string): string | undefined {
  return line.split(' ', 2)[1];
}
