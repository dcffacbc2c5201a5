/**
 * The manifest: the segments that make up the log, in order, and how much of each is proven durable. Each
 * generation is a new file that is written once and never changed; the newest valid one is current. Renaming
 * is not used.
 */
import { counted } from '../base/counted.ts';
import { crc32 } from '../base/crc32.ts';
import {
  decodeFileHeader,
  encodeHeader,
  fileHeaderLayout,
  FileKind,
  FORMAT_MAJOR,
  formatUnsupported,
  type FileIdentity,
  type Reading,
} from './file-header.ts';
import { ALIGNMENT_LOG2_MAX, PAGE_LOG2_MAX, PAGE_LOG2_MIN, SLOT_LOG2, UNIT_LOG2 } from './geometry.ts';
import { defineLayout, LayoutView, type Layout } from './layout.ts';

const HEADER = {
  fileHeader: 64,
  generation: 8,
  fileBytes: 4,
  keyHashSeed: 4,
  alignmentLog2: 1,
  pageLog2: 1,
  slotLog2: 1,
  flags: 1,
  segmentCount: 4,
  nextSegmentId: 8,
  nextValueId: 8,
  highestVersion: 8,
  lastSequence: 8,
  clockHighWater: 8,
  checkpointId: 8,
  historyFrom: 8,
  entriesChecksum: 4,
  reserved: 40,
  checksum: 4,
} as const;
export const manifestLayout: Layout<keyof typeof HEADER> = defineLayout(192, HEADER);

const ENTRY = {
  segmentId: 8,
  slot: 4,
  state: 1,
  reserved: 3,
  bytes: 4,
  chain: 4,
  firstSequence: 8,
  lastSequence: 8,
  recordCount: 4,
  deleteCount: 4,
} as const;
export const manifestEntryLayout: Layout<keyof typeof ENTRY> = defineLayout(48, ENTRY);

const MANIFEST_HEADER_BYTES = manifestLayout.totalBytes;
const ENTRY_BYTES = manifestEntryLayout.totalBytes;

/**
 * `clean`: the store was closed properly. `incomplete`: a snapshot install is under way, and it holds only
 * part of its data.
 */
export const ManifestFlag = { clean: 1, incomplete: 2 } as const;

/**
 * `active`: being appended to; the first `bytes` are proven durable. `sealed`: complete, with a footer after
 * `bytes`. `cut`: closed without footer; anything past `bytes` is not part of the log.
 */
export const SegmentState = { active: 1, sealed: 2, cut: 3 } as const;
export type SegmentState = (typeof SegmentState)[keyof typeof SegmentState];

export interface ManifestEntry {
  readonly segmentId: number;
  readonly slot: number;
  readonly state: SegmentState;
  /** Length of the part that belongs to the log and is proven durable. */
  readonly bytes: number;
  /** Chain value after those bytes. */
  readonly chain: number;
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly recordCount: number;
  readonly deleteCount: number;
}

export interface Manifest {
  readonly identity: FileIdentity;
  readonly generation: number;
  readonly keyHashSeed: number;
  /** The base-2 logarithm of the record alignment. */
  readonly alignmentLog2: number;
  readonly pageLog2: number;
  /** The store was closed properly: the log ends exactly where the entries say. */
  readonly clean: boolean;
  /** A snapshot install did not finish, so the store holds only part of its data. */
  readonly incomplete: boolean;
  /** In log order; at most one, the last, is active. */
  readonly segments: readonly ManifestEntry[];
  readonly nextSegmentId: number;
  readonly nextValueId: number;
  readonly highestVersion: number;
  readonly lastSequence: number;
  /** The latest time that the store has used, in milliseconds since the epoch. */
  readonly clockHighWater: number;
  /** The checkpoint with which recovery begins; 0 for none. */
  readonly checkpointId: number;
  /**
   * The log is complete from this sequence on; 0 if that is not known, in manifests of versions that did not
   * record it.
   */
  readonly historyFrom: number;
  /** The bits of `IncompatibleFeature` that the store has used. */
  readonly features: number;
}

