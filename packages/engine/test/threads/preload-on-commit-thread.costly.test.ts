/**
 * Proves that the commit thread brings a large log into memory after opening, beside writes and compaction, and that its death
 * at any moment of that loses nothing and leaves no page behind.
 */
import type { Worker } from 'node:worker_threads';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { jitter, until } from '@htkv/development/real-time';
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { expect, onTestFinished, test } from 'vitest';

const KEYS = 4000;
const VALUE_BYTES = 10_000;

const valueOf = (key: number): Uint8Array => new Uint8Array(VALUE_BYTES).fill(key);

async function reopened(config: StoreConfig = {}): Promise<SingleNodeEngine> {
  const dataDir = freshDirectory();
  const first = await SingleNodeEngine.open({ dataDir, maxSegmentSize: 2 ** 23, workerThreads: 0 });
  for (let key = 0; key < KEYS; key += 1) first.putSync(`key ${key}`, valueOf(key));
  await first.close();
  const engine = await SingleNodeEngine.open({ dataDir, maxSegmentSize: 2 ** 23, ...config });
  onTestFinished(() => engine.close());
  return engine;
}

/** Resolves once every value is read without a file, each time checking all that it reads. */
function untilAllInMemory(engine: SingleNodeEngine): Promise<void> {
  return until(() => {
    if (engine.stats().residentBytes < KEYS * VALUE_BYTES) return false;
    const { coldReads } = engine.stats();
    for (let key = 0; key < KEYS; key += 1)
      if (Buffer.compare(engine.get(`key ${key}`)!, valueOf(key)) !== 0)
        throw new Error(`key ${key} is wrong`);
    return engine.stats().coldReads === coldReads;
  });
}

test.for([
  [{}, 'running'],
  [{ workerThreads: 0 }, 'off'],
] as const)('with %o the log comes into memory, and the commit thread is %s', async ([config, state]) => {
  const engine = await reopened(config);
  await untilAllInMemory(engine);
  expect(engine.stats().commitThread.state).toBe(state);
});

test('the thread may die again and again, while the store is written to and compacted', async () => {
  const engine = await reopened();
  let deaths = 0;
  const kill = async (thread: Worker): Promise<void> => {
    const { residentBytes } = engine.stats();
    const hasProgressed = (): boolean => engine.stats().residentBytes > Math.min(residentBytes, 30 * 2 ** 20);
    await until(() => engine.stats().commitThread.state === 'running' && hasProgressed());
    await jitter(deaths);
    await thread.terminate();
    deaths += 1;
  };
  const onThread = (thread: Worker): void => void (deaths < 4 && kill(thread));
  process.on('worker', onThread);
  onTestFinished(() => void process.off('worker', onThread));
  for (let key = 0; deaths < 4; key = (key + 1) % KEYS)
    await Promise.all([engine.put(`key ${key}`, valueOf(key)), engine.put('other', 'value')]);
  await engine.runCompactionNow();
  await untilAllInMemory(engine);
  expect((await engine.verify()).findings).toEqual([]);
});
