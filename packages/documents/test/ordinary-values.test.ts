/** Proves that typed arrays and dictionaries are stored, and that the tools show them. */
import { runInNewContext } from 'node:vm';

import { expect, test } from 'vitest';

import { jsonFormOf } from '../src/browsing/json-form.ts';
import { isPlainCbor } from '../src/browsing/plain-cbor.ts';
import { copyOf, structured } from '../src/encodings/structured.ts';

const cbor = structured() as { encode(value: unknown): Uint8Array; decode(bytes: Uint8Array): unknown };

/** From section 2.1 of RFC 8746, in little-endian order. */
const TAGS = Object.entries({
  Uint8ClampedArray: 68,
  Uint16Array: 69,
  Uint32Array: 70,
  BigUint64Array: 71,
  Int8Array: 72,
  Int16Array: 77,
  Int32Array: 78,
  BigInt64Array: 79,
  Float16Array: 84,
  Float32Array: 85,
  Float64Array: 86,
}).filter(([name]) => name in globalThis);

test.for(TAGS)('%s has tag %d, and returns as a copy at any alignment', ([name, tag]) => {
  const bytes = Array.from({ length: 32 }, (_, at) => at);
  const source = `new ${name}(Uint8Array.of(${bytes.join()}).buffer).subarray(1)`;
  const Class = Reflect.get(globalThis, name) as new (buffer: ArrayBuffer) => NodeJS.TypedArray;
  const array = new Class(Uint8Array.from(bytes).buffer).subarray(1);
  const encoded = cbor.encode(array);
  expect([...encoded]).toEqual([0xd8, tag, 0x58, array.byteLength, ...bytes.slice(-array.byteLength)]);
  expect(isPlainCbor(encoded, 0)).toBe(true);
  for (const given of [array, runInNewContext(source)]) {
    expect(copyOf(given)).toStrictEqual(array);
    expect((copyOf(given) as typeof array).buffer).not.toBe((given as typeof array).buffer);
    for (const text of ['', 'a', 'ab', 'abcde', '\ufeff']) {
      const stored = Uint8Array.from(cbor.encode([text, given, -0]));
      const value = cbor.decode(stored);
      stored.fill(0);
      expect(value).toStrictEqual([text, array, -0]);
    }
  }
});

test('the tools show the elements, and decode no other content of such a tag', () => {
  expect(jsonFormOf([Float32Array.of(0.5, Number.NaN), BigInt64Array.of(-1n)])).toEqual([
    { $Float32Array: [0.5, { $number: 'NaN' }] },
    { $BigInt64Array: [{ $bigint: '-1' }] },
  ]);
  expect(isPlainCbor(Uint8Array.of(0xd8, 85, 0x1a, 0x7f, 0, 0, 0), 0)).toBe(false);
});

test.for([Object.create(null), Object.freeze(Object.create(null))] as object[])(
  'a dictionary returns as a plain object %#',
  (prototype) => {
    const members = { q: 'tea', constructor: 'x', tags: ['a'] };
    const dictionary: unknown = Object.assign(Object.create(prototype), members);
    expect(cbor.decode(cbor.encode({ dictionary }))).toEqual({ dictionary: members });
    expect(copyOf(dictionary)).toEqual(members);
  },
);

test('an object that inherits members is refused, because they would be lost', () => {
  const defaults = Object.assign(Object.create(null), { limit: 10 }) as object;
  expect(() => cbor.encode(Object.create(defaults))).toThrow('an instance of a class');
});
