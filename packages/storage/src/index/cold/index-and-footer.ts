/**
 * The end of a sealed segment, after its groups: sections and footer. It is written once all groups are
 * durable, and verified when it is read.
 *
 * The sections are built from the written records. If those cannot be read back, the segment is sealed
 * without sections, which only makes lookups slower.
 */
import { crc32 } from '../../base/crc32.ts';
import { ENTRIES_PER_STEP, inParts, type Steps } from '../../base/steps.ts';
import { addToBloomFilter, beginBloomFilter, bloomFilterBytes } from '../../format/bloom-filter.ts';
import {
  decodeSegmentFooter,
  encodeSegmentFooter,
  SectionKind,
  sectionSeed,
  sectionsFit,
  SEGMENT_FOOTER_BYTES,
  type FooterSection,
  type SegmentFooter,
} from '../../format/segment-footer.ts';
import { sparseIndexBytes, SparseIndexWriter } from '../../format/sparse-index.ts';
import type { CheckedFile } from '../../segment/checked-file.ts';
import type { PageRing } from '../../segment/page-ring.ts';
import type { Segment } from '../../segment/segment.ts';
import { collectEntries, sortedByHash } from './collect-entries.ts';

export interface FooterOptions {
  /** Entries per block of the sparse index; a lookup reads one block. */
  readonly sparseIndexEvery: number;
  /** The share of absent keys that the Bloom filter may report as present. */
  readonly bloomFalsePositiveRate: number;
}

/** Encoded sections. */
export interface EncodedSections {
  readonly sections: readonly FooterSection[];
  /** The sections, followed by space for the footer. */
  readonly bytes: Uint8Array;
}

function noSections(): EncodedSections {
  return { sections: [], bytes: new Uint8Array(SEGMENT_FOOTER_BYTES) };
}

/**
 * Encodes the end of a segment whose groups are all durable; `highestVersion` is that of its last trailer.
 * Reuses the memory of the sections.
 */
export function encodeIndexAndFooter(
  segment: Segment,
  highestVersion: number,
  { sections, bytes }: EncodedSections,
): Uint8Array {
  const footer = encodeSegmentFooter(
    { ...segment.entry(), bodyBytes: segment.bytes, highestVersion, sections },
    segment.seed,
  );
  bytes.set(footer, bytes.length - SEGMENT_FOOTER_BYTES);
  return bytes;
}

/**
 * Builds the sections of a segment whose groups are all written. Each step needs the writer lock. O(segment).
 */
export function* sectionsOf(
  segment: Segment,
  ring: PageRing,
  { sparseIndexEvery, bloomFalsePositiveRate }: FooterOptions,
): Steps<EncodedSections> {
  const collected = yield* collectEntries(segment, ring);
  if (collected === undefined || collected.count === 0) return noSections();
  const entries = yield* sortedByHash(collected);
  const bloomBytes = bloomFilterBytes(entries.count, bloomFalsePositiveRate);
  const indexBytes = sparseIndexBytes(entries.count, sparseIndexEvery);
  const bytes = new Uint8Array(bloomBytes + indexBytes + SEGMENT_FOOTER_BYTES);
  const bloom = bytes.subarray(0, bloomBytes);
  beginBloomFilter(bloom, entries.count);
  yield* inParts(entries.count, ENTRIES_PER_STEP, (first, end) =>
    addToBloomFilter(bloom, entries.hashes, first, end),
  );
  yield;
  const index = bytes.subarray(bloomBytes, bloomBytes + indexBytes);
  const writer = new SparseIndexWriter(index, entries, sparseIndexEvery, segment.seed);
  const blocksPerStep = Math.ceil(ENTRIES_PER_STEP / sparseIndexEvery);
  yield* inParts(writer.blockCount, blocksPerStep, (first, end) => {
    for (let block = first; block < end; block += 1) writer.writeBlock(block);
  });
  writer.end();
  yield;
  const sections = [
    sectionOf(SectionKind.bloomFilter, segment.bytes, bloom, segment.seed),
    sectionOf(SectionKind.sparseIndex, segment.bytes + bloomBytes, index, segment.seed),
  ];
  return { sections, bytes };
}

function sectionOf(kind: SectionKind, offset: number, bytes: Uint8Array, seed: number): FooterSection {
  return { kind, offset, bytes: bytes.length, checksum: crc32(bytes, sectionSeed(seed, offset)) };
}

/**
 * Validates the footer of a sealed segment whose groups end at `bytes`, with the chain value `chain` if that is given.
 * Returns the footer; undefined if it is invalid.
 */
export function validateFooter(
  file: CheckedFile,
  seed: number,
  bytes: number,
  chain?: number,
): SegmentFooter | undefined {
  const offset = Math.max(bytes, file.size() - SEGMENT_FOOTER_BYTES);
  const found = file.read(new Uint8Array(SEGMENT_FOOTER_BYTES), offset);
  if (found === undefined) return undefined;
  const footer = decodeSegmentFooter(found, seed);
  if (footer?.bodyBytes === bytes && footer.chain === (chain ?? footer.chain) && sectionsFit(footer, offset))
    return footer;
  file.damaged(offset, 'the footer of a sealed segment', 'other bytes');
  return undefined;
}

/** Validates the sections of a valid footer; yields the number of bytes checked. */
export function* validateSections(
  file: CheckedFile,
  seed: number,
  footer: SegmentFooter,
): Generator<number, void, undefined> {
  for (const { offset, bytes, checksum } of footer.sections) {
    const found = yield* file.checksum(offset, offset + bytes, sectionSeed(seed, offset));
    if (found === undefined || found === checksum) continue;
    file.damaged(offset, 'a section that matches its checksum', 'another checksum');
  }
}
