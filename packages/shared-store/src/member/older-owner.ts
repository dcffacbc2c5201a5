/** An owner of 0.8.0 or earlier does not look for receipts in buckets, so it would repeat a write that has its receipt there. */
import { BUCKET_PREFIX, prefixOfSystem, RECEIPT_KEYS } from '@htkv/store/internal';

import type { Link, Request, Write } from '../protocol/requests.ts';

/** If the store has buckets, repeated writes are dated back. That owner then reports their outcome as unknown, unless it finds a receipt. */
export function withoutBuckets(call: Link['call']): Link['call'] {
  let hasBuckets: Promise<boolean> | undefined;
  return (request, timeout) => {
    const { once } = request as Write;
    if (once?.isRepeated === true) hasBuckets ??= call(countOfBuckets()).then((count) => count !== 0);
    if (hasBuckets === undefined) return call(request, timeout);
    // Later calls wait too, which keeps their order.
    return hasBuckets.then((has) => {
      timeout?.throwIfAborted();
      const isDoubtful = has && once?.isRepeated === true;
      return call(isDoubtful ? ({ ...request, once: { ...once, sentAt: 0 } } as Request) : request, timeout);
    });
  };
}

function countOfBuckets(): Request {
  const prefix = prefixOfSystem(RECEIPT_KEYS.system).add(BUCKET_PREFIX);
  return { type: 'count', isSystem: true, range: { prefix, limit: 1 } };
}
