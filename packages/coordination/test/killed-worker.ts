/** A process that works on a shared queue and notes each job that it has done. The job `poison` kills it. */
import { openQueue } from '@htkv/coordination';
import { jitter } from '@htkv/development/real-time';
import { openShared } from '@htkv/shared-store';

const store = await openShared({
  dataDir: process.argv[2]!,
  memoryBudget: 2 ** 22,
  ballastBytes: 0,
  workerThreads: 0,
  durability: 'memory',
});
openQueue<string>(store, 'jobs', { attempts: 3, leaseMs: 1_000 }).work(
  async (job) => {
    if (job === 'poison') process.kill(process.pid, 'SIGKILL');
    await jitter(50);
    await store.put(`done/${job}`, '');
  },
  { concurrency: 4, onError: () => undefined },
);
