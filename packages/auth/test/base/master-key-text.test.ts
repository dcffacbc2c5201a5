/** Proves that a master key is read as tools print it and editors save it, and that nothing else is taken for one. */
import { Buffer } from 'node:buffer';

import { parseMasterKey } from '@htkv/auth';
import { expect, test } from 'vitest';

const KEY = Uint8Array.from({ length: 32 }, (_, index) => 255 - index);
const HEX = Buffer.from(KEY).toString('hex');

test('every spelling, as a variable and in every kind of file', () => {
  const spellings = [HEX, `0x${HEX.toUpperCase()}`, `${HEX.slice(0, 60)}\n${HEX.slice(60)}`];
  spellings.push(Buffer.from(KEY).toString('base64'), Buffer.from(KEY).toString('base64url'));
  for (const text of spellings) {
    const saved = `\uFEFF${text}\r\n`;
    const files = [Buffer.from(saved), Buffer.from(saved, 'utf16le'), Buffer.from(saved, 'utf16le').swap16()];
    for (const source of [text, Buffer.from(text), ...files])
      expect(parseMasterKey(source), text).toEqual(KEY);
  }
  expect(parseMasterKey(KEY)).toEqual(KEY);
});

test.for(['', HEX.slice(2), `${HEX}00`, 'x'.repeat(32), KEY.subarray(1)])('%j is not a key', (source) => {
  expect(parseMasterKey(source)).toBeUndefined();
});
