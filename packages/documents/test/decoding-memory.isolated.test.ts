/** Proves that the strings and the generated readers of decoded objects take bounded memory. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

import { expect, test } from 'vitest';

import { familyOf, noteShape, shapeReaders } from '../src/encodings/object-shapes.ts';
import { structured } from '../src/encodings/structured.ts';

const { encode, decode } = structured() as {
  encode: (value: unknown) => Uint8Array;
  decode: (bytes: Uint8Array) => unknown;
};

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

test('a string that is kept holds at most 256 bytes more than a string of its own', () => {
  const email = 'ada@example.com';
  const [alone, first] = [{ email }, { email, rest: 'a'.repeat(200), more: 'b'.repeat(200) }].map((value) => {
    const bytes = encode(value);
    const kept = Array.from({ length: 50_000 }, () => (decode(bytes) as typeof value).email);
    const withStrings = heapBytes();
    kept.fill('');
    return (withStrings - heapBytes()) / kept.length;
  });
  expect(first! - alone!).toBeLessThan(256);
});

test('ever new shapes make few readers, and take little memory', () => {
  const readers = new Set<unknown>();
  // The first two bytes of the first name.
  const [, head, initial] = encode({ same: 1 });
  // All belong to one family, and each comes often enough for a first reader.
  for (let shape = 0; shape < 300; shape += 1) {
    const object = { same: 1, [`name ${shape}`]: 2 };
    for (let count = 0; count < 600; count += 1) noteShape(object, 2);
    readers.add(shapeReaders[familyOf(2, head!, initial!)]);
  }
  expect(readers.size).toBeGreaterThan(1);
  expect(readers.size).toBeLessThan(8);
  const before = heapBytes();
  // These come too seldom for a reader. Their names take 18 MB.
  for (let shape = 0; shape < 20_000; shape += 1) {
    const object = { __proto__: null, [`${shape} ${'n'.repeat(900)}`]: 1 };
    for (let count = 0; count < 32; count += 1) noteShape(object, 1);
  }
  expect(heapBytes() - before).toBeLessThan(2 ** 21);
});

/** The second collection frees what the first has only unlinked. */
function heapBytes(): number {
  collectGarbage();
  collectGarbage();
  return process.memoryUsage().heapUsed;
}
