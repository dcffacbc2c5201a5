/**
 * Escapes bytes as text that is safe to print: one line, no control sequences, and reversible. Text stays as it is,
 * except that a backslash is doubled, a tab, a line feed and a carriage return become `\t`, `\n` and `\r`, and every
 * other byte that is not visible text becomes `\x` and two hexadecimal digits.
 */
import { Buffer, isUtf8 } from 'node:buffer';

const UNSAFE = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
/** Everything that JSON leaves as it is and that may be unsafe, found quickly. */
const BEYOND_ASCII = /[\u007f-\uffff]/;
/** CR LF ends a line and is kept; a lone carriage return would overwrite it. */
const UNSAFE_IN_LINES = /(?![\t\n]|\r\n)[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
const UNSAFE_OR_BACKSLASH = /[\\\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
/** Fast path for most keys: printable ASCII without a backslash needs no escaping. */
const PLAIN = /^[ -[\]-~]*$/;
const NAMED: Readonly<Record<string, string>> = { '\\': '\\\\', '\t': '\\t', '\n': '\\n', '\r': '\\r' };

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** `bytes` as printable text. If they are not valid UTF-8 as a whole, only ASCII bytes count as text. */
export function printable(bytes: Uint8Array): string {
  const ascii = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
  if (PLAIN.test(ascii)) return ascii;
  if (isUtf8(bytes)) return decoder.decode(bytes).replaceAll(UNSAFE_OR_BACKSLASH, escaped);
  let text = '';
  for (const byte of bytes) {
    const character = byte < 0x80 ? String.fromCharCode(byte) : hexEscape(byte);
    text += byte < 0x80 ? character.replaceAll(UNSAFE_OR_BACKSLASH, escaped) : character;
  }
  return text;
}

/**
 * `bytes` as a terminal may show them: lines and tabs stay, and every other byte that is not visible text is escaped.
 * For reading only, because a backslash stays as it is.
 */
export function shownText(bytes: Uint8Array): string {
  if (!isUtf8(bytes)) return printable(bytes);
  return decoder.decode(bytes).replaceAll(UNSAFE_IN_LINES, escaped);
}

/** `value` as one line of JSON that no terminal takes for a command and no program for several lines. */
export function jsonLine(value: object): string {
  const text = JSON.stringify(value);
  if (!BEYOND_ASCII.test(text)) return `${text}\n`;
  // JSON itself only escapes U+0000 to U+001F. All others can only be within a string.
  return `${text.replaceAll(UNSAFE, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)}\n`;
}

/** `text` on one line, for messages: backslashes stay, so that paths stay readable. */
export function withoutControls(text: string): string {
  return text.replaceAll(UNSAFE, escaped);
}

function escaped(character: string): string {
  return NAMED[character] ?? Array.from(encoder.encode(character), hexEscape).join('');
}

function hexEscape(byte: number): string {
  return `\\x${byte.toString(16).padStart(2, '0')}`;
}
