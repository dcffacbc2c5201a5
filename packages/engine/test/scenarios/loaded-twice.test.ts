/**
 * Proves that a module which keeps its engine on `globalThis` may be loaded again, as development servers do, and that
 * the refusal of one that does not says so.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';

test('a module that is loaded twice has one engine, and the error of another opening says what to do', async () => {
  const workerData = mkdtempSync(join(tmpdir(), 'htkv-twice-'));
  const worker = new Worker(new URL('./loaded-twice.ts', import.meta.url), { workerData, execArgv: [] });
  const [seen] = (await once(worker, 'message')) as [{ readonly message: string }];
  expect(seen).toMatchObject({ isLoadedTwice: true, isSame: true });
  expect(seen.message).toMatch(/already open in this process .* use open\(path\)/);
  await worker.terminate();
  rmSync(workerData, { recursive: true });
});
