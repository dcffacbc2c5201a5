/** Proves that a value that was opened and saved has the same bytes, however it is shown. */
import fc from 'fast-check';
import { expect, test } from 'vitest';

import { formatOf, read, shownKey, textOf, written } from '../../src/console/page/bytes.ts';

function savedUnchanged(bytes: Uint8Array): Uint8Array {
  const format = formatOf(bytes);
  // A field makes all line ends equal.
  const field = written(bytes, format).replaceAll('\r\n', '\n');
  return read(field, format, textOf(bytes));
}

test.for([
  ['{"a":1,"b":[true]}', 'json'],
  ['{ "a": 12345678901234567890 }', 'json'],
  ['{"a":12345678901234567890}', 'json'],
  ['{\n  "a": 1\n}', 'json'],
  ['{\r\n\t"a": 1\r\n}\r\n', 'json'],
  ['{"b":1.0,"b":"\\u0041 , {","1":[]}', 'json'],
  ['one\r\ntwo\r\n', 'text'],
  ['one\ntwo\r\n', 'hex'],
  ['\uFEFFwith a mark', 'text'],
  ['a\0b', 'hex'],
  ['', 'text'],
] as const)('%j is shown as %s, and stays as it is', ([text, format]) => {
  const bytes = Buffer.from(text);
  expect(formatOf(bytes)).toBe(format);
  expect(Buffer.from(savedUnchanged(bytes)).toString()).toBe(text);
});

test('so does every value', () => {
  const values = fc.oneof(
    fc.uint8Array(),
    fc.json().map((text) => Buffer.from(text)),
    fc
      .tuple(fc.jsonValue(), fc.nat(4))
      .map(([json, indent]) => Buffer.from(JSON.stringify(json, undefined, indent))),
    fc.string({ unit: 'grapheme' }).map((text) => Buffer.from(text)),
  );
  fc.assert(
    fc.property(values, (bytes) => {
      expect([...savedUnchanged(bytes)]).toEqual([...bytes]);
    }),
  );
});

test('compact JSON is shown as JavaScript would indent it', () => {
  fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 5 }), (json) => {
      expect(written(Buffer.from(JSON.stringify(json)), 'json')).toBe(JSON.stringify(json, undefined, 2));
    }),
  );
});

test('a key shows what cannot be seen', () => {
  const shown = (text: string): string => shownKey(Buffer.from(text).toString('hex'));
  expect(shown('a\nb')).toBe('a\\u{a}b');
  expect(shown('admin\u202Egnp')).toBe('admin\\u{202e}gnp');
  expect(shown(' a b  c /d ')).toBe('␣a b␣␣c␣/d␣');
  expect(shown('a\u00A0b␣\\u{a}')).toBe('a\\u{a0}b\\u{2423}\\u{5c}u{a}');
  expect(shownKey('ff00')).toBe('0xff00');
});
