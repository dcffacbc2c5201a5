/** Proves that the writes of a guest apply once while the store takes no keys for their receipts. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { rejectionOf } from '@htkv/development/results';
import { processMemory } from '@htkv/engine/internal';
import { openShared } from '@htkv/shared-store';
import { afterEach, expect, test, vi } from 'vitest';

import { withoutBuckets } from '../src/member/older-owner.ts';
import { Session } from '../src/owner/session.ts';
import type { Request, Write } from '../src/protocol/requests.ts';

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

test.for([0, 1])(
  'an older owner of a store with %i buckets gets repeated writes in order, and dated back if it has any',
  async (count) => {
    const sent: unknown[] = [];
    const call = withoutBuckets(async (request) => {
      const { once } = request as Write;
      sent.push(once === undefined ? request.type : `${once.id} at ${once.sentAt}`);
      return count;
    });
    const write = (id: string, isRepeated: boolean): Promise<unknown> =>
      call({ type: 'increment', once: { id, sentAt: 5, isRepeated } } as Request);
    await Promise.all([write('a', false), write('b', true), write('c', false), write('d', true)]);
    const at = count === 0 ? 5 : 0;
    expect(sent).toEqual(['a at 5', 'count', `b at ${at}`, 'c at 5', `d at ${at}`]);
  },
);
