/** Proves that large buffers are used again, never by two at a time, and released when nothing needs them. */
import { afterEach, expect, test, vi } from 'vitest';

import { SpareMemory } from '../src/base/spare-memory.ts';

afterEach(() => void vi.useRealTimers());

test('memory that was given back is used again, and by one at a time', () => {
  const spare = new SpareMemory();
  const first = spare.take(1000);
  expect(spare.take(1000).buffer).not.toBe(first.buffer);
  spare.give(first);
  expect(spare.take(2000).buffer).not.toBe(first.buffer);
  const again = spare.take(500);
  expect([again.buffer === first.buffer, again.length]).toEqual([true, 500]);
  expect(spare.take(500).buffer).not.toBe(first.buffer);
  spare.give(again);
  expect(spare.take(1000).buffer).toBe(first.buffer);
});

test('memory that is not used for a while is released', () => {
  vi.useFakeTimers();
  const spare = new SpareMemory();
  const first = spare.take(1000);
  spare.give(first);
  vi.advanceTimersByTime(60_000);
  expect(spare.take(1000).buffer).not.toBe(first.buffer);
});
