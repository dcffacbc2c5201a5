/** Proves that a service with a steady load stops growing. It runs for an hour if the long run has the time. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { noteCoverage, timeOfTest } from '@htkv/development/long-run';
import { expect, test } from 'vitest';

import type { Sample } from './service.ts';

const SECONDS_MIN = 30;
const SECONDS_MAX = 3600;
/** History and expired keys are kept for five minutes, and the cache and the log fill later still. */
const LEVEL_SECONDS = 1200;
/** What each figure may exceed its earlier maximum by, besides a quarter. The backup keeps days of history, so it still grows. */
const SLACK = { ownerMiB: 32, guestMiB: 32, storeMiB: 64, sessions: 0, waitingJobs: 500 };

test('memory, files and the queue level off', async () => {
  const leftSeconds = (timeOfTest()?.leftMs ?? 0) / 1000;
  const seconds = Math.round(Math.max(SECONDS_MIN, Math.min(SECONDS_MAX, leftSeconds - SECONDS_MIN)));
  const command = [join(import.meta.dirname, 'service.ts'), freshDirectory(), String(seconds)];
  const { stdout } = await promisify(execFile)(process.execPath, command);
  const samples = stdout
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Sample);
  expect(samples.at(-1)!.sessions).toBeGreaterThan(0);
  noteCoverage('seconds', seconds, SECONDS_MAX);
  noteCoverage('ms of backup lag at most', Math.max(...samples.map(({ lagMs }) => lagMs)));
  if (seconds < 1.5 * LEVEL_SECONDS) return;
  const isLate = (sample: Sample): boolean => sample.seconds > (LEVEL_SECONDS + seconds) / 2;
  for (const [name, slack] of Object.entries(SLACK) as [keyof Sample, number][]) {
    const most = (late: boolean): number =>
      Math.max(...samples.filter((sample) => isLate(sample) === late).map((sample) => sample[name]));
    expect(most(true), name).toBeLessThanOrEqual(1.25 * most(false) + slack);
  }
});