/** Returns a new buffer: 192 bytes, 48 per segment, and a checksum of 4. */
export function encodeManifest(manifest: Manifest): Uint8Array {
  const { identity, segments, clean, incomplete, features } = manifest;
  const fileBytes = MANIFEST_HEADER_BYTES + segments.length * ENTRY_BYTES + 4;
  const bytes = new Uint8Array(fileBytes);
  for (const [index, segment] of segments.entries()) entryView(bytes, index).numbers = segment;
  const numbers = {
    ...manifest,
    fileBytes,
    slotLog2: SLOT_LOG2,
    flags: (clean ? ManifestFlag.clean : 0) | (incomplete ? ManifestFlag.incomplete : 0),
    segmentCount: segments.length,
    entriesChecksum: checksumOfEntries(bytes),
  };
  bytes.set(encodeHeader(FileKind.manifest, manifestLayout, identity, numbers, features));
  const end = new DataView(bytes.buffer);
  end.setUint32(fileBytes - 4, crc32(bytes.subarray(0, fileBytes - 4)), true);
  return bytes;
}

/**
 * Binds the entries to their header. The checksum of the file cannot: a CRC over a header that ends with its own CRC
 * is the same for every header, so a torn write could leave a new header before the entries of an old manifest.
 */
function checksumOfEntries(manifest: Uint8Array): number {
  return crc32(manifest.subarray(MANIFEST_HEADER_BYTES, manifest.length - 4));
}

function entryView(manifest: Uint8Array, index: number): LayoutView<keyof typeof ENTRY> {
  return new LayoutView(manifestEntryLayout, manifest.subarray(MANIFEST_HEADER_BYTES + index * ENTRY_BYTES));
}

export type ManifestReading = Reading<{ readonly manifest: Manifest; readonly readOnlyFeatures: number }>;

/** Decodes a whole manifest file. Throws `STORAGE_FORMAT_UNSUPPORTED`. */
export function decodeManifest(bytes: Uint8Array): ManifestReading {
  const reading = decodeFileHeader(bytes, FileKind.manifest, MANIFEST_HEADER_BYTES);
  if (reading.kind === 'damaged') return reading;
  const { identity, readOnlyFeatures } = reading;
  const view = new LayoutView(manifestLayout, bytes);
  const { fileBytes: stated, segmentCount, entriesChecksum, flags, slotLog2, ...numbers } = view.numbers;
  const fileBytes = MANIFEST_HEADER_BYTES + segmentCount * ENTRY_BYTES + 4;
  if (stated !== fileBytes || bytes.length !== fileBytes) {
    return {
      kind: 'damaged',
      expected: `a manifest of ${fileBytes} bytes`,
      actual: counted(bytes.length, 'bytes'),
    };
  }
  const stored = new DataView(bytes.buffer, bytes.byteOffset).getUint32(fileBytes - 4, true);
  if (crc32(bytes.subarray(0, fileBytes - 4)) !== stored) {
    return { kind: 'damaged', expected: 'a manifest that matches its checksum', actual: 'another checksum' };
  }
  // 0 in manifests of versions that did not write it.
  if (entriesChecksum !== 0 && entriesChecksum !== checksumOfEntries(bytes)) {
    return { kind: 'damaged', expected: 'entries that match the header', actual: 'other entries' };
  }
  refuseGeometry(numbers.alignmentLog2, numbers.pageLog2, slotLog2);
  const segments = Array.from({ length: segmentCount }, (_, index) => entryView(bytes, index).numbers);
  const manifest: Manifest = {
    ...numbers,
    identity,
    clean: (flags & ManifestFlag.clean) !== 0,
    incomplete: (flags & ManifestFlag.incomplete) !== 0,
    segments: segments as ManifestEntry[],
    features: new LayoutView(fileHeaderLayout, bytes).get('featuresIncompatible'),
  };
  return { kind: 'ok', manifest, readOnlyFeatures };
}

/** Addresses are only valid in the geometry in which they were made. */
function refuseGeometry(alignmentLog2: number, pageLog2: number, slotLog2: number): void {
  if (
    alignmentLog2 >= UNIT_LOG2 &&
    alignmentLog2 <= ALIGNMENT_LOG2_MAX &&
    slotLog2 === SLOT_LOG2 &&
    pageLog2 >= PAGE_LOG2_MIN &&
    pageLog2 <= PAGE_LOG2_MAX
  )
    return;
  throw formatUnsupported(`${FORMAT_MAJOR}, geometry ${alignmentLog2}/${pageLog2}/${slotLog2}`, 0);
}
