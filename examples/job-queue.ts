/**
 * A job queue: an order and its mail are stored together, a mail that fails is tried again, and one that keeps failing is set aside.
 *
 *     node examples/job-queue.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { openQueue } from '@htkv/coordination';
import { SingleNodeEngine } from '@htkv/engine';

interface Mail {
  readonly to: string;
  readonly subject: string;
}

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-jobs-'));
const engine = await SingleNodeEngine.open({ dataDir });
const mails = openQueue<Mail>(engine, 'mails', { attempts: 2, backoffMs: 20 });

await engine.transaction(async (tx) => {
  tx.put('order/1', 'paid');
  await mails.in(tx).add({ to: 'ada@example.com', subject: 'Your order' });
});
await mails.add({ to: 'nobody', subject: 'Your order' });
for (let click = 0; click < 2; click += 1)
  await mails.add({ to: 'grace@example.com', subject: 'Welcome' }, { id: 'welcome grace', delay: 200 });

const { promise: welcomed, resolve } = Promise.withResolvers<void>();
const worker = mails.work(
  ({ to, subject }, { attempt }) => {
    if (!to.includes('@')) throw new Error('no such address');
    if (to.startsWith('ada') && attempt === 1) throw new Error('the mail server is busy');
    console.log(`sent to ${to}: ${subject}`);
    if (subject === 'Welcome') resolve();
  },
  {
    concurrency: 8,
    timeoutMs: 10_000,
    onError: (error, job) => console.log(`attempt ${job?.attempt}: ${String(error)}`),
  },
);
await welcomed;
await worker.close();

for (const { id, data, error } of await mails.deadJobs()) {
  console.log(`given up: ${data.to}, ${error}`);
  await mails.discard(id);
}
console.log(await mails.counts());

await engine.close();
console.log(`The store is in ${dataDir}`);
