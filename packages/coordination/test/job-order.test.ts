/** Without a competing process, jobs start in order, whatever else makes a dispatcher miss some. */
import { openQueue, type Queue } from '@htkv/coordination';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { BaseStore, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { expect, onTestFinished, test, vi } from 'vitest';

const JOBS = Array.from({ length: 24 }, (_, job) => job);

/** Awaits `beforeClaim` ahead of the first commit that claims jobs. */
function storeWith(beforeClaim: () => Promise<unknown> = async () => undefined): KvStore {
  const config = { memoryBudget: 2 ** 22, workerThreads: 0, ballastBytes: 0, durability: 'memory' } as const;
  const engine = SingleNodeEngine.openSync({ dataDir: freshDirectory(), ...config });
  onTestFinished(() => engine.close());
  let hasClaimed = false;
  return new (class extends BaseStore {
    readonly supports = { ...engine.supports, synchronous: false };
    getEntry: KvStore['getEntry'] = (key) => engine.getEntry(key);
    watch = engine.watch.bind(engine) as KvStore['watch'];
    close = vi.fn<() => Promise<void>>();
    fullEntries: KvStore['fullEntries'] = (range) => engine.fullEntries(range);
    commit: KvStore['commit'] = async (commands, options) => {
      if (!hasClaimed && commands.some(({ key }) => Buffer.from(key).includes('/running/'))) {
        hasClaimed = true;
        await beforeClaim();
      }
      return engine.commit(commands, options);
    };
  })();
}

async function filled(store: KvStore): Promise<Queue<number>> {
  const queue = openQueue<number>(store, 'steps');
  for (const job of JOBS) await queue.add(job, { id: `job ${job}` });
  return queue;
}

async function expectStarts(queue: Queue<number>, expected: readonly number[]): Promise<void> {
  const started: number[] = [];
  const worker = queue.work((job) => void started.push(job), {
    concurrency: 4,
    onError: () => undefined,
  });
  await until(() => started.length >= expected.length);
  await worker.close();
  expect(started).toEqual(expected);
}

test('after a worker that was closed at any step of its start', async () => {
  for (let steps = 0; steps < 60; steps += 6) {
    const queue = await filled(storeWith());
    const started: number[] = [];
    const first = queue.work((job) => void started.push(job), { concurrency: 8 });
    for (let step = 0; step < steps; step += 1) await Promise.resolve();
    await first.close();
    expect(started).toEqual(JOBS.slice(0, started.length));
    await expectStarts(queue, JOBS.slice(started.length));
  }
});

test('beside a worker that is closed while both look for jobs', async () => {
  const queue = await filled(storeWith());
  const closing = queue.work(() => undefined, { concurrency: 12 });
  const others = expectStarts(queue, JOBS);
  await closing.close();
  await others;
});

test('after a claim has failed', async () => {
  const outage = Object.assign(new Error('no response'), { code: 'CLIENT_UNREACHABLE' });
  await expectStarts(await filled(storeWith(() => Promise.reject(outage))), JOBS);
});

test('after jobs were cancelled or replaced just before their claim', async () => {
  const queue: Queue<number> = await filled(
    storeWith(async () => {
      for (const job of [0, 1, 3]) await queue.cancel(`job ${job}`);
      await queue.add(2, { id: 'job 2', replace: true });
    }),
  );
  await expectStarts(queue, [...JOBS.slice(4), 2]);
});
