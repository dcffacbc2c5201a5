/** Decodes keys and values as UTF-8, with U+FFFD for invalid bytes. A byte order mark is part of the text. */
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** Up to this length, making ASCII from its codes is faster than `TextDecoder`. */
const SHORT_BYTES_MAX = 64;

/** Arguments for `String.fromCharCode`, by their number. */
const CODES = Array.from({ length: SHORT_BYTES_MAX + 1 }, (_, length) => Array.from({ length }, () => 0));

export function decodeText(bytes: Uint8Array): string {
  const { length } = bytes;
  if (length > SHORT_BYTES_MAX) return decoder.decode(bytes);
  const codes = CODES[length]!;
  let all = 0;
  for (let index = 0; index < length; index += 1) all |= codes[index] = bytes[index]!;
  return all > 0x7f ? decoder.decode(bytes) : String.fromCharCode(...codes);
}
