/**
 * Proves that printed bytes are one harmless line and can be read back, on chosen examples and on arbitrary bytes.
 */
import { scaled } from '@htkv/development/trials';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

import {
  jsonBytesOf,
  jsonText,
  printable,
  printablePieces,
  shownPieces,
  withoutControls,
} from '../src/terminal/printable.ts';

/** The bytes that printed text stands for, by the rules of its page. */
function readBack(text: string): Buffer {
  const named: Record<string, string> = { '\\\\': '5c', '\\t': '09', '\\n': '0a', '\\r': '0d' };
  const pieces = text.match(/\\x[0-9a-f]{2}|\\[\\tnr]|[^\\]+/g) ?? [];
  expect(pieces.join('')).toBe(text);
  return Buffer.concat(
    pieces.map((piece) => {
      if (piece.startsWith('\\x')) return Buffer.from(piece.slice(2), 'hex');
      return piece.startsWith('\\') ? Buffer.from(named[piece]!, 'hex') : Buffer.from(piece);
    }),
  );
}

const anyBytes = fc.oneof(
  fc.uint8Array({ maxLength: 40 }),
  fc.string({ unit: 'binary', maxLength: 20 }).map((text) => new TextEncoder().encode(text)),
);

test('text stays text', () => {
  for (const text of ['', 'user:1', 'Zoë', '漢字', '🐎', '👩‍🚀', 'it\'s "quoted"']) {
    expect(printable(new TextEncoder().encode(text))).toBe(text);
  }
});

test('what a terminal obeys, what breaks a line and what turns its direction is written out', () => {
  const shown = (text: string): string => printable(new TextEncoder().encode(text));
  expect(shown('\0\u001b\u007f')).toBe('\\x00\\x1b\\x7f');
  expect(shown('\u0085\u2028\u202e')).toBe('\\xc2\\x85\\xe2\\x80\\xa8\\xe2\\x80\\xae');
  expect(printable(Uint8Array.of(0xc3))).toBe('\\xc3');
});

test('whatever the bytes are, they are one harmless line and can be read back', () => {
  fc.assert(
    fc.property(anyBytes, (bytes) => {
      const text = printable(bytes);
      expect(text).not.toMatch(/[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/u);
      expect(readBack(text)).toEqual(Buffer.from(bytes));
    }),
    { seed: 20_260_401, numRuns: scaled(500) },
  );
});

test('a long value is printed the same wherever its pieces end', () => {
  const tail = 'é\r\n🐎\u2028\0\\"';
  for (let length = 65_520; length <= 65_536; length += 1) {
    const start = 'x'.repeat(length);
    const bytes = Buffer.from(start + tail);
    const binary = Buffer.concat([bytes, Uint8Array.of(0xff)]);
    for (const each of [bytes, binary]) expect([...printablePieces(each)].join('')).toBe(printable(each));
    expect([...shownPieces(bytes)].join('')).toBe(`${start}é\r\n🐎\\xe2\\x80\\xa8\\x00\\"`);
    const json = `${start}é\\r\\n🐎\\u2028\\u0000\\\\\\"`;
    expect([jsonText(start + tail), jsonBytesOf(bytes)]).toEqual([`"${json}"`, Buffer.byteLength(json)]);
  }
});

test('in a message backslashes stay as they are', () => {
  expect(withoutControls('C:\\store\nnext')).toBe('C:\\store\\nnext');
});
