/** Reads a master key as people keep it, so that every program accepts the same files and variables. */
import { Buffer } from 'node:buffer';

const KEY_BYTES = 32;
const FORMS = [
  { pattern: /^(?:0x)?([0-9a-f]{64})$/i, encoding: 'hex' },
  { pattern: /^([A-Za-z0-9+/]{43})=?$/, encoding: 'base64' },
  { pattern: /^([A-Za-z0-9_-]{43})=?$/, encoding: 'base64url' },
] as const;

/**
 * Parses a master key from a string or from file contents, and returns `undefined` if it is invalid. A string
 * is hex or base64, and may contain line breaks, as in the output of `xxd` and `base64`. A file contains such
 * a string in UTF-8 or UTF-16, or the raw 32 bytes. The caller owns the result.
 */
export function parseMasterKey(source: Uint8Array | string): Uint8Array | undefined {
  if (typeof source !== 'string' && source.length === KEY_BYTES) return new Uint8Array(source);
  const word = (typeof source === 'string' ? source : textOf(source)).replaceAll(/\s/g, '');
  for (const { pattern, encoding } of FORMS) {
    const encoded = pattern.exec(word)?.[1];
    if (encoded !== undefined) return new Uint8Array(Buffer.from(encoded, encoding));
  }
  return undefined;
}

function textOf(file: Uint8Array): string {
  const encoding = file[0] === 0xff ? 'utf-16le' : file[0] === 0xfe ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding).decode(file);
}
