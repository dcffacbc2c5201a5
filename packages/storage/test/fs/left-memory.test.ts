/** Proves that memory which closed stores have left is collected once it is much, and not before. */
import { expect, test } from 'vitest';

import { LeftMemory } from '../../src/fs/memory/left-memory.ts';

test('V8 is asked to collect when more is left than may be, and the count begins again', () => {
  let collections = 0;
  const left = new LeftMemory(() => (collections += 1));
  const held = Array.from({ length: 4 }, () => new SharedArrayBuffer(1000));
  for (const buffer of held) {
    left.add(buffer);
    left.collectIfOver(2500);
  }
  expect(collections).toBe(1);
  left.collectIfOver(999);
  expect(collections).toBe(2);
  left.collectIfOver(0);
  expect(collections).toBe(2);
});

test('memory that V8 counts itself is none of it', () => {
  const left = new LeftMemory(() => expect.unreachable('nothing is left'));
  left.add(new ArrayBuffer(1000));
  left.collectIfOver(0);
});

test('memory that a thread keeps through a collection counts until the thread has ended', async () => {
  let collections = 0;
  const left = new LeftMemory(() => (collections += 1));
  const buffer = new SharedArrayBuffer(1000);
  const closeStore = (): number => {
    left.add(buffer);
    left.collectIfOver(2500);
    return collections;
  };
  const held = left.hold(1000, Promise.resolve());
  expect(Array.from({ length: 5 }, closeStore)).toEqual([0, 0, 1, 1, 2]);
  await held;
  expect(Array.from({ length: 3 }, closeStore)).toEqual([2, 2, 3]);
});
