/** Proves that the writes of a guest apply once while the store takes no keys for their receipts. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { rejectionOf } from '@htkv/development/results';
import { processMemory } from '@htkv/engine/internal';
import { openShared } from '@htkv/shared-store';
import { afterEach, expect, test, vi } from 'vitest';

import { Session } from '../src/owner/session.ts';
import type { Write } from '../src/protocol/requests.ts';

const BUCKETS = 4096;

afterEach(() => void vi.restoreAllMocks());

test('overwrites add no more keys than there are buckets, and the next owner repeats none', async () => {
  vi.spyOn(processMemory.meter, 'fatalLimit').mockReturnValue({ bytes: 2 ** 29, roomBytes: () => 2 ** 29 });
  const options = {
    dataDir: freshDirectory(),
    memoryBudget: 2 ** 22,
    ballastBytes: 0,
    durability: 'os',
  } as const;
  await using owner = await openShared(options);
  await using guest = await openShared(options);
  await owner.increment('counter', 0);
  const shortage = vi.spyOn(processMemory, 'hasRoomFor').mockImplementation((purpose) => purpose !== 'keys');
  for (let key = 0; (await rejectionOf(owner.put(`${key}`, new Uint8Array(10_000)))) === undefined; key += 1);
  const before = (await owner.stats()).indexedKeys;
  const increments = (length: number): Promise<number[]> =>
    Promise.all(Array.from({ length }, () => guest.increment('counter', 1)));
  const answered = 2 * BUCKETS;
  await increments(answered);
  expect((await owner.stats()).indexedKeys - before).toBeLessThanOrEqual(BUCKETS);

  const answer = Reflect.get(Session.prototype, 'answer');
  let lost = 0;
  vi.spyOn(Session.prototype, 'answer').mockImplementation(async function (this: Session, request) {
    const result = await answer.call(this, request);
    if ((request as Write).once?.isRepeated !== false) return result;
    lost += 1;
    return new Promise(() => undefined);
  });
  const unanswered = increments(100);
  await until(() => lost === 100);
  // The guest would be a process of its own.
  shortage.mockRestore();
  await owner.close();
  expect(await unanswered).toEqual(Array.from({ length: 100 }, (_, index) => answered + index + 1));
});
