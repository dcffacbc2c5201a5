/** Keeps a store that begins a line, such as a restored one, from continuing an encrypted backup without its key. */
import { errorCode } from '@htkv/state';

import { backupFailure, isLoss } from '../base/failure.ts';
import type { Catalog, StoredObject } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { parseLine, type Link } from '../format/names.ts';
import { hasWritingKey, keyOf, type Piece } from '../format/piece.ts';
import { pathToFork } from '../timelines/restore-path.ts';

/** Rejects with `BACKUP_WRONG_KEY` unless the bucket's keys can read the newest intact object of `family`. */
export async function requireCurrentKey(bucket: Bucket, { objects }: Catalog, family: string): Promise<void> {
  const related = objects.filter(({ line }) => parseLine(line).family === family);
  for (const object of related.sort(byAge).toReversed()) {
    try {
      return requireKey(bucket, await bucket.lastPiece(object));
    } catch (error) {
      if (!isLoss(error)) throw error;
    }
  }
}

/** Whether the snapshot that a new timeline builds on can be read with the key for writing. */
export async function isBaseReadable(
  bucket: Bucket,
  catalog: Catalog,
  fork: Link | undefined,
): Promise<boolean> {
  const name = pathToFork(catalog, fork)?.snapshot.name;
  const object = catalog.objects.find((each) => each.name === name);
  try {
    return object !== undefined && hasWritingKey(await bucket.lastPiece(object), bucket.keys);
  } catch (error) {
    if (errorCode(error) === 'TIERING_UNAVAILABLE') throw error;
    return false;
  }
}

/** For a store without a key whose backup was encrypted: throws `BACKUP_WRONG_KEY` at the same location, and returns a notice at another. */
export function checkDroppedKey(
  { keys, id, location }: Bucket,
  encryptedAt: string | undefined,
): Error | undefined {
  if (keys.length > 0 || encryptedAt === undefined) return undefined;
  const problem = 'the backup of this store was encrypted, and no master key was given';
  if (encryptedAt === id)
    throw backupFailure(
      'BACKUP_WRONG_KEY',
      `${problem}. Provide a key, or back up to a location other than ${location}`,
    );
  return backupFailure('BACKUP_WRONG_KEY', `${problem}, so the new backup at ${location} is not encrypted`);
}

/** Throws `BACKUP_WRONG_KEY`, with the remedies for a store that ships. */
export function requireKey({ keys, location }: Bucket, piece: Piece): void {
  try {
    keyOf(piece, keys);
  } catch (error) {
    throw backupFailure(
      'BACKUP_WRONG_KEY',
      `cannot continue the backup at ${location}: ${(error as Error).message}. Provide its key, as an old key ` +
        'if you are changing keys, or back up to another location',
      { object: piece.header.name },
    );
  }
}

/** Oldest first. A line begins after all earlier objects, even if the clock of its store is behind. */
function byAge(one: StoredObject, other: StoredObject): number {
  const [begin, otherBegin] = [parseLine(one.line).begin, parseLine(other.line).begin];
  const later = Math.max(begin, one.to.time) - Math.max(otherBegin, other.to.time);
  return later || begin - otherBegin || one.to.index - other.to.index || one.part - other.part;
}
