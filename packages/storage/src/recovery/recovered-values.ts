/**
 * Checks the value files of the groups that recovery reads. A missing file has one of three causes:
 *
 * - Compaction removed it, because a later record of its key replaced it. Nothing is lost.
 * - Its commit failed and was being rolled back when the store stopped. That group is torn.
 * - Damage, if its group is proven durable.
 *
 * The log itself shows the first case, so it is recognised even if the manifest that permitted the removal is lost.
 */
import { assert } from '@htkv/base';

import { corrupt, isDamage } from '../base/failure.ts';
import { MissingValues } from '../damage/missing-values.ts';
import type { LogImage } from '../format/page-walk.ts';
import {
  decodeRecordHeader,
  flagsAt,
  RecordFlag,
  recordKey,
  recordPointer,
  type RecordHead,
  type ValuePointer,
} from '../format/record.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import type { Segment } from '../segment/segment.ts';
import { refuseStaleFile } from '../segment/stale-cache.ts';
import type { IndexBuilder } from './index-builder.ts';
import type { RecoveredGroup, ScannedSegment, ToleratedDamage } from './tolerated-damage.ts';

interface MissingValue {
  readonly valueId: number;
  readonly keyHash: number;
  /** The address of its record. */
  readonly address: number;
}

interface DecodedRecord extends Pick<RecordHead, 'keyHash' | 'system' | 'valueBytes'> {
  /** Borrowed from the segment's image. */
  readonly key: Uint8Array;
  /** Undefined unless the value is in a file of its own. */
  readonly pointer: ValuePointer | undefined;
}

export class RecoveredValues {
  /** Ids of the values that the groups taken so far refer to. */
  readonly ids: Set<number> = new Set();
  readonly #context: SegmentContext;
  readonly #listedIds: ReadonlySet<number>;
  readonly #tolerated: ToleratedDamage | undefined;
  readonly #missing = new MissingValues<MissingValue>();

  /** `listedIds` are those of the value files in the directory. */
  constructor(
    context: SegmentContext,
    listedIds: ReadonlySet<number>,
    tolerated: ToleratedDamage | undefined,
  ) {
    this.#context = context;
    this.#listedIds = listedIds;
    this.#tolerated = tolerated;
  }

  /**
   * The number of a segment's groups that are not torn: the longest prefix in which every value of an unproven
   * group either exists or is replaced.
   */
  countComplete({ image, groups, provenBytes }: ScannedSegment): number {
    const missing = new MissingValues<ValuePointer>();
    let count = 0;
    for (const [index, group] of groups.entries()) {
      if (group.end > provenBytes && (group.hasSeparated || !missing.isEmpty)) {
        for (const offset of group.records) {
          const { key, system, pointer, valueBytes } = decodeRecord(image, offset);
          if (pointer && !this.#wasWritten(pointer, valueBytes)) missing.add(key, system, pointer);
          else missing.replace(key, system);
        }
      }
      if (missing.isEmpty) count = index + 1;
    }
    return count;
  }

  /** Records the values of the next group of the log. A group that `isRewritten` is not in the index yet. */
  take(segment: Segment, image: LogImage, group: RecoveredGroup, isRewritten: boolean): void {
    if (!group.hasSeparated && !isRewritten) return;
    for (const offset of group.records) {
      const isSeparated = (flagsAt(image.words, offset >>> 2) & RecordFlag.separated) !== 0;
      if (!(isSeparated || (isRewritten && !this.#missing.isEmpty))) continue;
      const { key, keyHash, system, pointer, valueBytes } = decodeRecord(image, offset);
      this.#missing.replace(key, system);
      if (pointer === undefined) continue;
      const { valueId } = pointer;
      this.ids.add(valueId);
      // A writer may have created the file since the directory was listed.
      if (this.#listedIds.has(valueId) || this.#context.values.exists(pointer, valueBytes)) continue;
      const address = this.#context.segments.addresses.addressOf(segment.slot, offset);
      this.#missing.add(key, system, { valueId, keyHash, address });
    }
  }

  /** Throws `STORAGE_CORRUPT`, or reports tolerated damage, if the newest record of a key has a missing value. */
  requireNewest(index: IndexBuilder): void {
    for (const { valueId, keyHash, address } of this.#missing.failures) {
      if (!index.holds(keyHash, address)) continue;
      const [path, expected, actual] = [this.#context.values.path(valueId), 'a value file', 'no file'];
      if (this.#tolerated === undefined) throw corrupt(path, 0, expected, actual);
      this.#tolerated.loseValue({ path, offset: 0, expected, actual });
    }
  }

  /** Whether the value of an unproven group was written. A bad sector in its file is no evidence against that. */
  #wasWritten(pointer: ValuePointer, valueBytes: number): boolean {
    const context = this.#context;
    refuseStaleFile(context.fileSystem, context.values.path(pointer.valueId), context.identity.claim);
    try {
      return context.values.exists(pointer, valueBytes);
    } catch (error) {
      if (this.#tolerated === undefined || !isDamage(error)) throw error;
      return true;
    }
  }
}

function decodeRecord({ bytes, view }: LogImage, offset: number): DecodedRecord {
  const header = decodeRecordHeader(view, offset);
  assert(header !== undefined, 'a valid record has a header');
  const { keyHash, system, valueBytes } = header;
  const pointer = header.separated ? recordPointer(view, offset, header) : undefined;
  return { key: recordKey(bytes, offset, header), keyHash, system, valueBytes, pointer };
}
