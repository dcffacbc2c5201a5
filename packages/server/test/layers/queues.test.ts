/** Proves that jobs are cancelled and replaced on every kind of store, and survive a change from JSON to `structured()`. */
import { openQueue } from '@htkv/coordination';
import { until } from '@htkv/development/real-time';
import { structured } from '@htkv/documents';
import { expect, onTestFinished, test, vi } from 'vitest';

import { KINDS, openTwo } from './kinds-of-store.ts';

test.for([...KINDS, 'a shared store'] as const)(
  'on %s, competing replacements leave one job, which schedules itself',
  async (kind) => {
    const [one, other] = (await openTwo(kind)).map((store) => openQueue<number>(store, 'ticks'));
    const options = { id: 'tick', replace: true };
    await Promise.all([one!, other!, one!, other!].map((queue) => queue.add(0, options)));
    const seen: number[] = [];
    const worker = one!.work(
      (tick) => other!.add(tick + 1, { ...options, delay: seen.push(tick) < 3 ? 0 : 3_600_000 }),
      { concurrency: 2 },
    );
    await until(() => seen.length >= 3);
    await worker.close();
    expect([
      seen,
      (await other!.counts()).delayed,
      await other!.cancel('tick'),
      await one!.cancel('tick'),
    ]).toEqual([[0, 1, 2], 1, true, false]);
  },
);

test('structured() reads waiting JSON jobs, and JSON misreads no structured job', async () => {
  const [store] = await openTwo('an engine');
  const plain = openQueue(store, 'jobs', { attempts: 1 });
  const rich = openQueue(store, 'jobs', { encoding: structured() });
  const all = [5, 8, 85, 9.5, 912, -22, -33, -54, -12_595, 'text', null, { to: 'ada' }];
  const seen: unknown[] = [];
  for (const queue of [plain, rich]) for (const data of all) await queue.add(data);
  const worker = rich.work((data) => seen.push(data));
  await until(() => seen.length === 2 * all.length);
  await worker.close();
  expect(seen.splice(0)).toEqual([...all, ...all]);
  for (const data of all) await rich.add(data);
  await using _ = plain.work((data) => seen.push(data), { onError: () => void seen.push('refused') });
  await until(() => seen.length === all.length);
  expect(seen).toEqual(all.map(() => 'refused'));
});

test('a job of 0.4.0 that is valid in both encodings runs as CBOR, with a warning', async () => {
  const [store] = await openTwo('an engine');
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  await openQueue(store, 'old', { encoding: 'bytes' }).add(structured().encode(-54));
  const { promise, resolve } = Promise.withResolvers<unknown>();
  await using _ = openQueue(store, 'old', { encoding: structured() }).work(resolve);
  expect(await promise).toBe(-54);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('"old"'), { code: 'HTKV_JOB_ENCODING' });
});
