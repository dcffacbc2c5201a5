/** An application that is killed while it holds a lock and runs a job, right after a write is acknowledged. */
import { open } from '@htkv/open';

const db = await open(process.argv[2]!);
const jobs = db.queue<string>('jobs', { leaseMs: 1000, attempts: 100 });
await db.lock('leader', { ttl: 1000 });
await db.transaction(async (tx) => {
  await tx.put('disk', 1);
  await jobs.in(tx).add('mail');
});
jobs.work(async () => {
  await db.put('os', 2, { durability: 'os' });
  process.kill(process.pid, 'SIGKILL');
});
