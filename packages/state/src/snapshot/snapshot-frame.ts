/** Encodes and decodes the header and the trailer of a portable snapshot. */

import { crc32, equalBytes, toHex } from '@htkv/base/internal';

import { malformedSnapshot, unsupportedSnapshot } from './malformed-snapshot.ts';
import {
  SNAPSHOT_FORMAT_VERSION,
  SNAPSHOT_MAGIC,
  SnapshotFeature,
  snapshotHeaderLayout,
  snapshotTrailerLayout,
  TRAILER_MARK,
} from './snapshot-layout.ts';

/** The point in its store's history that a snapshot shows. */
export interface SnapshotPosition {
  /** The sequence of the last write in the snapshot; 0 before the first. */
  readonly lastSequence: number;
  /**
   * The highest version of any write up to that sequence, including those whose records are gone; 0 before
   * the first.
   */
  readonly latestVersion: number;
  /**
   * The store's time when the snapshot was taken, in milliseconds since the epoch: entries with an expiry
   * time up to then have expired.
   */
  readonly takenAt: number;
  /** The `maxLogSize` for a copy of the store, in bytes; absent unless the store was made for a larger log than the default. */
  readonly maxLogSize?: number | undefined;
}

/** The contents of a complete snapshot. */
export interface SnapshotSummary extends SnapshotPosition {
  readonly entries: number;
  readonly tombstones: number;
  /** The result of `digestState`, expired entries included. */
  readonly entriesDigest: string;
  /** The same hash over the tombstones alone. */
  readonly tombstonesDigest: string;
  /**
   * The number of entries, including system keys, that contain a tier pointer instead of their value. Omitted
   * if there are none.
   */
  readonly valuesOutside?: number | undefined;
}

/** The fields that come from the trailer. */
export type SnapshotTotals = Omit<SnapshotSummary, keyof SnapshotPosition>;

const HEADER_BYTES = snapshotHeaderLayout.totalBytes;
const KNOWN_FEATURES = Object.values(SnapshotFeature).reduce((all: number, bit) => all | bit, 0);
const GIB = 2 ** 30;
const TRAILER_BYTES = snapshotTrailerLayout.totalBytes;

export function encodeSnapshotHeader(position: SnapshotPosition, features: number): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES);
  const view = new DataView(bytes.buffer);
  bytes.set(SNAPSHOT_MAGIC);
  snapshotHeaderLayout.write(view, 0, 'formatVersion', SNAPSHOT_FORMAT_VERSION);
  snapshotHeaderLayout.write(view, 0, 'headerBytes', HEADER_BYTES);
  const maxLogGib = Math.ceil((position.maxLogSize ?? 0) / GIB);
  snapshotHeaderLayout.write(view, 0, 'features', features | (maxLogGib > 0 ? SnapshotFeature.logSize : 0));
  snapshotHeaderLayout.write(view, 0, 'maxLogGib', maxLogGib);
  snapshotHeaderLayout.write(view, 0, 'lastSequence', position.lastSequence);
  snapshotHeaderLayout.write(view, 0, 'latestVersion', position.latestVersion);
  snapshotHeaderLayout.write(view, 0, 'takenAt', position.takenAt);
  const { checksum } = snapshotHeaderLayout.offsets;
  snapshotHeaderLayout.write(view, 0, 'checksum', crc32(bytes.subarray(0, checksum)));
  return bytes;
}

