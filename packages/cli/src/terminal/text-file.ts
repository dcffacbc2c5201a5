/** Decodes small text files as editors and shells save them: UTF-8, or UTF-16 with its byte-order mark. */

/** The text without its byte-order mark, or `undefined` if the bytes are not valid in that encoding. */
export function decodeTextFile(bytes: Uint8Array): string | undefined {
  const encoding = utf16Of(bytes) ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** The UTF-16 that a byte-order mark announces. */
function utf16Of([first, second]: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : undefined;
}
