/** Proves when the records of a group are announced to the system, and that hints are bounded. */
import { closeSync, openSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';

import { expect, test, vi } from 'vitest';

import { ReadHints } from '../../src/fs/node-read-hints.ts';
import { keyOf, scattered, template } from '../index/cache/cold-store.ts';

test.runIf(process.platform === 'linux')(
  'hints are given only while reads are slow, and outlast their file',
  async () => {
    let now = 0;
    const hints = new ReadHints(() => now);
    const descriptor = openSync(import.meta.filename, 'r');
    const hintsAfterReadsOf = (ms: number): number => {
      for (let count = 0; count < 2000; count += 1) {
        const beganAt = hints.beginSample(512);
        now += ms;
        if (beganAt !== undefined) hints.endSample(beganAt);
      }
      return Array.from({ length: 2000 }, () => hints.give(descriptor, 0)).filter(Boolean).length;
    };
    expect([hintsAfterReadsOf(0.002), hintsAfterReadsOf(0.1)]).toEqual([0, 1024]);
    closeSync(descriptor);
    while (hints.requests > 0) await setImmediate();
    expect(hintsAfterReadsOf(0.002)).toBe(0);
  },
);

test('a group announces its scattered records on disk, except those that it reads first', () => {
  const { store } = template.copy().join();
  const willRead = vi.fn<(offset: number) => boolean>(() => true);
  for (const segment of store.context.segments.list()) segment.file.willRead = willRead;
  store.many.values([0, 1, 2, 3, 90_039, 90_040].map(keyOf), () => false);
  expect(willRead).not.toHaveBeenCalled();
  store.many.values(scattered(1, 16).map(keyOf), () => false);
  expect(willRead).toHaveBeenCalledTimes(13);
});
