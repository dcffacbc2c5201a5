/** Measures CBOR before it is decoded: one byte can stand for an object, and five for an array of millions. */

const [BYTES, TEXT, ARRAY] = [2, 3, 4];
/** In the low bits of a header: its number follows in 1, 2, 4 or 8 bytes. */
const [ONE_BYTE, EIGHT_BYTES] = [24, 27];

export interface CborSize {
  readonly values: number;
  readonly textBytes: number;
  /** Where the last item ends, which for an incomplete string is beyond the bytes. */
  readonly end: number;
}

/** Counts at least as many values as decoding `bytes` allocates, and stops above `most`. */
export function measureCbor(bytes: Uint8Array, most: number): CborSize {
  let offset = 0;
  let [headers, elements, textBytes] = [0, 0, 0];
  for (; offset < bytes.length && Math.max(headers, elements) <= most; headers += 1) {
    const [type, low] = [bytes[offset]! >> 5, bytes[offset]! & 31];
    const end = offset + 1 + (low >= ONE_BYTE && low <= EIGHT_BYTES ? 2 ** (low - ONE_BYTE) : 0);
    let number = low < ONE_BYTE ? low : 0;
    for (offset += 1; offset < end; offset += 1) number = number * 256 + (bytes[offset] ?? 0);
    if (type === TEXT) textBytes += number;
    if (type === BYTES || type === TEXT) offset += number;
    else if (type === ARRAY) elements += number;
  }
  return { values: Math.max(headers, elements), textBytes: Math.min(textBytes, bytes.length), end: offset };
}
