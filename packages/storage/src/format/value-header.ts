/**
 * The first 128 bytes of a value file, which holds a single value that is too large for a page. The value
 * follows.
 */
import { decodeHeader, encodeHeader, FileKind, type FileIdentity, type Reading } from './file-header.ts';
import { defineLayout, type Layout } from './layout.ts';

const HEADER = {
  fileHeader: 64,
  valueId: 8,
  valueBytes: 8,
  valueChecksum: 4,
  keyHash: 4,
  sequence: 8,
  reserved: 28,
  checksum: 4,
} as const;
export const valueHeaderLayout: Layout<keyof typeof HEADER> = defineLayout(128, HEADER);

export const VALUE_HEADER_BYTES: number = valueHeaderLayout.totalBytes;

export interface ValueHeader {
  readonly identity: FileIdentity;
  readonly valueId: number;
  readonly valueBytes: number;
  /** CRC-32 of the value, seeded with the low half of its id. */
  readonly valueChecksum: number;
  /** The write that the value belongs to; undefined if the file does not record it. */
  readonly write: ValueWrite | undefined;
}

/** A write whose value has a file of its own. */
export interface ValueWrite {
  /** The key hash, as in its record. */
  readonly keyHash: number;
  /** The sequence of the write. */
  readonly sequence: number;
}

/** Returns a new buffer of 128 bytes. */
export function encodeValueHeader(header: ValueHeader): Uint8Array {
  const write = header.write ?? { keyHash: 0, sequence: 0 };
  return encodeHeader(FileKind.value, valueHeaderLayout, header.identity, { ...header, ...write });
}

/** Decodes a value header. Throws `STORAGE_FORMAT_UNSUPPORTED`. */
export function decodeValueHeader(bytes: Uint8Array): Reading<{ readonly header: ValueHeader }> {
  const reading = decodeHeader(FileKind.value, valueHeaderLayout, bytes);
  if (reading.kind === 'damaged') return reading;
  const { keyHash, sequence, ...header } = reading.header;
  // No key has the hash 0, so 0 means that the write was not recorded.
  return { kind: 'ok', header: { ...header, write: keyHash === 0 ? undefined : { keyHash, sequence } } };
}
