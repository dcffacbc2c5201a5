/** Changes as the log stores them, decoded from their records. */
import type { LogImage } from '../format/page-walk.ts';
import {
  expiryAt,
  flagsAt,
  isDeleteAt,
  keyLengthAt,
  keyWordAt,
  RecordFlag,
  sequenceAt,
  timestampAt,
  valueLengthAt,
  valueStartAt,
  versionAt,
} from '../format/record.ts';
import { compareKeys } from '../index/ordered/key-tree/compare-keys.ts';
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

/** The change of the record at word `at`. `separated` is its value if that has a file of its own. */
export function changeAt(
  { bytes, words }: LogImage,
  at: number,
  separated: Uint8Array | undefined,
): StoredChange {
  const sequence = sequenceAt(words, at);
  const keyStart = keyWordAt(words, at) * 4;
  const key = bytes.slice(keyStart, keyStart + keyLengthAt(words, at));
  const version = versionAt(words, at);
  const timestamp = timestampAt(words, at);
  if (isDeleteAt(words, at)) return { type: 'delete', sequence, key, version, timestamp };
  const start = valueStartAt(words, at);
  const value = separated ?? bytes.slice(start, start + valueLengthAt(words, at));
  const expiresAt = expiryAt(words, at);
  if (expiresAt === undefined) return { type: 'set', sequence, key, value, version, timestamp };
  return { type: 'set', sequence, key, value, version, timestamp, expiresAt };
}

/** Takes the writes of the log one by one. */
export interface WriteSink {
  /** Whether to read on, into the batch that begins with this sequence. */
  takes(sequence: number): boolean;
  add(write: BorrowedWrite): void;
}

/** A write whose fields and bytes are valid only during one call of a {@link WriteSink}. */
export class BorrowedWrite {
  sequence = 0;
  version = 0;
  timestamp = 0;
  /** Only valid if it `expires`. */
  expiresAt = 0;
  expires = false;
  isDelete = false;
  isSystem = false;
  endsBatch = false;
  /** The key is `keyBytes` of `page` from `keyStart` on, and the value `valueBytes` of `values` from `valueStart` on. */
  page: Uint8Array = new Uint8Array();
  keyStart = 0;
  keyBytes = 0;
  values: Uint8Array = this.page;
  valueStart = 0;
  valueBytes = 0;

  /** Shows the record at word `at`. `separated` is its value if that has a file of its own. */
  load({ bytes, words }: LogImage, at: number, separated: Uint8Array | undefined): void {
    const flags = flagsAt(words, at);
    this.sequence = sequenceAt(words, at);
    this.version = versionAt(words, at);
    this.timestamp = timestampAt(words, at);
    this.expires = (flags & RecordFlag.expires) !== 0;
    if (this.expires) this.expiresAt = expiryAt(words, at)!;
    this.isDelete = isDeleteAt(words, at);
    this.isSystem = (flags & RecordFlag.system) !== 0;
    this.endsBatch = (flags & RecordFlag.continued) === 0;
    this.page = bytes;
    this.keyStart = keyWordAt(words, at) * 4;
    this.keyBytes = keyLengthAt(words, at);
    this.values = separated ?? bytes;
    this.valueStart = separated === undefined ? valueStartAt(words, at) : 0;
    this.valueBytes = valueLengthAt(words, at);
  }
}

/** The key of the record at word `at`; borrowed. */
export function keyAt({ bytes, words }: LogImage, at: number): Uint8Array {
  const start = keyWordAt(words, at) * 4;
  return bytes.subarray(start, start + keyLengthAt(words, at));
}

/** Whether the key of the record at word `at` is in a range. Allocates nothing. */
export function isKeyInside({ bytes, words }: LogImage, at: number, range: KeyRange): boolean {
  const { lower, upper } = range;
  const start = keyWordAt(words, at) * 4;
  const length = keyLengthAt(words, at);
  if (
    lower !== undefined &&
    compareKeys(bytes, start, length, lower, 0, lower.length) < (range.lowerInclusive ? 0 : 1)
  ) {
    return false;
  }
  return (
    upper === undefined ||
    compareKeys(bytes, start, length, upper, 0, upper.length) <= (range.upperInclusive ? 0 : -1)
  );
}
