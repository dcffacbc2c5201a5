/** The recurring job of the queue guide. */
import { errorCode, open } from '@htkv/open';
import { expect, onTestFinished, test, vi } from 'vitest';

const TIMEOUT_MS = 1000;
/** More than a job has attempts. */
const RUNS = 5;

test('a job that schedules its next run first survives timeouts', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  await using db = await open(':memory:');
  const reports = db.queue<string>('reports', { backoffMs: 0 });
  const failures: unknown[] = [];
  const { promise, resolve } = Promise.withResolvers<void>();
  const worker = reports.work(
    async (name, { id, attempt }) => {
      await reports.add(name, { id, replace: true });
      if (failures.length === RUNS || attempt > 1) return resolve();
      vi.advanceTimersByTime(TIMEOUT_MS);
      await promise;
    },
    { timeoutMs: TIMEOUT_MS, onError: (error) => void failures.push(errorCode(error)) },
  );
  await reports.add('sales', { id: 'hourly' });
  await promise;
  await worker.close();
  expect(failures).toEqual(Array.from({ length: RUNS }, () => 'COORDINATION_JOB_TIMEOUT'));
  expect(await reports.counts()).toMatchObject({ waiting: 1, dead: 0 });
});
