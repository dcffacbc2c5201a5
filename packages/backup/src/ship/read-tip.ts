/** Reads where a timeline ends, for a store that is about to continue it. */
import { isLoss } from '../base/failure.ts';
import type { Branch, Catalog } from '../bucket/catalog.ts';
import { hasWritingKey, type PieceHeader } from '../format/piece.ts';
import { requireKey } from './current-key.ts';
import type { ShipperContext } from './shipper-context.ts';
import { AT_ONCE } from './snapshot-schedule.ts';

/** The header that leads to the tip; undefined if it is lost. Rejects with `BACKUP_WRONG_KEY`. */
export async function readTip(
  { bucket, onNotice }: ShipperContext,
  { objects }: Catalog,
  { tip }: Branch,
): Promise<PieceHeader | undefined> {
  const last = objects.find(({ kind, to }) => kind !== 'part' && to.id === tip.id);
  try {
    const piece = await bucket.lastPiece(last!);
    requireKey(bucket, piece);
    // After a rotation, the last state must not need the old key for long.
    if (hasWritingKey(piece, bucket.keys)) return piece.header;
    return { ...piece.header, need: { index: tip.index + 1, by: AT_ONCE } };
  } catch (error) {
    if (!isLoss(error)) throw error;
    onNotice(error);
    return undefined;
  }
}
