/** Reads a store with all its values: those that a tier has moved come from the bucket that the environment names. */
import { CodedError, errorCode, SingleNodeEngine, type KvStore } from '@htkv/engine';

import { bucketOf, withBucket } from './bucket.ts';
import type { Io } from './io.ts';
import { isNodeDirectory, valuesAtOtherNodes } from './node-directory.ts';
import { readPlace, type StorePlace } from './store-place.ts';

/** As `readPlace`. Throws `STORAGE_VALUE_OUTSIDE` if a value is needed from a bucket that nothing names. */
export function readValues<Result>(
  { env }: Io,
  place: StorePlace,
  use: (store: KvStore) => Promise<Result>,
): Promise<Result> {
  return readPlace(place, async (store) => {
    if (!(store instanceof SingleNodeEngine) || !store.stats().hasValuesOutside) return use(store);
    const isNode = isNodeDirectory(store);
    if (!isNode && env['S3_ENDPOINT'] !== undefined && env['S3_BUCKET'] !== undefined) {
      return withBucket(store, bucketOf({}, env), use);
    }
    try {
      return await use(store);
    } catch (error) {
      const code = errorCode(error);
      if (code?.endsWith('_VALUE_OUTSIDE') !== true) throw error;
      if (isNode) throw valuesAtOtherNodes();
      const message = 'a value lies in object storage: expected S3_ENDPOINT and S3_BUCKET in the environment';
      throw new CodedError(code, message, { cause: error });
    }
  });
}
