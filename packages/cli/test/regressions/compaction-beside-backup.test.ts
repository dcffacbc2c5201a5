/** A requested compaction removed the writes that a healthy continuous backup had yet to ship, which left a gap in it. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

import { continuousBackup, listBackups, verifyBackup } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { Resources, type Use } from '@htkv/development/resources';
import { CodedError, errorCode, nodeEnvironment, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { open } from '@htkv/open';
import { serveStore } from '@htkv/server';
import { openShared } from '@htkv/shared-store';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test, vi } from 'vitest';

import { runCommand } from '../captured-io.ts';

/** A burst is more than the log holds for a backup, so a pass without `whole` removes unshipped writes too. */
const CONFIG = { memoryBudget: 2 ** 21, ballastBytes: 0, maxSegmentSize: 2 ** 16, historyBytes: 2 ** 17 };
const BURST = 40;
/** The backup ships only on request. */
const MANUAL = { intervalMs: 2 ** 31 - 1 };

type Extent = { readonly whole?: boolean; readonly reorder?: boolean };
type Route = (use: Use) => Promise<{ store: KvStore; compact: (extent: Extent) => Promise<unknown> }>;

const openEngine = async (use: Use): Promise<SingleNodeEngine> =>
  use(await SingleNodeEngine.open({ ...CONFIG, dataDir: freshDirectory() }));

async function compactWith(...words: string[]): Promise<void> {
  expect(await runCommand(['compact', ...words])).toMatchObject({ code: 0 });
}

const ROUTES: Record<string, Route> = {
  async 'an engine'(use) {
    const store = await openEngine(use);
    return { store, compact: (extent) => store.runCompactionNow(extent) };
  },
  async 'a worker thread'(use) {
    const store = await openEngine(use);
    const worker = new Worker(new URL('compacting-thread.ts', import.meta.url), {
      workerData: store.share(),
    });
    const ask = (message: Extent | null, event: string): Promise<unknown> => {
      worker.postMessage(message, []);
      return once(worker, event);
    };
    use({ [Symbol.asyncDispose]: async () => void (await ask(null, 'exit')) });
    return { store, compact: (extent) => ask(extent, 'message') };
  },
  async 'a guest'(use) {
    const options = { ...CONFIG, dataDir: freshDirectory() };
    const [store, guest] = [use(await openShared(options)), use(await openShared(options))];
    return { store, compact: (extent) => guest.runCompactionNow(extent) };
  },
  async 'htkvctl beside open'(use) {
    const dataDir = freshDirectory();
    const { store } = use(await open(dataDir, CONFIG));
    const flagsOf = (extent: Extent): string[] => Object.keys(extent).map((name) => `--${name}`);
    return { store, compact: (extent) => compactWith(dataDir, ...flagsOf(extent)) };
  },
  async 'a server'(use) {
    const store = await openEngine(use);
    const { url } = use(await serveStore({ store, host: '127.0.0.1', port: 0, logLevel: 'silent' }));
    return { store, compact: () => compactWith('--url', url) };
  },
};

const burst = (store: KvStore): Promise<unknown> =>
  Promise.all(Array.from({ length: BURST }, (_, index) => store.put(`${index % 3}`, new Uint8Array(4000))));

test.for(Object.keys(ROUTES))('%s leaves no gap, also beside a steady writer', async (route) => {
  await using resources = new Resources();
  const { store, compact } = await ROUTES[route]!(resources.use);
  const [to, failures] = [new MemoryObjects(), [] as Error[]];
  const onFailure = (error: Error): void => void failures.push(error);
  await using backup = await continuousBackup(store, { to, ...MANUAL, onFailure });
  await backup.flush();
  const writer = { isWriting: true };
  const written = (async () => {
    while (writer.isWriting) await store.put('steady', '');
  })();
  for (const extent of [{}, { whole: true }, { reorder: true }]) {
    await burst(store);
    await compact(extent);
    await backup.flush();
  }
  writer.isWriting = false;
  await written;
  // A value with a file of its own is removed before any segment.
  for (const byte of [1, 2]) await store.put('large', new Uint8Array(2 ** 21).fill(byte));
  await compact({ whole: true });
  await backup.flush();
  expect([backup.stats().gaps, failures]).toEqual([0, []]);
  expect(await listBackups({ from: to })).toMatchObject([{ ranges: [{}] }]);
  expect(await verifyBackup({ from: to })).toMatchObject({ entries: 5 });
});

test.for(['fails', 'hangs'])('a bucket that %s is asked once, and holds up no compaction', async (fault) => {
  const real = nodeEnvironment();
  const hasty = { ...real, later: (delayMs: number, task: () => void) => real.later(delayMs / 100, task) };
  await using engine = await SingleNodeEngine.open({ ...CONFIG, dataDir: freshDirectory() }, hasty);
  const [to, codes] = [new MemoryObjects(), [] as unknown[]];
  const onFailure = (error: Error): void => void codes.push(errorCode(error));
  const backup = await continuousBackup(engine, { to, ...MANUAL, onFailure });
  await backup.flush();
  const outage = Promise.withResolvers<void>();
  const put = vi.spyOn(to, 'put').mockImplementation(async () => {
    if (fault === 'hangs') await outage.promise;
    throw new CodedError('TIERING_UNAVAILABLE', 'refused');
  });
  await burst(engine);
  expect((await engine.runCompactionNow({ whole: true })).segmentsRemoved).toBeGreaterThan(1);
  expect(put.mock.calls.length).toBeLessThanOrEqual(2);

  outage.resolve();
  put.mockRestore();
  await backup.flush();
  expect(codes).toContain('BACKUP_GAP');
  await backup.close({ timeoutMs: Infinity });
  expect(await verifyBackup({ from: to })).toMatchObject({ entries: 3 });
});
