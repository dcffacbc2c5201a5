/**
 * Proves that a thread which takes a slot is not taken for the last one in it, which is gone: not by a thread that looks
 * for dead ones at whatever moment.
 */
import { expect, test } from 'vitest';

import { THREAD_SLOT_WORDS, THREAD_SLOTS } from '../../src/threads/shared-memory.ts';
import type { ThreadSlots } from '../../src/threads/thread-slots.ts';
import { alteredSource, type Change } from './altered-source.ts';
import { explore } from './explore.ts';
import { loadSteppableText, type SteppableMethods } from './load-steppable.ts';
import { stepper, type Steps } from './stepper.ts';

type Slots = SteppableMethods<ThreadSlots>;

/** No system has a thread of that number. */
const GONE = 2 ** 30;

const words = new Int32Array(new SharedArrayBuffer(THREAD_SLOTS * THREAD_SLOT_WORDS * 4));

async function passOn(...changes: readonly Change[]): Promise<number> {
  const source = alteredSource(new URL('../../src/threads/thread-slots.ts', import.meta.url), changes);
  const [loaded] = await loadSteppableText([source]);
  const slots = new (loaded!['ThreadSlots'] as new (words: Int32Array) => Slots)(words);
  const explored = explore({
    memory: [words.buffer],
    preemptions: 3,
    setUp: () => {
      const slot = stepper.settle(slots.claim());
      stepper.settle(slots.noteSystemThread(slot, GONE));
      const passes = function* (): Steps<void> {
        yield* slots.free(slot);
        expect(yield* slots.claim()).toBe(slot);
      };
      const looks = function* (): Steps<void> {
        yield* slots.buryIfGone(slot);
      };
      const check = (): void => expect(stepper.settle(slots.isDead(slot))).toBe(false);
      return { actors: [passes, looks], check };
    },
  });
  return explored.schedules;
}

test('a slot that is passed on has a living thread', async () => {
  expect(await passOn()).toBeGreaterThan(20);
});

test('a slot that still has the id of its last thread is detected', async () => {
  const change: Change = ['    this.noteSystemThread(slot, 0);\n', ''];
  const failure = await passOn(change).then(
    () => undefined,
    (error: unknown) => error,
  );
  expect(failure).toBeInstanceOf(Error);
});
