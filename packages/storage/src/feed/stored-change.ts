/** Changes as the log stores them, decoded from their records. */
import { getUint64, RECORD_HEADER_BYTES, recordLayout, RecordFlag } from '../format/record.ts';
import type { KeyRange } from '../index/ordered/key-tree/key-range.ts';

interface ChangeHead {
  readonly sequence: number;
  /** Owned by the caller, as is the value. */
  readonly key: Uint8Array;
  readonly version: number;
  readonly timestamp: number;
  /** Whether no other change of the same batch follows; only set on request. */
  endsBatch?: boolean;
  /** Only set for a system key. */
  system?: true;
}

export interface StoredSet extends ChangeHead {
  readonly type: 'set';
  readonly value: Uint8Array;
  /** Only set if the entry has an expiry time. */
  readonly expiresAt?: number;
}

export interface StoredDelete extends ChangeHead {
  readonly type: 'delete';
}

export type StoredChange = StoredSet | StoredDelete;

const { keyBytes, sequence, timestamp, valueBytes, version } = recordLayout.fields;
const WORD_MASK = 7;

/** Part of a page, and the offset and flags of a record in it. */
export interface RecordPlace {
  readonly image: Uint8Array;
  readonly view: DataView;
  readonly at: number;
  readonly flags: number;
}

function keyStart({ at, flags }: RecordPlace): number {
  return at + RECORD_HEADER_BYTES + ((flags & RecordFlag.expires) === 0 ? 0 : 8);
}

export function sequenceAt(view: DataView, at: number): number {
  return getUint64(view, at + sequence.offset);
}

/** Length of the record's value, inline or separate. */
export function valueBytesAt(view: DataView, at: number): number {
  return view.getUint32(at + valueBytes.offset, true);
}

export function deleteAt(place: RecordPlace): StoredDelete {
  const { view, at } = place;
  return {
    type: 'delete',
    sequence: sequenceAt(view, at),
    key: keyAt(place),
    version: getUint64(view, at + version.offset),
    timestamp: getUint64(view, at + timestamp.offset),
  };
}

/** `separated` is the value if it has a file of its own. */
export function setAt(place: RecordPlace, separated: Uint8Array | undefined): StoredSet {
  const { view, at, flags } = place;
  const type = 'set';
  const place64 = sequenceAt(view, at);
  const key = keyAt(place);
  const value = separated ?? valueAt(place, key.length);
  const itsVersion = getUint64(view, at + version.offset);
  const itsTimestamp = getUint64(view, at + timestamp.offset);
  if ((flags & RecordFlag.expires) === 0) {
    return { type, sequence: place64, key, value, version: itsVersion, timestamp: itsTimestamp };
  }
  const expiresAt = getUint64(view, at + RECORD_HEADER_BYTES);
  return { type, sequence: place64, key, value, version: itsVersion, timestamp: itsTimestamp, expiresAt };
}

function keyAt(place: RecordPlace): Uint8Array {
  const start = keyStart(place);
  return place.image.slice(start, start + place.view.getUint16(place.at + keyBytes.offset, true));
}

/** The key of the record; borrowed. */
export function keyInPlace(place: RecordPlace): Uint8Array {
  const start = keyStart(place);
  return place.image.subarray(start, start + place.view.getUint16(place.at + keyBytes.offset, true));
}

function valueAt(place: RecordPlace, keyLength: number): Uint8Array {
  const start = keyStart(place) + ((keyLength + WORD_MASK) & ~WORD_MASK);
  return place.image.slice(start, start + valueBytesAt(place.view, place.at));
}

/** Whether the key of the record lies in a range. Allocates nothing. */
export function isKeyInside(place: RecordPlace, range: KeyRange): boolean {
  const { lower, upper } = range;
  const start = keyStart(place);
  const end = start + place.view.getUint16(place.at + keyBytes.offset, true);
  if (lower !== undefined) {
    const order = compareWithin(place.image, start, end, lower);
    if (order < 0 || (order === 0 && !range.lowerInclusive)) return false;
  }
  if (upper === undefined) return true;
  const order = compareWithin(place.image, start, end, upper);
  return order < 0 || (order === 0 && range.upperInclusive);
}

/** Compares `image[start..end)` with `bytes`. */
function compareWithin(image: Uint8Array, start: number, end: number, bytes: Uint8Array): number {
  const common = Math.min(end - start, bytes.length);
  for (let index = 0; index < common; index += 1) {
    const difference = image[start + index]! - bytes[index]!;
    if (difference !== 0) return difference;
  }
  return end - start - bytes.length;
}
