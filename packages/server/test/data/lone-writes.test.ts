/**
 * Proves that only a short write which comes alone is synced by the thread that handles it, and only on a
 * quick disk.
 */
import type { Commit, SingleInput } from '@htkv/engine';
import { expect, test, vi } from 'vitest';

import type { ServedStore } from '../../src/base/served-store.ts';
import { SharedCounts } from '../../src/counts/shared-counts.ts';
import { LoneWrites } from '../../src/data/lone-writes.ts';

const RESULT: Commit<number> = { applied: true, outcomes: [], existed: [], versions: [], sequence: 1 };
const set = (bytes: number): SingleInput => ({ type: 'set', key: 'k', value: new Uint8Array(bytes) });

test('the thread that handles a request commits what it can commit quickly', async () => {
  const calls: string[] = [];
  let syncMs = 0;
  const store = {
    commit: async () => (calls.push('background'), RESULT),
    commitSync: () => {
      vi.advanceTimersByTime(syncMs);
      calls.push('at once');
      return RESULT;
    },
  } as unknown as ServedStore;
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout'] });
  try {
    const counts = new SharedCounts();
    const writes = new LoneWrites(store, counts);
    const kindOf = async (...parameters: Parameters<LoneWrites['commit']>): Promise<string | undefined> => {
      await writes.commit(...parameters);
      return calls.pop();
    };
    counts.add('requests', 1);
    expect(await kindOf([set(100)])).toBe('at once');
    expect(await kindOf([set(100_000)])).toBe('background');
    expect(await kindOf([set(1), set(1), set(1)])).toBe('background');
    expect(await kindOf([set(1)], { durability: 'memory' })).toBe('background');
    counts.add('requests', 1);
    expect(await kindOf([set(100)])).toBe('background');
    counts.add('requests', -1);

    // The second one is read in the same turn of the event loop.
    const first = writes.commit([set(100)]);
    counts.add('requests', 1);
    await Promise.all([first, writes.commit([set(100)])]);
    expect(calls.splice(0)).toEqual(['background', 'background']);
    counts.add('requests', -1);

    const nextKinds = async (count: number): Promise<(string | undefined)[]> => {
      const kinds = [];
      for (let index = 0; index < count; index += 1) kinds.push(await kindOf([set(100)]));
      return kinds;
    };
    // Now and then, a quick disk is slow.
    syncMs = 50;
    expect(await kindOf([set(100)])).toBe('at once');
    syncMs = 0.2;
    expect(new Set(await nextKinds(10))).toEqual(new Set(['at once']));
    syncMs = 10;
    const kinds = await nextKinds(10);
    expect([kinds[0], kinds[9]]).toEqual(['at once', 'background']);
    // From time to time, one shows whether the disk is still slow.
    vi.advanceTimersByTime(1001);
    expect(await nextKinds(3)).toEqual(['at once', 'background', 'background']);
    syncMs = 0.2;
    for (let second = 0; second < 2; second += 1) {
      vi.advanceTimersByTime(1001);
      await kindOf([set(100)]);
    }
    expect(new Set(await nextKinds(10))).toEqual(new Set(['at once']));
  } finally {
    vi.useRealTimers();
  }
});
