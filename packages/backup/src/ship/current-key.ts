/** Keeps a store that begins a line, such as a restored one, from continuing an encrypted backup without its key. */
import { backupFailure, isLoss } from '../base/failure.ts';
import type { Catalog, StoredObject } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { parseLine } from '../format/names.ts';
import { keyOf, type Piece } from '../format/piece.ts';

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
