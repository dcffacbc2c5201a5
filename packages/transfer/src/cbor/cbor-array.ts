/** Parses the header of a CBOR array. The entries follow it one after another, as in a CBOR sequence. */
import { Buffer } from 'node:buffer';

export interface ArrayHeader {
  readonly bytes: number;
  /** The number of elements; `undefined` if a stop code ends the array. */
  readonly count: number | undefined;
}

const ARRAY = 0x80;
/** The additional information in the initial byte. Values below `ONE_BYTE` are the count itself. */
const [ONE_BYTE, EIGHT_BYTES, UNTIL_STOP] = [0x18, 0x1b, 0x1f];
/** The self-describe tag, which some encoders write first to mark the data as CBOR. */
const MARK = Buffer.from('d9d9f7', 'hex');

/** The array header with which `bytes` begin; `undefined` if they do not begin with an array. */
export function arrayHeaderOf(bytes: Uint8Array): ArrayHeader | undefined {
  const start = MARK.equals(bytes.subarray(0, MARK.length)) ? MARK.length : 0;
  const size = (bytes[start] ?? 0) - ARRAY;
  if (size === UNTIL_STOP) return { bytes: start + 1, count: undefined };
  if (size < 0 || size > EIGHT_BYTES) return undefined;
  if (size < ONE_BYTE) return { bytes: start + 1, count: size };
  const hex = Buffer.from(bytes.subarray(start + 1, start + 1 + 2 ** (size - ONE_BYTE))).toString('hex');
  return { bytes: start + 1 + hex.length / 2, count: Number(`0x0${hex}`) };
}
