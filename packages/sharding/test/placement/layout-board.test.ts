/** Proves that a layout changes only when no write uses the previous one, whichever threads write. */
import { expect, onTestFinished, test, vi } from 'vitest';

import { realTime } from '@htkv/store/internal';

import { Layout } from '../../src/placement/layout.ts';
import { LayoutBoard } from '../../src/placement/layout-board.ts';

test('a change waits for the writers of the layout before, and for no others', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const { setTimeout: start } = globalThis;
  vi.spyOn(realTime, 'now').mockReturnValue(0);
  vi.spyOn(realTime, 'sleep').mockImplementation(
    (delayMs) => new Promise((resolve) => start(resolve, delayMs)),
  );
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
  const first = Layout.of(2, 2);
  const board = LayoutBoard.create(first, 1);
  // Another thread has another object over the same memory.
  const other = new LayoutBoard(board.memory);
  const before = other.enter(() => 1);
  let hasChanged = false;
  const changing = board.change(first.next(2, 4)).then(() => (hasChanged = true));
  const after = other.enter(() => 1);
  expect([before.layout.to, after.layout.to]).toEqual([2, 4]);
  await vi.advanceTimersByTimeAsync(20);
  expect(hasChanged).toBe(false);
  other.leave(before);
  await vi.advanceTimersByTimeAsync(1);
  await changing;
  hasChanged = false;
  const next = board.change(board.layout.next(4, 4)).then(() => (hasChanged = true));
  await vi.advanceTimersByTimeAsync(20);
  expect(hasChanged).toBe(false);
  other.leave(after);
  await vi.advanceTimersByTimeAsync(1);
  expect(await next).toBe(true);
});

test('a layout fits one integer, and consecutive layouts differ in parity', () => {
  let layout = Layout.of(1, 256);
  for (let change = 0; change < 20_000; change += 1) {
    const next = layout.next(256, 1 + (change % 256));
    expect(next.word).toBeGreaterThanOrEqual(0);
    expect([next.from, next.to, next.parity]).toEqual([256, 1 + (change % 256), 1 - layout.parity]);
    layout = next;
  }
});
