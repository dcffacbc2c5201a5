/**
 * Proves that the commit thread notifies exactly the threads that wait, in whatever order it learns which
 * threads have attached and left.
 */
import { expect, test } from 'vitest';

import { AttachedThreads } from '../../src/commit/commit-work.ts';

test('a thread is notified although its predecessor in the slot is reported gone after it has attached', () => {
  const told: string[] = [];
  const portOf = (name: string): { postMessage(): void } => ({ postMessage: () => void told.push(name) });
  const threads = new AttachedThreads({ isWaiting: (slot) => slot === 1 });
  const last = portOf('last');
  threads.add(1, last);
  threads.add(2, portOf('idle'));
  threads.add(1, portOf('next'));
  threads.remove(last);
  threads.notifyWaiting();
  expect(told).toEqual(['next']);
});