/** Throws `STATE_MALFORMED_SNAPSHOT` or, for a whole header of another format, `STATE_SNAPSHOT_UNSUPPORTED`. */
export function decodeSnapshotHeader(bytes: Uint8Array): SnapshotPosition {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (!equalBytes(bytes.subarray(0, SNAPSHOT_MAGIC.length), SNAPSHOT_MAGIC)) {
    throw malformedSnapshot(0, "the magic number 'HTKVSNAP'", 'other bytes');
  }
  const { checksum } = snapshotHeaderLayout.offsets;
  if (crc32(bytes.subarray(0, checksum)) !== view.getUint32(checksum, true)) {
    throw malformedSnapshot(checksum, 'a header that matches its checksum', 'another checksum');
  }
  const formatVersion = fieldOf(view, 'formatVersion');
  const features = fieldOf(view, 'features');
  if (formatVersion !== SNAPSHOT_FORMAT_VERSION || (features & ~KNOWN_FEATURES) !== 0) {
    throw unsupportedSnapshot(formatVersion, features);
  }
  requireField(view, 'headerBytes', HEADER_BYTES);
  if ((features & SnapshotFeature.logSize) === 0) requireField(view, 'maxLogGib', 0);
  const maxLogSize = fieldOf(view, 'maxLogGib') * GIB;
  return {
    lastSequence: fieldOf(view, 'lastSequence'),
    latestVersion: fieldOf(view, 'latestVersion'),
    takenAt: fieldOf(view, 'takenAt'),
    ...(maxLogSize > 0 && { maxLogSize }),
  };
}

/** `chain` is the checksum of the previous block. */
export function encodeSnapshotTrailer(totals: SnapshotTotals, chain: number): Uint8Array {
  const bytes = new Uint8Array(TRAILER_BYTES);
  const view = new DataView(bytes.buffer);
  const { offsets } = snapshotTrailerLayout;
  snapshotTrailerLayout.write(view, 0, 'mark', TRAILER_MARK);
  snapshotTrailerLayout.write(view, 0, 'entries', totals.entries);
  snapshotTrailerLayout.write(view, 0, 'tombstones', totals.tombstones);
  bytes.set(digestBytes(totals.entriesDigest), offsets.entriesDigest);
  bytes.set(digestBytes(totals.tombstonesDigest), offsets.tombstonesDigest);
  snapshotTrailerLayout.write(view, 0, 'checksum', chainedChecksum(bytes, TRAILER_BYTES, chain));
  return bytes;
}

/** `at` is the offset of the trailer in the snapshot. Throws `STATE_MALFORMED_SNAPSHOT`. */
export function decodeSnapshotTrailer(bytes: Uint8Array, chain: number, at: number): SnapshotTotals {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const { offsets } = snapshotTrailerLayout;
  if (chainedChecksum(bytes, TRAILER_BYTES, chain) !== view.getUint32(offsets.checksum, true)) {
    throw malformedSnapshot(at + offsets.checksum, 'a trailer that matches its checksum', 'another checksum');
  }
  const entries = snapshotTrailerLayout.read(view, 0, 'entries');
  const tombstones = snapshotTrailerLayout.read(view, 0, 'tombstones');
  if (entries === undefined || tombstones === undefined) {
    throw malformedSnapshot(at + offsets.entries, 'counts that are safe integers', 'a larger one');
  }
  const digestAt = (offset: number): string => toHex(bytes.subarray(offset, offset + 8));
  return {
    entries,
    tombstones,
    entriesDigest: digestAt(offsets.entriesDigest),
    tombstonesDigest: digestAt(offsets.tombstonesDigest),
  };
}

/**
 * The checksum of a block or a trailer of `length` bytes, continued from the previous checksum. It covers everything
 * except the checksum field itself, bytes 4 to 7.
 */
export function chainedChecksum(bytes: Uint8Array, length: number, chain: number): number {
  return crc32(bytes.subarray(8, length), crc32(bytes.subarray(0, 4), chain));
}

function fieldOf(view: DataView, field: keyof typeof snapshotHeaderLayout.sizes): number {
  const integer = snapshotHeaderLayout.read(view, 0, field);
  if (integer !== undefined) return integer;
  throw malformedSnapshot(
    snapshotHeaderLayout.offsets[field],
    `${field} to be a safe integer`,
    'a larger one',
  );
}

function requireField(view: DataView, field: keyof typeof snapshotHeaderLayout.sizes, value: number): void {
  const found = fieldOf(view, field);
  if (found === value) return;
  throw malformedSnapshot(snapshotHeaderLayout.offsets[field], `${field} to be ${value}`, String(found));
}

function digestBytes(digest: string): Uint8Array {
  return Uint8Array.from({ length: 8 }, (_, index) =>
    Number.parseInt(digest.slice(2 * index, 2 * index + 2), 16),
  );
}
