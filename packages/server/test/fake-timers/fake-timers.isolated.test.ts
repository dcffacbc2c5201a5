/** Proves that fake timers hang no call on a local store, and that expiry and delayed jobs follow the fake clock. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { openQueue } from '@htkv/coordination';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { structured } from '@htkv/documents';
import { SingleNodeEngine } from '@htkv/engine';
import { afterEach, expect, test, vi } from 'vitest';

import { LOCAL_STORES, runScenario } from './scenario.ts';

afterEach(() => void vi.useRealTimers());

test.each(LOCAL_STORES)("%s works with Vitest's fake timers, installed after opening", (kind) =>
  runScenario(kind, freshDirectory(), {
    install: () => vi.useFakeTimers(),
    advance: (milliseconds) => vi.advanceTimersByTimeAsync(milliseconds),
    runAll: () => vi.runAllTimersAsync(),
    restore: () => vi.useRealTimers(),
  }),
);

test('every local store works with the fake timers of node:test, installed before the import', async () => {
  await promisify(execFile)(process.execPath, [
    join(import.meta.dirname, 'faked-before-import.ts'),
    freshDirectory(),
  ]);
});

test('a delayed job runs when the real timers return while its worker sleeps', async () => {
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory(), ballastBytes: 0 });
  vi.useFakeTimers();
  const queue = openQueue<string>(store, 'mails');
  const ran = Promise.withResolvers<string>();
  await queue.add('delayed', { delay: 1 });
  vi.clearAllTimers();
  const worker = queue.work(ran.resolve);
  while (vi.getTimerCount() === 0) await store.put('wait', '');
  vi.useRealTimers();
  expect(await ran.promise).toBe('delayed');
  await worker.close();
});

test('runAllTimers() advances to a delayed job', async () => {
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory(), ballastBytes: 0 });
  vi.useFakeTimers();
  const queue = openQueue<string>(store, 'mails');
  await queue.add('delayed', { delay: 3_600_000 });
  vi.runAllTimers();
  expect(await queue.counts()).toMatchObject({ waiting: 1, delayed: 0 });
});

test('real and fake dates can be stored with and without fake timers', () => {
  const codec = structured<Date[]>();
  const dates = [new Date(1)];
  const stored = (): number[] =>
    codec.decode(codec.encode(dates) as Uint8Array).map((date) => date.getTime());
  vi.setSystemTime(0);
  dates.push(new Date(-2_000));
  vi.useRealTimers().useFakeTimers();
  dates.push(new Date(1_800_000_000_003));
  expect(stored()).toEqual([1, -2_000, 1_800_000_000_003]);
  vi.useRealTimers();
  expect(stored()).toEqual([1, -2_000, 1_800_000_000_003]);
});
