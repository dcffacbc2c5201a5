/** Keeps the text of users in a message from forging a line of a log, or sending commands to a terminal. */

const UNSAFE = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
const NAMED: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r' };
/** How much is escaped at a time: `replaceAll` ends the process at about a hundred million matches. */
const SLICE_LENGTH = 64 * 1024;

/**
 * Returns `text` on one line. Control characters become `\t`, `\n`, `\r`, or `\x` and two hexadecimal digits
 * for each of their bytes. Backslashes stay, so paths stay readable, and a second call changes nothing.
 */
export function withoutControls(text: string): string {
  let safe = '';
  for (let start = 0; start < text.length; start += SLICE_LENGTH)
    safe += text.slice(start, start + SLICE_LENGTH).replaceAll(UNSAFE, escaped);
  return safe;
}

function escaped(character: string): string {
  return NAMED[character] ?? encodeURIComponent(character).toLowerCase().replaceAll('%', '\\x');
}
