/**
 * Proves that the checksum of changed bytes follows from the old checksum and the difference alone, for every
 * length that a record can have, and that the checksums of two byte runs combine to that of their
 * concatenation.
 */
import { behindZeros, crc32 } from '@htkv/base/internal';
import { expect, test } from 'vitest';

const LENGTHS = [4, 5, 16, 63, 64, 320, 4096, 65_537, 2 ** 20 - 1];

const bytesOf = (length: number): Uint8Array =>
  new Uint8Array(length).map((_, index) => (index * 167 + length) >>> 1);

test('a zero register stays zero, and zero bytes of shift change nothing', () => {
  expect(behindZeros(0, 1000)).toBe(0);
  expect(behindZeros(0x12345678, 0)).toBe(0x12345678);
});

test.for(LENGTHS)('a changed word and another seed update the checksum of %i bytes', (length) => {
  const before = bytesOf(length);
  const after = before.slice();
  after.set([1, 2, 3, 250]);
  const [seedBefore, seedAfter] = [0xfedcba98, 7];
  const word = (bytes: Uint8Array): number => new DataView(bytes.buffer).getInt32(0, true);
  const difference = seedBefore ^ seedAfter ^ word(before) ^ word(after);
  expect((crc32(before, seedBefore) ^ behindZeros(difference, length)) >>> 0).toBe(crc32(after, seedAfter));
});

test.for(LENGTHS)('checksums combine when %i bytes follow', (length) => {
  const both = bytesOf(length + 100);
  const [before, behind] = [crc32(both.subarray(0, 100)), crc32(both.subarray(100))];
  expect((behindZeros(before, length) ^ behind) >>> 0).toBe(crc32(both));
});
