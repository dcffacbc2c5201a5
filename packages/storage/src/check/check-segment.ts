/**
 * Checks the part of a segment that belongs to the log: header and groups, and if it is sealed, sections and
 * footer up to the end of the file.
 */
import { equalBytes } from '@htkv/base';

import type { AddressSpace } from '../format/address.ts';
import { SegmentState, type ManifestEntry } from '../format/manifest.ts';
import { recordPointer, type ValuePointer } from '../format/record.ts';
import { SEGMENT_FOOTER_BYTES } from '../format/segment-footer.ts';
import {
  chainStart,
  decodeSegmentHeader,
  SEGMENT_HEADER_BYTES,
  segmentSeed,
} from '../format/segment-header.ts';
import { pathOf } from '../fs/checked-io.ts';
import { validateFooter, validateSections } from '../index/cold/segment-ending.ts';
import { CheckedFile, type CheckContext } from '../segment/checked-file.ts';
import type { SegmentTable } from '../segment/segment-table.ts';
import { PageCheck, type CheckedRecord } from './page-check.ts';

/** What was known of a segment at one moment; anything written since is not checked. */
export type SegmentExtentSeen = Pick<ManifestEntry, 'segmentId' | 'slot' | 'state' | 'bytes' | 'chain'>;

export interface SegmentCheckContext extends CheckContext {
  readonly addresses: AddressSpace;
  readonly pageBytes: number;
  readonly onRecord: (record: CheckedRecord) => void;
}

/** A separate value, as its record describes it. */
export interface SeparatedValueSeen {
  readonly pointer: ValuePointer;
  readonly valueBytes: number;
  readonly keyHash: number;
  readonly sequence: number;
  readonly address: number;
}

/** The separate value of a record in the segment at `slot`; undefined if it has none. */
export function separatedValueOf(
  { head, offset, view, at }: CheckedRecord,
  slot: number,
  addresses: AddressSpace,
): SeparatedValueSeen | undefined {
  if (!head.separated) return undefined;
  const { valueBytes, keyHash, sequence } = head;
  const address = addresses.addressOf(slot, offset);
  return { pointer: recordPointer(view, at, head), valueBytes, keyHash, sequence, address };
}

/** The segments of a store that is in use. */
export function extentsOf({ inOrder }: SegmentTable): SegmentExtentSeen[] {
  return inOrder.map(({ segmentId, slot, state, bytes, chain }) => ({
    segmentId,
    slot,
    state,
    bytes,
    chain,
  }));
}

/** Yields the number of bytes checked, page by page; returns the number of groups. */
export function* checkSegment(
  place: SegmentCheckContext,
  seen: SegmentExtentSeen,
): Generator<number, number, undefined> {
  const path = pathOf(place, 'segment', seen.segmentId);
  const file = CheckedFile.open(place.fileSystem, path, (damage) => {
    // Without the file, none of its records can be read.
    const isAll = damage.offset === 0 && damage.expected === 'a file';
    place.found(
      isAll ? { ...damage, ...addressesOf(place, seen, SEGMENT_HEADER_BYTES, seen.bytes) } : damage,
    );
  });
  if (file === undefined) return 0;
  try {
    const header = file.read(new Uint8Array(SEGMENT_HEADER_BYTES), 0);
    const seed = header && seedOf(header, place.storeId, seen, file);
    if (seed === undefined) return 0;
    const groups = yield* checkGroups(
      place,
      seen,
      file,
      new PageCheck(seed, chainStart(header!), {
        onBadRun: ({ offset, end, expected, actual }) =>
          place.found({ path, offset, expected, actual, ...addressesOf(place, seen, offset, end) }),
        onRecord: place.onRecord,
      }),
    );
    const footer =
      seen.state === SegmentState.sealed ? validateFooter(file, seed, seen.bytes, seen.chain) : undefined;
    if (footer === undefined) return groups;
    yield* validateSections(file, seed, footer);
    yield SEGMENT_FOOTER_BYTES;
    return groups;
  } finally {
    file.close();
  }
}

function* checkGroups(
  { pageBytes }: SegmentCheckContext,
  seen: SegmentExtentSeen,
  file: CheckedFile,
  check: PageCheck,
): Generator<number, number, undefined> {
  const buffer = new Uint8Array(Math.min(pageBytes, seen.bytes));
  for (let start = 0; start < seen.bytes; start += pageBytes) {
    const end = Math.min(seen.bytes, start + pageBytes);
    const page = file.read(buffer.subarray(0, end - start), start);
    if (page === undefined) check.skip(end);
    else check.check(page, start);
    yield end - start;
  }
  if (!check.isDamaged && check.chain !== seen.chain) {
    file.damaged(seen.bytes, 'a log that ends with the chain that the store knows', 'another chain');
  }
  return check.groups;
}

/** The seed of the segment's checksums; undefined, and reported, if the header is not that of the segment. */
function seedOf(
  bytes: Uint8Array,
  storeId: Uint8Array,
  seen: SegmentExtentSeen,
  file: CheckedFile,
): number | undefined {
  const header = file.decoded(() => decodeSegmentHeader(bytes))?.header;
  if (header === undefined) return undefined;
  const { segmentId, slot, identity } = header;
  const isOwn = segmentId === seen.segmentId && slot === seen.slot && equalBytes(identity.storeId, storeId);
  if (isOwn) return segmentSeed(header);
  file.damaged(0, 'the segment that the store knows', 'another one');
  return undefined;
}

/** The addresses of the records that begin between two offsets. */
function addressesOf(
  { addresses }: SegmentCheckContext,
  { slot }: SegmentExtentSeen,
  offset: number,
  end: number,
): { from: number; end: number } {
  if (end <= offset) return { from: 0, end: 0 };
  const from = addresses.addressAround(slot, offset - 1) + 1;
  return { from, end: addresses.addressAround(slot, end - 1) + 1 };
}
