/** The recurring job of the queue guide. */
import { errorCode, open } from '@htkv/open';
import { expect, test } from 'vitest';

test('a job that schedules its next run first survives timeouts', async () => {
  await using db = await open(':memory:');
  const reports = db.queue<string>('reports', { backoffMs: 0 });
  const failures: unknown[] = [];
  const { promise, resolve } = Promise.withResolvers<void>();
  const worker = reports.work(
    async (name, { id }) => {
      await reports.add(name, { id, replace: true });
      await promise;
    },
    { timeoutMs: 1, onError: (error) => void (failures.push(errorCode(error)) === 3 && resolve()) },
  );
  await reports.add('sales', { id: 'hourly' });
  await promise;
  await worker.close();
  expect(new Set(failures)).toEqual(new Set(['COORDINATION_JOB_TIMEOUT']));
  expect(await reports.counts()).toMatchObject({ waiting: 1, dead: 0 });
});
