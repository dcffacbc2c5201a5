/** The head of an array in CBOR, behind which the entries come one after another, as in a sequence. */
import { Buffer } from 'node:buffer';

export interface ArrayHead {
  readonly bytes: number;
  /** `undefined` if a stop code ends the array. */
  readonly count: number | undefined;
}

const ARRAY = 0x80;
/** Behind the type: smaller numbers are the count itself. */
const [ONE_BYTE, EIGHT_BYTES, UNTIL_STOP] = [0x18, 0x1b, 0x1f];
/** Some encoders put it before everything: that this is CBOR. */
const MARK = Buffer.from('d9d9f7', 'hex');

/** The head with which `bytes` begin, if they begin with an array. */
export function arrayHeadOf(bytes: Uint8Array): ArrayHead | undefined {
  const start = MARK.equals(bytes.subarray(0, MARK.length)) ? MARK.length : 0;
  const size = (bytes[start] ?? 0) - ARRAY;
  if (size === UNTIL_STOP) return { bytes: start + 1, count: undefined };
  if (size < 0 || size > EIGHT_BYTES) return undefined;
  if (size < ONE_BYTE) return { bytes: start + 1, count: size };
  const digits = Buffer.from(bytes.subarray(start + 1, start + 1 + 2 ** (size - ONE_BYTE))).toString('hex');
  return { bytes: start + 1 + digits.length / 2, count: Number(`0x0${digits}`) };
}
