/** Proves that the encoder reuses the memory of a value only after a store has copied it. */
import { randomOf } from '@htkv/development/damage';
import { expect, test } from 'vitest';

import { decodeAfter, encodeAfter } from '../src/encodings/structured.ts';
import { recycle } from '../src/encodings/usual-cbor-writer.ts';

const HEADER = Uint8Array.of(1, 2, 3);

test('recycling changes no other result, and no public one', () => {
  const random = randomOf('recycled values');
  const kept: [bytes: Uint8Array, start: number, value: unknown][] = [];
  const dropped: Uint8Array[] = [];
  for (let id = 0; id < 2000; id += 1) {
    const value = {
      id,
      text: 'x'.repeat(random.pick([0, 5, 90, 6000])),
      last: random.pick([1, 2, new Set()]),
    };
    const header = random.below(5) > 0 ? HEADER : undefined;
    const bytes = encodeAfter(value, header);
    const isDropped = random.below(2) === 0;
    if (isDropped) dropped.push(bytes);
    if (!isDropped || header === undefined) kept.push([bytes, header?.length ?? 0, value]);
    if (random.below(2) === 0) for (const each of dropped.slice(-2)) recycle(each);
  }
  expect(kept.map(([bytes, start]) => decodeAfter(bytes, start))).toEqual(kept.map(([, , value]) => value));
});

test('recycled values need no further blocks', () => {
  const blocks = new Set<ArrayBufferLike>();
  for (let count = 0; count < 1000; count += 1) {
    const bytes = encodeAfter('x'.repeat(1000), HEADER);
    blocks.add(bytes.buffer);
    recycle(bytes);
  }
  expect(blocks.size).toBe(1);
});
