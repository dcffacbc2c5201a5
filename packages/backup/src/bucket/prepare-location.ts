/** Creates the directory of a backup, but not its parent: a volume that is not mounted must not pass for an empty backup. */
import { dirname, isAbsolute } from 'node:path';
import { existsIfVisible } from '@htkv/engine/internal';
import type { ObjectStore } from '@htkv/object-store/internal';
import { CodedError } from '@htkv/state';
import { hasMembers } from '@htkv/store/internal';

import { openBucket, type BackupLocation, type BucketOptions } from './open-bucket.ts';

/** Makes no request. Rejects with `TIERING_BUCKET_MISSING`, a `TypeError` or a `RangeError`. */
export async function prepareLocation(
  location: BackupLocation,
  options: BucketOptions,
  dataDir: string,
): Promise<void> {
  const bucket = await openBucket(location, options);
  bucket.close();
  if (hasMembers<ObjectStore>(location, 'put') || !isAbsolute(bucket.location)) return;
  const parent = dirname(bucket.location);
  if (existsIfVisible(parent) === false)
    throw new CodedError(
      'TIERING_BUCKET_MISSING',
      `the parent directory of the backup location, ${parent}, does not exist; mount or create it`,
    );
  (await openBucket(location, options, dataDir)).close();
}
