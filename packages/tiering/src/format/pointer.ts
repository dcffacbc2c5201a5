/**
 * A tier pointer: what the engine stores instead of an offloaded value. 24 bytes, little-endian:
 *
 * ```
 *  0        1          4          8          16       20
 *  | format | reserved | checksum | objectId | offset | valueBytes |
 * ```
 */
import type { Entry } from '@htkv/engine';
import { tieringFailure } from '@htkv/object-store/internal';

/** A decoded pointer. */
export interface Place {
  /** The object's id: 16 hexadecimal digits. */
  readonly objectId: string;
  /** Where the value begins in the object. */
  readonly offset: number;
  readonly valueBytes: number;
  /** CRC-32 of the value. */
  readonly checksum: number;
}

export const POINTER_BYTES = 24;
/** The length of the stub that a node of a cluster keeps of a value that only other nodes have. */
const STUB_BYTES = 8;
const POINTER_FORMAT = 1;

/** Scratch memory for a pointer: a view of each would cost more than its bytes. */
const scratch = new Uint8Array(POINTER_BYTES);
const scratchView = new DataView(scratch.buffer);

/** The object of the last pointer, as text and as numbers: neighbours are mostly in the same one. */
let last = idOf('0'.repeat(16));

function idOf(objectId: string): { objectId: string; low: number; high: number } {
  return {
    objectId,
    low: Number.parseInt(objectId.slice(8), 16),
    high: Number.parseInt(objectId.slice(0, 8), 16),
  };
}

function hex(half: number): string {
  return half.toString(16).padStart(8, '0');
}

export function encodePointer({ objectId, offset, valueBytes, checksum }: Place): Uint8Array {
  scratchView.setUint32(0, POINTER_FORMAT, true);
  scratchView.setUint32(4, checksum, true);
  if (objectId !== last.objectId) last = idOf(objectId);
  scratchView.setUint32(8, last.low, true);
  scratchView.setUint32(12, last.high, true);
  scratchView.setUint32(16, offset, true);
  scratchView.setUint32(20, valueBytes, true);
  return scratch.slice();
}

/** Whether an entry, as `getHeld` returns it, has a pointer as its value. */
export function isPointer({ outside, value }: Entry): boolean {
  return outside === true && value.length !== STUB_BYTES;
}

/** The length of the value at an encoded pointer, which is not checked. */
export function valueBytesOf(pointer: Uint8Array): number {
  return (pointer[20]! | (pointer[21]! << 8) | (pointer[22]! << 16) | (pointer[23]! << 24)) >>> 0;
}

/** Decodes a tier pointer. Throws `TIERING_CORRUPT` if it is invalid or has an unknown format. */
export function decodePlace(bytes: Uint8Array): Place {
  if (bytes.length !== POINTER_BYTES || bytes[0] !== POINTER_FORMAT) {
    throw tieringFailure(
      'TIERING_CORRUPT',
      'cannot read an offloaded value, because the local record of its location in the bucket ' +
        'is corrupt; restore the store from a backup',
    );
  }
  scratch.set(bytes);
  const low = scratchView.getUint32(8, true);
  const high = scratchView.getUint32(12, true);
  if (low !== last.low || high !== last.high) last = { objectId: hex(high) + hex(low), low, high };
  return {
    objectId: last.objectId,
    offset: scratchView.getUint32(16, true),
    valueBytes: scratchView.getUint32(20, true),
    checksum: scratchView.getUint32(4, true),
  };
}
