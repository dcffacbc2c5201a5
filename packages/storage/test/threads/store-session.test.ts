/**
 * Proves when a locked section begins and ends: once however deep it goes, after what a dead thread left is
 * repaired, and with notice of what others have changed.
 */
import { beforeEach, expect, test } from 'vitest';

import { ControlMemory, controlBytes, Word } from '../../src/threads/shared-memory.ts';
import { StoreLock } from '../../src/threads/store-lock.ts';
import { StoreSession } from '../../src/threads/store-session.ts';
import { ThreadSlots } from '../../src/threads/thread-slots.ts';

let memory: ArrayBuffer;
let slots: ThreadSlots;

beforeEach(() => {
  memory = new ArrayBuffer(controlBytes(1));
  slots = new ThreadSlots(new ControlMemory(memory, 1).threadSlots);
});

interface Thread {
  readonly session: StoreSession;
  readonly control: ControlMemory;
  readonly slot: number;
  /** The hooks that were called around its locked sections. */
  readonly events: string[];
  /** What its repairs throw. */
  failure: Error | undefined;
}

function join(isShared = true): Thread {
  const control = new ControlMemory(memory, 1);
  const slot = slots.claim();
  const events: string[] = [];
  const hooks = {
    repair: () => {
      events.push('repair');
      if (thread.failure !== undefined) throw thread.failure;
    },
    begin: () => void events.push('begin'),
    end: () => void events.push('end'),
  };
  const lock = new StoreLock(control.words, slots, slot);
  const session = new StoreSession(control, lock, isShared);
  session.hooks = hooks;
  const thread: Thread = { session, control, slot, events, failure: undefined };
  return thread;
}

function isTaken({ control }: Thread): boolean {
  return Atomics.load(control.words, Word.lock) !== 0;
}

test('a locked section begins and ends once, however deeply it is nested', () => {
  const thread = join();
  const { session, events } = thread;
  expect([session.isOpenToOthers, isTaken(thread)]).toEqual([true, false]);
  session.enter();
  session.enter();
  expect([session.isOpenToOthers, isTaken(thread), events]).toEqual([false, true, ['begin']]);
  session.leave();
  expect([session.isOpenToOthers, isTaken(thread), events]).toEqual([false, true, ['begin']]);
  session.leave();
  expect([session.isOpenToOthers, isTaken(thread), events]).toEqual([true, false, ['begin', 'end']]);
});

test('a store that is not shared needs no lock, until it is shared', () => {
  const thread = join(false);
  thread.session.enter();
  expect([thread.session.isOpenToOthers, isTaken(thread)]).toEqual([false, false]);
  thread.session.leave();
  expect(thread.session.isOpenToOthers).toBe(false);
  thread.session.share();
  expect(thread.session.isOpenToOthers).toBe(true);
  thread.session.enter();
  expect(isTaken(thread)).toBe(true);
  thread.session.leave();
  expect(isTaken(thread)).toBe(false);
});

test('what a dead thread left is repaired before the next hold of the lock, once', () => {
  const [one, other, third] = [join(), join(), join()];
  one.session.enter();
  one.control.block.set(0, 7);
  slots.bury(one.slot, slots.claimOf(one.slot));
  other.session.enter();
  expect(other.events).toEqual(['repair', 'begin']);
  other.session.leave();
  third.session.enter();
  expect(third.events).toEqual(['begin']);
});

test('a repair that fails is tried again by the next thread, and locks none out', () => {
  const [one, other, third] = [join(), join(), join()];
  one.session.enter();
  slots.bury(one.slot, slots.claimOf(one.slot));
  other.failure = new Error('a record cannot be read');
  expect(() => other.session.enter()).toThrow(other.failure);
  expect([other.session.isOpenToOthers, isTaken(other), other.events]).toEqual([true, false, ['repair']]);
  expect(() => other.session.enter()).toThrow(other.failure);
  third.session.enter();
  expect(third.events.slice(0, 1)).toEqual(['repair']);
  third.session.leave();
  other.events.length = 0;
  other.session.enter();
  expect(other.events).not.toContain('repair');
});

test('a thread that dies in a repair leaves it to the next one', () => {
  const [one, other, third] = [join(), join(), join()];
  one.session.enter();
  slots.bury(one.slot, slots.claimOf(one.slot));
  other.failure = new Error('it ends here');
  expect(() => other.session.enter()).toThrow(other.failure);
  slots.bury(other.slot, slots.claimOf(other.slot));
  third.session.enter();
  expect(third.events[0]).toBe('repair');
});

test('the only writer appends without the lock, and announces it; not while the commit thread has it', () => {
  const thread = join(false);
  const { session, control, events } = thread;
  session.guard();
  expect(session.tryEnter()).toBe(true);
  expect([isTaken(thread), control.words[Word.appending]]).toEqual([false, 1]);
  session.enter();
  session.leave();
  expect(control.words[Word.appending]).toBe(1);
  session.leave();
  expect([control.words[Word.appending], events]).toEqual([0, []]);
  const commitThread = new StoreLock(control.words, slots, slots.claim());
  expect(commitThread.tryAcquire()).toBe(true);
  expect([session.tryEnter(), control.words[Word.appending]]).toEqual([false, 0]);
  commitThread.release();
  session.enter();
  expect([session.tryEnter(), control.words[Word.appending], isTaken(thread)]).toEqual([true, 0, true]);
  session.leave();
  session.leave();
  expect(isTaken(thread)).toBe(false);
});

test('a store may be shared in the middle of a locked section', () => {
  const thread = join(false);
  thread.session.enter();
  thread.session.share();
  expect(isTaken(thread)).toBe(true);
  thread.session.leave();
  expect([isTaken(thread), thread.session.isOpenToOthers]).toEqual([false, true]);
});
