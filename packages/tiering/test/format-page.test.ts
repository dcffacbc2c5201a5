/** Proves that the worked example of an object in `docs/internals/format.md` is what the code writes, and that it reads it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { SpareMemory } from '../src/base/spare-memory.ts';
import { readObject } from '../src/format/object-format.ts';
import { PackedObject } from '../src/format/packed-object.ts';
import { decodePlace, encodePointer } from '../src/format/pointer.ts';

const page = readFileSync(new URL('../../../docs/internals/format.md', import.meta.url), 'utf8');
const section = page.slice(page.indexOf('## Cold object'));
const PLACE_AT = 93;

/** The bytes of the example, each line at the offset that it states. */
function exampleBytes(): Buffer {
  const example = /```hex\n([\s\S]*?)```/.exec(section)![1]!;
  let bytes = '';
  for (const [, offset, hex] of example.matchAll(/^ *(\d+) {2}((?:[0-9a-f]{2} )+)/gm)) {
    expect(Number(offset)).toBe(bytes.length / 2);
    bytes += hex!.replaceAll(' ', '');
  }
  return Buffer.from(bytes, 'hex');
}

test('the worked example is what the code writes', () => {
  const packed = new PackedObject('0123456789abcdef', 1000, new SpareMemory());
  const value = Buffer.from('cold');
  packed.add({
    key: Buffer.from('k'),
    version: 7,
    valueBytes: 4,
    copyTo: (target, offset) => value.copy(target, offset),
  });
  const [[entry] = []] = packed.groups(1);
  const place = encodePointer(packed.pointerOf(entry!));
  const written = Buffer.concat([packed.finish(), place]);
  expect(exampleBytes().toString('hex')).toBe(written.toString('hex'));
  const found = decodePlace(exampleBytes().subarray(PLACE_AT));
  expect(found).toMatchObject({ objectId: packed.objectId, offset: 32, valueBytes: 4 });
  expect(encodePointer(found)).toEqual(place);
  expect(readObject(exampleBytes().subarray(0, PLACE_AT), packed.objectId)).toHaveLength(1);
});
