/** The recurring job of the queue guide. */
import { errorCode, open } from '@htkv/open';
import { expect, onTestFinished, test, vi } from 'vitest';

const TIMEOUT_MS = 1000;
const ATTEMPTS = 3;
const RUNS = ATTEMPTS + 1;

test('a run that times out is retried, and does not end the schedule', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  await using db = await open(':memory:');
  const reports = db.queue<string>('reports', { backoffMs: 0 });
  const schedule = db.queue<string>('schedule');
  const failures: unknown[] = [];
  const allFailed = Promise.withResolvers<void>();
  let runs = 0;
  const scheduler = schedule.work(async (name, { id }) => {
    runs += 1;
    await reports.add(name);
    await schedule.add(name, { id, delay: runs < RUNS ? 0 : 3_600_000, replace: true });
  });
  const worker = reports.work(
    async () => {
      vi.advanceTimersByTime(TIMEOUT_MS);
      await allFailed.promise;
    },
    {
      timeoutMs: TIMEOUT_MS,
      onError(error) {
        if (failures.push(errorCode(error)) === RUNS * ATTEMPTS) allFailed.resolve();
      },
    },
  );
  await schedule.add('sales', { id: 'hourly' });
  await allFailed.promise;
  await Promise.all([scheduler.close(), worker.close()]);
  expect(new Set(failures)).toEqual(new Set(['COORDINATION_JOB_TIMEOUT']));
  expect(await reports.counts()).toMatchObject({ waiting: 0, dead: RUNS });
  expect(await schedule.counts()).toMatchObject({ delayed: 1, dead: 0 });
});
