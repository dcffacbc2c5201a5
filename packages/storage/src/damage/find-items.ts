/** Finds every record and trailer of a segment that can still be recognised, and the gaps between them. */
import { COMMIT_TRAILER_BYTES, decodeCommitTrailer, type CommitTrailer } from '../format/commit-trailer.ts';
import { correctedTrailer, nameRecord, type KeyHasher, type NamedRecord } from '../format/damaged-item.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import { PageWalk, type LogImage } from '../format/page-walk.ts';
import {
  flagsAt,
  isValidRecord,
  itemBytes,
  itemType,
  RecordFlag,
  RecordType,
  sequenceAt,
} from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { SECTOR_BYTES } from '../fs/read-around.ts';

/** Bytes that are not as written: a record that could be named, a trailer that could be corrected, or anything. */
export interface Gap {
  readonly offset: number;
  end: number;
  readonly record: NamedRecord | undefined;
}

export interface FoundTrailer extends CommitTrailer {
  /** Where the next group begins, and how many records were found before it. */
  readonly end: number;
  readonly recordsBefore: number;
}

/** Each list is in log order. */
export interface FoundItems {
  /** Offsets of the valid records, and of the damaged ones that could be named. */
  readonly records: number[];
  readonly trailers: FoundTrailer[];
  readonly gaps: Gap[];
}

/** The part of a record's header up to the hash of its key. */
const HASHED_HEADER_BYTES = 2 * UNIT_BYTES;

/** Searches `image` from its header on, and corrects the headers of named records in it. O(bytes). */
export function findItems(
  image: LogImage,
  seed: number,
  firstSequence: number,
  hasher: KeyHasher,
  isHeaderValid: boolean,
): FoundItems {
  const { bytes, view, words } = image;
  const found: FoundItems = { records: [], trailers: [], gaps: [] };
  const { records, trailers, gaps } = found;
  /** Undefined after a gap, until a write is found. */
  let nextSequence: number | undefined = firstSequence;
  /** Where the last item ends that its checksum proves. Padding has none, so it proves nothing. */
  let provenEnd = isHeaderValid ? SEGMENT_HEADER_BYTES : 0;

  // Each of these returns the length of the item at `at`, or 0 if it is not of its kind.
  const takeRecord = (at: number): number => {
    records.push(at);
    if ((flagsAt(words, at >>> 2) & RecordFlag.relocated) === 0)
      nextSequence = sequenceAt(words, at >>> 2) + 1;
    return itemBytes(view, at);
  };
  const takeTrailer = (at: number, trailer: CommitTrailer | undefined): number => {
    if (trailer === undefined) return 0;
    trailers.push({ ...trailer, end: at + COMMIT_TRAILER_BYTES, recordsBefore: records.length });
    return COMMIT_TRAILER_BYTES;
  };
  const takeValid = (at: number): number => {
    if (itemType(view, at) === RecordType.commit)
      return takeTrailer(at, decodeCommitTrailer(bytes, at, at, seed));
    return isValidRecord(bytes, view, at, seed, at) ? takeRecord(at) : 0;
  };
  // A sector that was written to the wrong offset has records too, whose keys are not the lost ones.
  const belongsAt = ({ head: header }: NamedRecord, at: number): boolean => {
    if (header.relocated !== true && nextSequence !== undefined) return header.sequence === nextSequence;
    return (gaps.at(-1)?.end ?? 0) < provenEnd && sharesSector(provenEnd, at);
  };
  const takeDamaged = (at: number): number => {
    const source = { bytes: bytes.subarray(at), offset: at, seed };
    const record = nameRecord(source, hasher);
    if (record !== undefined) {
      if (!record.isExact && !belongsAt(record, at)) return 0;
      bytes.set(record.image.bytes, at);
    }
    const length = record === undefined ? takeTrailer(at, correctedTrailer(source)) : takeRecord(at);
    if (length > 0) gaps.push({ offset: at, end: at + length, record });
    return length;
  };

  // Inside a gap it is unknown where items begin, so only a checksum identifies one.
  let open: Gap | undefined;
  for (let at = SEGMENT_HEADER_BYTES; at + UNIT_BYTES <= bytes.length;) {
    const valid = takeValid(at);
    if (valid > 0) provenEnd = at + valid;
    const length = valid || (open === undefined ? padBytes(view, at) || takeDamaged(at) : 0);
    if (length > 0) open = undefined;
    else if (open !== undefined) open.end += UNIT_BYTES;
    else {
      gaps.push((open = { offset: at, end: at + UNIT_BYTES, record: undefined }));
      nextSequence = undefined;
    }
    at += length || UNIT_BYTES;
  }
  return found;
}

function padBytes(view: DataView, at: number): number {
  const walk = new PageWalk(view, at, view.byteLength);
  return walk.next() && walk.type === RecordType.pad && walk.flags === 0 && !walk.isDamagedPad
    ? walk.bytes
    : 0;
}

/** Whether the header of the record at `at` is in the same sector as the last byte before `end`. */
function sharesSector(end: number, at: number): boolean {
  return Math.ceil(end / SECTOR_BYTES) === Math.ceil((at + HASHED_HEADER_BYTES) / SECTOR_BYTES);
}
