/**
 * What can still be learned from a record or trailer that does not match its checksum. That serves to name keys and to
 * count them; the value of a damaged record is never used.
 */
import { correctBit, crc32, seedFor } from '../base/crc32.ts';
import { COMMIT_TRAILER_BYTES, decodeCommitTrailer, type CommitTrailer } from './commit-trailer.ts';
import { UNIT_LOG2 } from './geometry.ts';
import { imageOf, type LogImage } from './page-walk.ts';
import {
  decodeRecordHeader,
  flagsAt,
  itemBytes,
  keyLengthAt,
  RECORD_HEADER_BYTES,
  recordBytes,
  RecordFlag,
  recordKey,
  recordLayout,
  valueLengthAt,
  type RecordHead,
} from './record.ts';

/** A damaged record whose header is consistent, and whose key matches the hash in it. */
export interface NamedRecord {
  /** A copy of the record. */
  readonly image: LogImage;
  readonly head: RecordHead;
  readonly key: Uint8Array;
  /** Whether one flipped bit explains the checksum. The copy has it corrected, so all of its header is right. */
  readonly isExact: boolean;
}

/** Where an item was read: `bytes` begin with it, at `offset` of a segment with that seed. */
export interface ItemSource {
  readonly bytes: Uint8Array;
  readonly offset: number;
  readonly seed: number;
}

export interface KeyHasher {
  readonly hash: number;
  load(key: Uint8Array, system: true | undefined): void;
}

/** The same in records and trailers. */
const CHECKSUM = recordLayout.fields.checksum.offset;

/** Names the damaged record at the start of `source`; undefined if its header or key is lost. O(record). */
export function nameRecord(source: ItemSource, hasher: KeyHasher): NamedRecord | undefined {
  if (source.bytes.length < RECORD_HEADER_BYTES) return undefined;
  const { view, words } = imageOf(source.bytes);
  const flags = flagsAt(words, 0);
  const stated = itemBytes(view, 0);
  const [expires, separated] = [(flags & RecordFlag.expires) !== 0, (flags & RecordFlag.separated) !== 0];
  const implied = recordBytes(keyLengthAt(words, 0), valueLengthAt(words, 0), expires, separated);
  const named = (bytes: Uint8Array | undefined, isExact: boolean): NamedRecord | undefined => {
    if (bytes === undefined || bytes.length < RECORD_HEADER_BYTES) return undefined;
    const image = imageOf(bytes);
    const header = decodeRecordHeader(image.view, 0);
    if (header === undefined) return undefined;
    const key = recordKey(bytes, 0, header);
    hasher.load(key, header.system);
    return hasher.hash >>> 0 === header.keyHash ? { image, head: header, key, isExact } : undefined;
  };
  return (
    named(corrected(source, stated), true) ??
    (stated === implied
      ? named(source.bytes.slice(0, stated), false)
      : named(corrected(source, implied), true))
  );
}

/** The trailer at the start of `source`, if no more than one of its bits is flipped. */
export function correctedTrailer(source: ItemSource): CommitTrailer | undefined {
  const bytes = corrected(source, COMMIT_TRAILER_BYTES);
  return bytes && decodeCommitTrailer(bytes, 0, source.offset, source.seed);
}

/** The seed with which `item`, at `offset` of its segment, matches its checksum. */
export function seedOfItem(item: Uint8Array, offset: number): number {
  const { bytes, view } = imageOf(item.slice());
  const stored = view.getUint32(CHECKSUM, true);
  view.setUint32(CHECKSUM, 0);
  return (seedFor(bytes, stored) ^ (offset >>> UNIT_LOG2)) >>> 0;
}

/** A valid copy of an item of `length` bytes; undefined if more than one bit is wrong. */
function corrected(source: ItemSource, length: number): Uint8Array | undefined {
  if (length < RECORD_HEADER_BYTES || length > source.bytes.length) return undefined;
  const { bytes, view } = imageOf(source.bytes.slice(0, length));
  const seed = (source.seed ^ (source.offset >>> UNIT_LOG2)) >>> 0;
  const stored = view.getUint32(CHECKSUM, true);
  view.setUint32(CHECKSUM, 0);
  if (!correctBit(bytes, stored, seed)) return undefined;
  view.setUint32(CHECKSUM, crc32(bytes, seed), true);
  return bytes;
}
