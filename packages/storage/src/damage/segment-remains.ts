/**
 * Reads what is left of a segment, whatever has happened to its file, and accounts for every byte that belongs to the log.
 * Opening with `tolerateDamage`, salvage and the offline check all see damage through this one reader.
 *
 * A gap has lost no record if the count of records, in a trailer or in the manifest, says so. Otherwise it may have held a
 * write of any key.
 */
import { errorCode } from '@htkv/base';
import { equalBytes } from '@htkv/base/internal';

import { counted } from '../base/counted.ts';
import { isBadSector, wrapFailure } from '../base/failure.ts';
import { COMMIT_TRAILER_BYTES } from '../format/commit-trailer.ts';
import type { NamedRecord } from '../format/damaged-item.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import { SegmentState, type Manifest, type ManifestEntry } from '../format/manifest.ts';
import { imageOf, type LogImage } from '../format/page-walk.ts';
import { RECORD_HEADER_BYTES } from '../format/record.ts';
import { decodeSegmentFooter, SEGMENT_FOOTER_BYTES } from '../format/segment-footer.ts';
import {
  decodeSegmentHeader,
  SEGMENT_HEADER_BYTES,
  segmentSeed,
  type SegmentHeader,
} from '../format/segment-header.ts';
import { pathOf, type StoreDirectory } from '../fs/checked-io.ts';
import { readWholeAround, type ReadAround } from '../fs/read-around.ts';
import { lengthBeforeFiller, rereadEnd } from '../segment/preallocation.ts';
import { LookupKey } from '../index/hash/lookup-key.ts';
import { findItems, type FoundItems, type FoundTrailer, type Gap } from './find-items.ts';
import { recoverSeed } from './recover-seed.ts';

/** Damage in a file of the log, and what it has cost. */
export interface LogDamage {
  readonly path: string;
  readonly offset: number;
  readonly expected: string;
  readonly actual: string;
  /** The record that is lost, if its key is known. */
  readonly record?: NamedRecord | undefined;
  /** Records that are lost with their keys. */
  readonly stretch?: LostStretch | undefined;
}

/** Each number is an upper bound, and `Infinity` if there is none. */
export interface LostStretch {
  readonly end: number;
  readonly records: number;
  readonly highestVersion: number;
}

export interface SegmentRemains {
  readonly path: string;
  /** Undefined if it is damaged. */
  readonly header: SegmentHeader | undefined;
  readonly seed: number;
  /** The part that belongs to the log, with zeros for what cannot be read. */
  readonly image: LogImage;
  /** Undefined if the file is missing, or is not this segment. */
  readonly fileBytes: number | undefined;
  readonly provenBytes: number;
  /** Bytes after the last group: a write that a crash cut short. */
  readonly tornBytes: number;
  /** Offsets of the valid records and of the named ones in {@link damages}, in log order as all lists here. */
  readonly records: readonly number[];
  readonly trailers: readonly FoundTrailer[];
  readonly damages: readonly LogDamage[];
}

/** Instead of the `recordCount` of an entry that was not read from a manifest. */
export const UNCOUNTED: number = Number.POSITIVE_INFINITY;

/** What the manifest proves of a segment. */
type Listed = ManifestEntry & Pick<Manifest, 'highestVersion'>;

type SegmentFile = Omit<ReadAround, 'filled'> & {
  readonly bytes: Uint8Array;
  readonly filled: number | undefined;
};

