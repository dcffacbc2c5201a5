/**
 * Escapes bytes as text that is safe to print: one line, no control sequences, and reversible. Text stays as it is,
 * except that a backslash is doubled, a tab, a line feed and a carriage return become `\t`, `\n` and `\r`, and every
 * other byte that is not visible text becomes `\x` and two hexadecimal digits.
 */
import { Buffer, isUtf8 } from 'node:buffer';

export { withoutControls } from '@htkv/store/internal';

const UNSAFE = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
/** Everything that JSON leaves as it is and that may be unsafe, found quickly. */
const BEYOND_ASCII = /[\u007f-\uffff]/;
/** CR LF ends a line and is kept; a lone carriage return would overwrite it. */
const UNSAFE_IN_LINES = /(?![\t\n]|\r\n)[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
const UNSAFE_OR_BACKSLASH = /[\\\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
/** Fast path for most keys: printable ASCII without a backslash needs no escaping. */
const PLAIN = /^[ -[\]-~]*$/;
const NAMED: Readonly<Record<string, string>> = { '\\': '\\\\', '\t': '\\t', '\n': '\\n', '\r': '\\r' };
/** How much is escaped at a time: `replaceAll` ends the process at about a hundred million matches. */
const SLICE_LENGTH = 64 * 1024;
const LINE_FEED = 0x0a;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** What stands for each byte in bytes that are not UTF-8. */
const BYTE_TEXTS = Array.from({ length: 256 }, (_, byte) =>
  byte < 0x80 ? String.fromCharCode(byte).replaceAll(UNSAFE_OR_BACKSLASH, escaped) : hexEscape(byte),
);

/** `bytes` as printable text. If they are not valid UTF-8 as a whole, only ASCII bytes count as text. */
export function printable(bytes: Uint8Array): string {
  const ascii = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
  if (PLAIN.test(ascii)) return ascii;
  return isUtf8(bytes) ? escapedText(bytes) : escapedBytes(bytes);
}

/** {@link printable} for a value, whose text can be longer than a string may be. */
export function* printablePieces(bytes: Uint8Array): Generator<string, void, undefined> {
  const escape = isUtf8(bytes) ? escapedText : escapedBytes;
  for (const slice of slicesOf(bytes)) yield escape(slice);
}

/**
 * `bytes` as a terminal may show them: lines and tabs stay, and every other byte that is not visible text is escaped.
 * For reading only, because a backslash stays as it is.
 */
export function* shownPieces(bytes: Uint8Array): Generator<string, void, undefined> {
  if (!isUtf8(bytes)) yield* printablePieces(bytes);
  else for (const slice of slicesOf(bytes)) yield decoder.decode(slice).replaceAll(UNSAFE_IN_LINES, escaped);
}

/** `value` as JSON that no terminal takes for a command and no program for several lines. */
export function jsonText(value: object | string | number | boolean | null): string {
  const text = JSON.stringify(value);
  if (!BEYOND_ASCII.test(text)) return text;
  let safe = '';
  // JSON itself only escapes U+0000 to U+001F. All others can only be within a string.
  for (let start = 0; start < text.length; start += SLICE_LENGTH)
    safe += text.slice(start, start + SLICE_LENGTH).replaceAll(UNSAFE, jsonEscape);
  return safe;
}

export function jsonLine(value: object): string {
  return `${jsonText(value)}\n`;
}

/** The size of UTF-8 `bytes` as a string of {@link jsonText}, without its quotes. */
export function jsonBytesOf(bytes: Uint8Array): number {
  let sum = 0;
  for (const slice of slicesOf(bytes)) sum += Buffer.byteLength(jsonText(decoder.decode(slice))) - 2;
  return sum;
}

/** Views of `bytes` that split no UTF-8 character, and no CR LF. */
function* slicesOf(bytes: Uint8Array): Generator<Uint8Array, void, undefined> {
  for (let start = 0, end = 0; start < bytes.length; start = end) {
    end = start + SLICE_LENGTH;
    for (let more = 3; more > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80; more -= 1) end += 1;
    if (bytes[end] === LINE_FEED) end += 1;
    yield bytes.subarray(start, end);
  }
}

function escapedText(bytes: Uint8Array): string {
  return decoder.decode(bytes).replaceAll(UNSAFE_OR_BACKSLASH, escaped);
}

function escapedBytes(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += BYTE_TEXTS[byte];
  return text;
}

function jsonEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

function escaped(character: string): string {
  // Most are single bytes, for which the encoder would take most of the time.
  if (character < '\u0080') return NAMED[character] ?? hexEscape(character.charCodeAt(0));
  return Array.from(encoder.encode(character), hexEscape).join('');
}

function hexEscape(byte: number): string {
  return `\\x${byte.toString(16).padStart(2, '0')}`;
}
