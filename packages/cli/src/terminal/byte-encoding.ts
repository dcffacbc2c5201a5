/**
 * Encodes and decodes keys and values on a command line and in a pipe: text (`utf8`), hexadecimal digits or base64, of
 * which both alphabets are read, with or without padding.
 * Decoding is strict, because skipping an invalid digit would give another key. Blanks and line ends between digits
 * are allowed, because tools that print digits break lines. Input and output are processed in pieces, so their size
 * does not matter.
 */
import { Buffer } from 'node:buffer';

import { usage } from './failure.ts';

export type ByteEncoding = 'utf8' | 'hex' | 'base64';

/** The number of digits that encode whole bytes. */
const GROUP_DIGITS = { hex: 2, base64: 4 } as const;
const DIGITS = { hex: /^[0-9a-fA-F]*$/, base64: /^(?:[A-Za-z0-9+/]*|[A-Za-z0-9_-]*)={0,2}$/ } as const;
const EXPECTED = {
  hex: 'an even number of hexadecimal digits',
  base64: 'valid base64',
} as const;

/** Bytes that are encoded at a time: a multiple of both group sizes. */
const PIECE_BYTES = 48 * 1024;

/**
 * Decodes `text`. `what` names it in the error, which is `CLI_USAGE`. Text with U+FFFD is refused: the runtime puts
 * it in place of bytes that are not UTF-8, and the original bytes are lost.
 */
export function decodeText(text: string, encoding: ByteEncoding, what: string): Uint8Array {
  if (encoding === 'utf8') {
    if (text.includes('\uFFFD'))
      throw usage(`${what} is not valid UTF-8; use --hex or --base64 for binary data`);
    return Buffer.from(text, 'utf8');
  }
  const decoder = new DigitDecoder(encoding, what);
  const bytes = decoder.push(text);
  const rest = decoder.end();
  return rest.length === 0 ? bytes : Buffer.concat([bytes, rest]);
}

/** Encodes `bytes` in pieces. A piece of bytes is a view of the argument. */
export function* encodeBytes(
  bytes: Uint8Array,
  encoding: ByteEncoding,
): Generator<Uint8Array | string, void> {
  if (encoding === 'utf8') {
    yield bytes;
    return;
  }
  for (let offset = 0; offset < bytes.length; offset += PIECE_BYTES) {
    yield digitsOf(bytes.subarray(offset, offset + PIECE_BYTES), encoding);
  }
}

/** Encodes all of `bytes` at once. */
export function digitsOf(bytes: Uint8Array, encoding: 'hex' | 'base64'): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString(encoding);
}

/** Decodes digits that arrive in arbitrary pieces. */
export class DigitDecoder {
  readonly #encoding: 'hex' | 'base64';
  readonly #what: string;
  /** Digits of an incomplete group. */
  #carry = '';
  #isPadded = false;

  constructor(encoding: 'hex' | 'base64', what: string) {
    this.#encoding = encoding;
    this.#what = what;
  }

  /** Returns the bytes that `text` completes, owned by the caller. Throws `CLI_USAGE`. */
  push(text: string): Uint8Array {
    const digits = this.#carry + text.replaceAll(/[ \t\r\n]/g, '');
    const whole = digits.length - (digits.length % GROUP_DIGITS[this.#encoding]);
    this.#carry = digits.slice(whole);
    if (whole === 0) return new Uint8Array(0);
    const groups = digits.slice(0, whole);
    if (this.#isPadded || !DIGITS[this.#encoding].test(groups)) throw this.#refusal();
    this.#isPadded = groups.endsWith('=');
    return Buffer.from(groups, this.#encoding);
  }

  /** Returns the bytes of a last group of base64 without padding. Throws `CLI_USAGE` if a group is incomplete. */
  end(): Uint8Array {
    const digits = this.#carry;
    if (digits === '') return new Uint8Array(0);
    const isWhole = this.#encoding === 'base64' && digits.length > 1 && !this.#isPadded;
    if (!isWhole || !/^[\w+/-]+$/.test(digits)) throw this.#refusal();
    return Buffer.from(digits, 'base64');
  }

  #refusal(): Error {
    return usage(`${this.#what} must be ${EXPECTED[this.#encoding]}`);
  }
}