/** Throws `STORAGE_FORMAT_UNSUPPORTED`, and `STORAGE_IO` for failures that are no damage, such as a lack of permission. O(segment). */
export function readRemains(store: StoreDirectory, manifest: Manifest, entry: ManifestEntry): SegmentRemains {
  const path = pathOf(store, 'segment', entry.segmentId);
  const isOpenEnded = entry.state === SegmentState.active && !manifest.clean;
  const listed = { ...entry, highestVersion: manifest.highestVersion };
  const file = readSegmentFile(store, path, entry.bytes);
  if (file.filled === undefined) return nothingOf(path, listed, isOpenEnded, 'no file');
  const reading = decodeSegmentHeader(file.bytes);
  const header = reading.kind === 'ok' ? reading.header : undefined;
  if (header !== undefined && !isHeaderOf(header, manifest, entry))
    return nothingOf(path, listed, isOpenEnded, 'another segment');
  const seed = header ? segmentSeed(header) : (recoverSeed(imageOf(file.bytes), entry.segmentId) ?? 0);
  const footer = decodeSegmentFooter(file.bytes.subarray(-SEGMENT_FOOTER_BYTES), seed);
  const searched = file.bytes.subarray(0, isOpenEnded ? footer?.bodyBytes : entry.bytes);
  const hasher = new LookupKey(manifest.keyHashSeed);
  const found = findItems(imageOf(searched), seed, entry.firstSequence, hasher, header !== undefined);
  const { trailers } = found;

  let provenBytes = Math.max(entry.bytes, isOpenEnded ? (footer?.bodyBytes ?? 0) : 0);
  for (const { durableSegmentId, durableBytes } of trailers) {
    if (durableSegmentId === entry.segmentId) provenBytes = Math.max(provenBytes, durableBytes);
  }
  const groupsEnd = Math.max(provenBytes, trailers.at(-1)?.end ?? 0);
  // No crash makes a sector unreadable, or damages a header or proven bytes: what follows such damage is no torn write.
  const isEndLost =
    isOpenEnded &&
    footer === undefined &&
    ((file.bad?.end ?? 0) > groupsEnd ||
      (trailers.at(-1)?.end ?? (header ? SEGMENT_HEADER_BYTES : 0)) < provenBytes);
  const end = isEndLost ? searched.length - (searched.length % UNIT_BYTES) : groupsEnd;
  const records = found.records.filter((offset) => offset < end);
  const gaps = found.gaps.filter(({ offset }) => offset < end);
  const counts = new LossCounts({ records, trailers, gaps }, listed, isEndLost ? undefined : end);

  const damages = gaps.map((gap): LogDamage => {
    const stretch = gap.record === undefined ? counts.lostIn(gap) : undefined;
    const expected = 'a record that matches its checksum';
    return {
      path,
      offset: gap.offset,
      expected,
      actual: describe(gap, file, stretch),
      record: gap.record,
      stretch,
    };
  });
  if (reading.kind === 'damaged')
    damages.unshift({ path, offset: 0, expected: reading.expected, actual: reading.actual });
  const isEndReported = damages.at(-1)?.stretch?.highestVersion === Infinity;
  if ((isEndLost && !isEndReported) || isOtherLog(trailers, entry)) {
    const [expected, actual] = ['the end of the log that the manifest lists', 'another end'];
    damages.push({ path, offset: end, expected, actual, stretch: UNBOUNDED });
  }
  const image = imageOf(file.bytes.subarray(0, end));
  const tornBytes = lengthBeforeFiller(searched, end) - end;
  return {
    path,
    header,
    seed,
    image,
    fileBytes: file.filled,
    provenBytes,
    tornBytes,
    records,
    trailers,
    damages,
  };
}

/** A loss of which nothing is known. */
export const UNBOUNDED: LostStretch = { end: Infinity, records: Infinity, highestVersion: Infinity };

function readSegmentFile({ fileSystem }: StoreDirectory, path: string, bytesMin: number): SegmentFile {
  try {
    const file = readWholeAround(fileSystem, path, bytesMin);
    rereadEnd(fileSystem, path, file.bytes.subarray(0, file.filled));
    return file;
  } catch (error) {
    if (errorCode(error) !== 'ENOENT' && !isBadSector(error)) throw wrapFailure(path, 'read', error);
    return { bytes: new Uint8Array(), filled: undefined, bad: undefined };
  }
}

