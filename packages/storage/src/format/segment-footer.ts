/**
 * The last 128 bytes of a sealed segment: a summary of its content, and the positions of its sections. A
 * reader needs no other file, and can use ranged reads.
 *
 * The sections are between the groups and the footer. They contain nothing that the groups do not: without
 * them, a segment is still complete, but lookups in it are slower.
 */
import { assert } from '@htkv/base';

import { crc32 } from '../base/crc32.ts';
import { UNIT_LOG2 } from './geometry.ts';
import { defineLayout, LayoutView, type Layout } from './layout.ts';

/** "HTKVSEAL". */
const FOOTER_MAGIC: Uint8Array = Uint8Array.of(0x48, 0x54, 0x4b, 0x56, 0x53, 0x45, 0x41, 0x4c);

const FOOTER = {
  magic: 8,
  segmentId: 8,
  bodyBytes: 4,
  chain: 4,
  firstSequence: 8,
  lastSequence: 8,
  highestVersion: 8,
  recordCount: 4,
  deleteCount: 4,
  sections: 48,
  sectionCount: 4,
  reserved: 16,
  checksum: 4,
} as const;
export const segmentFooterLayout: Layout<keyof typeof FOOTER> = defineLayout(128, FOOTER);

const SECTION = { kind: 4, offset: 4, bytes: 4, checksum: 4 } as const;
export const footerSectionLayout: Layout<keyof typeof SECTION> = defineLayout(16, SECTION);

export const SEGMENT_FOOTER_BYTES: number = segmentFooterLayout.totalBytes;
const SECTION_BYTES = footerSectionLayout.totalBytes;
const SECTIONS_MAX = 3;

/** Kinds of sections. Readers skip unknown ones. */
export const SectionKind = { bloomFilter: 1, sparseIndex: 2 } as const;
export type SectionKind = (typeof SectionKind)[keyof typeof SectionKind];

/** Position and checksum of a section in the file. */
export interface FooterSection {
  readonly kind: number;
  readonly offset: number;
  readonly bytes: number;
  readonly checksum: number;
}

export interface SegmentFooter {
  readonly segmentId: number;
  /** Length of header and groups: everything before the sections. */
  readonly bodyBytes: number;
  readonly chain: number;
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly highestVersion: number;
  /** Sets and deletes, live or not. */
  readonly recordCount: number;
  readonly deleteCount: number;
  /** At most three, in the order of the file. */
  readonly sections: readonly FooterSection[];
}

/** Seed of the checksum of the section at `offset`, in a segment with that seed. */
export function sectionSeed(seed: number, offset: number): number {
  return (seed ^ (offset >>> UNIT_LOG2)) >>> 0;
}

/** Returns a new buffer of 128 bytes. */
export function encodeSegmentFooter(footer: SegmentFooter, seed: number): Uint8Array {
  const bytes = new Uint8Array(SEGMENT_FOOTER_BYTES);
  const view = new LayoutView(segmentFooterLayout, bytes);
  view.setBytes('magic', FOOTER_MAGIC);
  view.numbers = { ...footer, sectionCount: footer.sections.length };
  assert(footer.sections.length <= SECTIONS_MAX, 'a footer has space for three sections');
  footer.sections.forEach((section, index) => {
    const entry = sectionView(view.slice('sections'), index);
    entry.numbers = section;
    entry.set('checksum', section.checksum);
  });
  view.set('checksum', crc32(bytes.subarray(0, SEGMENT_FOOTER_BYTES - 4), seed));
  return bytes;
}

/** Decodes a footer; `undefined` if the bytes are not a footer of this segment. */
export function decodeSegmentFooter(bytes: Uint8Array, seed: number): SegmentFooter | undefined {
  if (bytes.length !== SEGMENT_FOOTER_BYTES) return undefined;
  if (FOOTER_MAGIC.some((byte, index) => bytes[index] !== byte)) return undefined;
  const view = new LayoutView(segmentFooterLayout, bytes);
  if (crc32(bytes.subarray(0, SEGMENT_FOOTER_BYTES - 4), seed) !== view.get('checksum')) return undefined;
  const { sectionCount, ...footer } = view.numbers;
  if (sectionCount > SECTIONS_MAX) return undefined;
  const sections = Array.from({ length: sectionCount }, (_, index): FooterSection => {
    const entry = sectionView(view.slice('sections'), index);
    return { ...entry.numbers, checksum: entry.get('checksum') };
  });
  return { ...footer, sections };
}

/**
 * Whether the sections exactly fill the file between the groups and the footer at `footerOffset`. Positions
 * and sizes must not be used before this is checked.
 */
export function sectionsFit(footer: SegmentFooter, footerOffset: number): boolean {
  let offset = footer.bodyBytes;
  for (const section of footer.sections) {
    if (section.offset !== offset) return false;
    offset += section.bytes;
  }
  return offset === footerOffset;
}

function sectionView(sections: Uint8Array, index: number): LayoutView<keyof typeof SECTION> {
  const offset = index * SECTION_BYTES;
  return new LayoutView(footerSectionLayout, sections.subarray(offset, offset + SECTION_BYTES));
}
