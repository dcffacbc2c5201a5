/**
 * Finds the tombstones of the oldest segment, for a recovery from a partial checkpoint. Compaction may have dropped them since: the
 * next record of such a key then names no record that it replaces, although the checkpoint counts the key and has no cell for it.
 */
import { CodedError } from '@htkv/base';

import { isShortage } from '../base/failure.ts';
import { sourceOf } from '../index/cold/footer-cache.ts';
import { SegmentLookup } from '../index/cold/segment-lookup.ts';
import type { SegmentTable } from '../segment/segment-table.ts';

export class OldestTombstones {
  readonly #footer: SegmentLookup;

  /** Undefined if the oldest segment has no tombstones, or no footer that can be read. */
  static open({ inOrder: [oldest], addresses }: SegmentTable): OldestTombstones | undefined {
    if (oldest === undefined || oldest.deleteCount === 0) return undefined;
    const footer = unlessUnreadable(() => SegmentLookup.open(sourceOf(oldest), addresses));
    return footer && new OldestTombstones(footer);
  }

  private constructor(footer: SegmentLookup) {
    this.#footer = footer;
  }

  /** Address of the tombstone of a key that has no cell; 0 if there is none. */
  find(keyHash: number, key: Uint8Array): number {
    return unlessUnreadable(() => this.#footer.find(keyHash, key)) ?? 0;
  }
}

/** A tombstone that is missed only stays in the count of deleted keys, which is no reason to refuse the checkpoint. */
function unlessUnreadable<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof CodedError) || isShortage(error)) throw error;
    return undefined;
  }
}