function isHeaderOf(header: SegmentHeader, { identity }: Manifest, { segmentId }: ManifestEntry): boolean {
  return header.segmentId === segmentId && equalBytes(header.identity.storeId, identity.storeId);
}

/** Whether the file comes from a copy of the store that got other writes. */
function isOtherLog(trailers: readonly FoundTrailer[], { bytes, chain }: ManifestEntry): boolean {
  return trailers.some((trailer) => trailer.end === bytes && trailer.chain !== chain);
}

function nothingOf(path: string, entry: Listed, isOpenEnded: boolean, found: string): SegmentRemains {
  const { bytes: end, recordCount: records, highestVersion } = entry;
  const stretch = isOpenEnded ? UNBOUNDED : records > 0 ? { end, records, highestVersion } : undefined;
  const [expected, actual] = ['a segment that the manifest lists', found + costOf(stretch)];
  return {
    path,
    header: undefined,
    seed: 0,
    image: imageOf(new Uint8Array(end)),
    fileBytes: undefined,
    provenBytes: end,
    tornBytes: 0,
    records: [],
    trailers: [],
    damages: [{ path, offset: 0, expected, actual, stretch }],
  };
}

function describe(
  { offset, end }: Gap,
  { filled, bad }: SegmentFile,
  stretch: LostStretch | undefined,
): string {
  const isUnreadable = bad !== undefined && bad.end > offset && bad.end <= end;
  const found = end > filled! ? 'the end of the file' : isUnreadable ? 'bad sectors' : 'other bytes';
  return `${found}, up to byte ${end}${costOf(stretch)}`;
}

function costOf(stretch: LostStretch | undefined): string {
  if (stretch === undefined) return '';
  const count =
    stretch.records === Infinity
      ? 'an unknown number of records'
      : `up to ${counted(stretch.records, 'records')}`;
  return `: ${count} whose keys cannot be read`;
}

/** Bounds what the gaps of a segment have lost. Gaps are asked for in log order. */
class LossCounts {
  readonly #found: FoundItems;
  readonly #entry: Listed;
  readonly #end: number | undefined;
  /** Records that the manifest counts, and that were not found. */
  readonly #missing: number;
  /** Index of the first trailer that ends after the start of the last gap. */
  #next = 0;

  /** `end` is that of the last group, if it is known. */
  constructor(found: FoundItems, entry: Listed, end: number | undefined) {
    this.#found = found;
    this.#entry = entry;
    this.#end = end;
    const missing = entry.recordCount - found.records.filter((offset) => offset < entry.bytes).length;
    this.#missing = missing < 0 ? Infinity : missing;
  }

  /** Undefined if the gap had only padding and trailers. */
  lostIn({ offset, end }: Gap): LostStretch | undefined {
    const { trailers } = this.#found;
    while (this.#next < trailers.length && trailers[this.#next]!.end <= offset) this.#next += 1;
    const [before, after] = [trailers[this.#next - 1], trailers[this.#next]];
    if (after === undefined && this.#end === undefined) return UNBOUNDED;
    const groupEnds = [after?.groupStart, after?.end, this.#end];
    const hasTrailer = groupEnds.some((at) => at !== undefined && at > offset && at <= end);
    let records = Math.floor((end - offset - (hasTrailer ? COMMIT_TRAILER_BYTES : 0)) / RECORD_HEADER_BYTES);
    const isListed = end <= this.#entry.bytes;
    if (isListed) records = Math.min(records, this.#missing);
    if (after?.groupStart === (before?.end ?? SEGMENT_HEADER_BYTES))
      records = Math.min(records, after.recordCount - (after.recordsBefore - (before?.recordsBefore ?? 0)));
    const highestVersion = after?.highestVersion ?? (isListed ? this.#entry.highestVersion : Infinity);
    return records > 0 ? { end, records, highestVersion } : undefined;
  }
}
