/** Proves that the commit thread tells exactly the threads that wait, in whatever order it learns who has come and gone. */
import { expect, test } from 'vitest';

import { AttachedThreads } from '../../src/commit/commit-work.ts';

test('a thread is told although the last one in its slot is reported gone after it has come', () => {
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
