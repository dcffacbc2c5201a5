/** Proves that the memory of a closed store is collected in the background, and by stopping the program only if that fails. */
import { expect, test, vi } from 'vitest';

import { LeftMemory } from '../../src/fs/memory/left-memory.ts';

const timers = vi.hoisted((): { readonly delayMs: number; readonly run: () => void }[] => []);

vi.mock('node:timers', () => ({
  setTimeout: (run: () => void, delayMs: number) => {
    timers.push({ delayMs, run });
    return { unref: () => undefined };
  },
}));

/** Runs the timers, and calls `look` with the time before each. */
function runTimers(look: (nowMs: number) => void): void {
  let nowMs = 0;
  for (let timer = timers.pop(); timer !== undefined; timer = timers.pop()) {
    look((nowMs += timer.delayMs));
    timer.run();
  }
}

test.each([
  [2 ** 32, ['prompt at 250', 'collect at 5250']],
  [2 ** 20, []],
])('if a prompt has no effect, %i bytes cause %j', (gain, expected) => {
  let nowMs = 0;
  const events: string[] = [];
  const note = (event: string) => (): void => void events.push(`${event} at ${nowMs}`);
  new LeftMemory(note('collect'), note('prompt')).add(new SharedArrayBuffer(1000), gain);
  runTimers((time) => (nowMs = time));
  expect(events).toEqual(expected);
});
