/**
 * Proves that the shard of a key never changes: by vectors that other implementations of the two hashes have
 * made.
 */
import { expect, test } from 'vitest';

import { jumpHash } from '../../src/placement/jump-hash.ts';
import { keyHash } from '../../src/placement/key-hash.ts';

const hashOf = (key: string): number => keyHash(new TextEncoder().encode(key));

test('keys have the hashes of MurmurHash3', () => {
  expect(['', 'a', 'ab', 'abc', 'abcd', 'hello, world'].map(hashOf)).toEqual([
    0, 0x3c2569b2, 0x9bbfd75f, 0xb3dd93fa, 0x43ed676a, 0x149bbb7f,
  ]);
  expect(hashOf('The quick brown fox jumps over the lazy dog')).toBe(0x2e4ff723);
});

test('a tag alone is hashed, unless it is empty or open', () => {
  for (const key of ['{tag}', 'a{tag}', 'a{tag}b{other}']) expect(hashOf(key)).toBe(hashOf('tag'));
  expect(hashOf('a{{tag}')).toBe(hashOf('{tag'));
  expect(new Set(['{}a', '{a', 'a}', 'a'].map(hashOf)).size).toBe(4);
});

test('hashes have the shards of the jump consistent hash', () => {
  const counts = [1, 2, 3, 4, 8, 16, 200];
  const shardsOf = (hash: number): number[] => counts.map((count) => jumpHash(hash, count));
  expect([0, 1, 2, 0xdeadbeef, 0xffffffff].map(shardsOf)).toEqual([
    [0, 0, 0, 0, 0, 0, 0],
    [0, 0, 0, 0, 6, 6, 192],
    [0, 0, 0, 3, 6, 15, 62],
    [0, 1, 2, 3, 5, 5, 87],
    [0, 0, 2, 2, 5, 5, 74],
  ]);
});

test('with more shards a key stays, or moves to a new one', () => {
  for (let each = 0; each < 2_000; each += 1) {
    const hash = hashOf(`key ${each}`);
    for (let count = 1; count < 20; count += 1) {
      expect([jumpHash(hash, count), count]).toContain(jumpHash(hash, count + 1));
    }
  }
});
