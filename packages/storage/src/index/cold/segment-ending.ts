/**
 * The end of a sealed segment, behind its groups: sections and footer. It is written once all groups are
 * durable, and verified when it is read.
 *
 * The sections are built from the written records. If those cannot be read back, the segment is sealed
 * without sections, which only makes lookups slower.
 */
import { crc32 } from '../../base/crc32.ts';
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
import type { PageRing } from '../../segment/page-ring.ts';
import { collectEntries } from './collect-entries.ts';
import type { Segment } from '../../segment/segment.ts';
import { sortedByHash } from './sort-entries.ts';
import { ENTRIES_PER_STEP, inParts, type Steps } from '../../base/steps.ts';

export interface EndingOptions {
  /** Entries per block of the sparse index; a lookup reads one block. */
  readonly sparseIndexEvery: number;
  /** The share of absent keys that the Bloom filter may report as present. */
  readonly bloomFalsePositiveRate: number;
}

/** Encoded sections. */
export interface EncodedSections {
  readonly sections: readonly FooterSection[];
  /** The sections, followed by room for the footer. */
  readonly bytes: Uint8Array;
}

function noSections(): EncodedSections {
  return { sections: [], bytes: new Uint8Array(SEGMENT_FOOTER_BYTES) };
}

/**
 * Encodes the end of a segment whose groups are all durable; `highestVersion` is that of its last trailer.
 * Reuses the memory of the sections.
 */
export function encodeEnding(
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
  { sparseIndexEvery, bloomFalsePositiveRate }: EndingOptions,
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

/** What is invalid in a file. `offset` is in bytes. */
export interface EndingDamage {
  readonly offset: number;
  readonly expected: string;
  readonly actual: string;
}

/**
 * Checks sections and footer of a sealed segment, whose whole file is `bytes` and whose groups end at
 * `bodyBytes`.
 */
export function judgeEnding(bytes: Uint8Array, bodyBytes: number, seed: number): EndingDamage | undefined {
  const footerOffset = Math.max(bodyBytes, bytes.length - SEGMENT_FOOTER_BYTES);
  const footer = footerOf(bytes.subarray(footerOffset), footerOffset, bodyBytes, seed);
  if (footer === undefined) return damagedFooter(footerOffset);
  for (const section of footer.sections) {
    const { offset, checksum } = section;
    const found = crc32(bytes.subarray(offset, offset + section.bytes), sectionSeed(seed, offset));
    if (found !== checksum) return damagedSection(section);
  }
  return undefined;
}

/**
 * As {@link judgeEnding}, but checks only the footer: `end` is the last 128 bytes of the file, which start at
 * `endOffset`. Sections are verified when they are read.
 */
export function judgeFooter(
  end: Uint8Array,
  endOffset: number,
  bodyBytes: number,
  seed: number,
): EndingDamage | undefined {
  return footerOf(end, endOffset, bodyBytes, seed) === undefined ? damagedFooter(endOffset) : undefined;
}

function footerOf(
  bytes: Uint8Array,
  offset: number,
  bodyBytes: number,
  seed: number,
): SegmentFooter | undefined {
  const footer = decodeSegmentFooter(bytes, seed);
  return footer?.bodyBytes === bodyBytes && sectionsFit(footer, offset) ? footer : undefined;
}

function damagedFooter(offset: number): EndingDamage {
  return { offset, expected: 'the footer of a sealed segment', actual: 'other bytes' };
}

export function damagedSection({ offset }: FooterSection): EndingDamage {
  return { offset, expected: 'a section that matches its checksum', actual: 'another checksum' };
}
