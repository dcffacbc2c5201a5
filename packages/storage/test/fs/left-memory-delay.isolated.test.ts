/** Proves that the memory of a closed store is collected soon in an idle program, and late in a busy one. */
import { afterEach, expect, test, vi } from 'vitest';

import { LeftMemory } from '../../src/fs/memory/left-memory.ts';

const timers = vi.hoisted((): { readonly delayMs: number; readonly run: () => void }[] => []);

vi.mock('node:timers', () => ({
  setTimeout: (run: () => void, delayMs: number) => {
    timers.push({ delayMs, run });
    return { unref: () => undefined };
  },
}));

afterEach(() => void vi.restoreAllMocks());

test.each([
  [0.01, 2 ** 32, 250],
  [0.5, 2 ** 32, 60_250],
  [0.01, 2 ** 20, undefined],
  // Fake timers replace `performance` with functions that return nothing.
  [undefined, 2 ** 32, 250],
])(
  'with %f of the event loop in use, %i bytes are collected after %s ms',
  (utilization, gain, expectedMs) => {
    vi.spyOn(performance, 'eventLoopUtilization').mockReturnValue(
      (utilization && { idle: 0, active: 0, utilization }) as never,
    );
    let nowMs = 0;
    let collectedAt: number | undefined;
    const buffer = new SharedArrayBuffer(1000);
    new LeftMemory(() => (collectedAt = nowMs)).add(buffer, gain);
    for (let timer = timers.pop(); timer !== undefined; timer = timers.pop()) {
      nowMs += timer.delayMs;
      timer.run();
    }
    expect(collectedAt).toBe(expectedMs);
  },
);
