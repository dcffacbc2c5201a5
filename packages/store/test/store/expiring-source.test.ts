/** A watch reports expiry within a second on a simulated clock, even if no write wakes it. */
import { setImmediate } from 'node:timers/promises';

import { ExpiringSource } from '@htkv/store/internal';
import { expect, test } from 'vitest';

test.for([0, 1, 2])('expiry is reported within a second, after %d failed syncs', async (failures) => {
  const times = [1, 950, 5000, 60_000];
  let [now, attempts] = [0, 0];
  async function* existing(): AsyncGenerator<[Uint8Array, { version: number; expiresAt: number }]> {
    for (const [version, expiresAt] of times.entries())
      yield [Uint8Array.of(version), { version, expiresAt }];
  }
  const source = new ExpiringSource(
    { read: () => [], listen: () => () => undefined, position: 0, news: 0, isAtEnd: true, isOpen: true },
    {
      existing,
      now: () => now,
      async settle() {
        attempts += 1;
        if (attempts <= failures) throw new Error('the sync failed');
        return now;
      },
    },
    undefined,
  );

  const delays: number[] = [];
  while (now < times.at(-1)! + 1000) {
    const { news } = source;
    for (const { timestamp } of source.read()) delays.push(now - timestamp);
    await setImmediate();
    if (source.news === news) now += source.idleMs() ?? Number.POSITIVE_INFINITY;
  }
  expect(delays).toHaveLength(times.length);
  expect(delays.filter((delay) => delay < 0 || delay >= 1000)).toEqual([]);
});
