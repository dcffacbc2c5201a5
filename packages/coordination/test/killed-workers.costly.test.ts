/** Proves with real processes that a job which kills its process uses up its own attempts, and not those of the jobs beside it. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

import { openQueue } from '@htkv/coordination';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { KILLED_BY_ITSELF } from '@htkv/development/platform';
import { until } from '@htkv/development/real-time';
import { openShared } from '@htkv/shared-store';
import { expect, onTestFinished, test } from 'vitest';

test('owners of the store are killed by a job, and all other jobs are done', async () => {
  const options = { dataDir: freshDirectory(), memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 };
  {
    await using store = await openShared(options);
    for (const job of ['a', 'b', 'poison', 'c']) await openQueue(store, 'jobs').add(job);
  }
  const start = (): ReturnType<typeof fork> => {
    const worker = fork(join(import.meta.dirname, 'killed-worker.ts'), [options.dataDir], { execArgv: [] });
    onTestFinished(() => void worker.kill('SIGKILL'));
    return worker;
  };
  for (let attempt = 1; attempt <= 3; attempt += 1)
    expect(await once(start(), 'exit')).toEqual(KILLED_BY_ITSELF);
  start();
  await using store = await openShared(options);
  const queue = openQueue(store, 'jobs');
  await until(async () =>
    Object.values({ ...(await queue.counts()), dead: 0 }).every((count) => count === 0),
  );
  expect([await queue.deadJobs(), await store.count({ prefix: 'done/' })]).toMatchObject([
    [{ data: 'poison', attempts: 3, code: 'COORDINATION_LEASE_LOST' }],
    3,
  ]);
});
