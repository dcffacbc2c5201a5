/** No write is acknowledged at `disk` after the file that receives it was replaced, renamed or removed, whichever thread syncs it. */
import { copyFileSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { AT_MEMORY } from '@htkv/development/durability';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { until } from '@htkv/development/real-time';
import { rejectionOf, resultOf } from '@htkv/development/results';
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { describe, expect, onTestFinished, test } from 'vitest';

import { SharedEngine } from '../threads/shared-engine.ts';

const DURABLY = { durability: 'disk' } as const;
const UNKNOWN = 'ENGINE_COMMIT_UNKNOWN';
/** The commit thread syncs only when it is asked to. */
const CONFIG = { memoryBudget: 2 ** 20, fsyncIntervalMs: 60_000, ballastBytes: 0 };

function replace(path: string): void {
  const copy = join(path, '..', '.copy');
  copyFileSync(path, copy);
  renameSync(copy, path);
}

const CHANGES = {
  replaced: replace,
  renamed: (path: string): void => renameSync(path, join(path, '..', '.moved')),
  removed: (path: string): void => rmSync(path),
};

const activePath = (engine: SingleNodeEngine): string => engine.stats().segments.at(-1)!.path;

/** An engine with a durable write. Its commit thread runs, and has not opened a segment. */
async function started(config: StoreConfig): Promise<SingleNodeEngine> {
  const engine = SingleNodeEngine.openSync({ dataDir: freshDirectory(), ...CONFIG, ...config });
  onTestFinished(async () => void (await rejectionOf(engine.close())));
  engine.putSync('first', '', DURABLY);
  if (config.workerThreads === 0) return engine;
  await engine.put('second', '', { durability: 'os' });
  await until(() => engine.stats().commitThread.state === 'running');
  engine.putSync('third', '', DURABLY);
  return engine;
}

describe.runIf(has('linux'))('a write fails', () => {
  test.for(['replaced', 'renamed', 'removed'] as const)('if its segment was %s', async (change) => {
    const engine = await started({ workerThreads: 0 });
    CHANGES[change](activePath(engine));
    await expect(engine.put('key', '')).rejects.toMatchObject({
      code: UNKNOWN,
      cause: { cause: { code: 'EREPLACED' } },
    });
    expect(await resultOf(engine.put('later', ''))).toBe('ENGINE_POISONED');
  });

  test('if the commit thread has the replaced segment open', async () => {
    const engine = await started({ inlineSync: false });
    await engine.put('before', '');
    replace(activePath(engine));
    expect(await resultOf(engine.put('key', ''))).toBe(UNKNOWN);
  });

  test('if the commit thread would sync the replacement of the segment that has the write', async () => {
    const engine = await started({ inlineSync: false });
    replace(activePath(engine));
    engine.putSync('key', '', { durability: 'os' });
    expect(await resultOf(engine.flush())).toBe(UNKNOWN);
  });

  test('if the replaced segment ends before it is synced', async () => {
    const engine = await started({ inlineSync: false, maxSegmentSize: 4096 });
    replace(activePath(engine));
    for (const key of ['last', 'next']) engine.putSync(key, new Uint8Array(2500), AT_MEMORY);
    expect(await resultOf(engine.flush())).toBe(UNKNOWN);
  });

  test('if its value file was removed before the commit', async () => {
    const dataDir = freshDirectory();
    const engine = await started({ dataDir, inlineSync: false });
    const put = engine.put('key', new Uint8Array(100_000));
    for (const name of readdirSync(dataDir)) if (name.startsWith('value-')) rmSync(join(dataDir, name));
    expect(await resultOf(put)).toBe(UNKNOWN);
  });

  test('if an older copy replaced the segment between opening and the first write', async () => {
    const config = { dataDir: freshDirectory(), ...CONFIG, workerThreads: 0 };
    const earlier = await started(config);
    const [path, copy] = [activePath(earlier), join(config.dataDir, '.copy')];
    copyFileSync(path, copy);
    await earlier.put('not in the copy', '');
    await earlier.close();
    const engine = SingleNodeEngine.openSync(config);
    renameSync(copy, path);
    expect(await resultOf(engine.put('key', ''))).toBe('ENGINE_POISONED');
    await rejectionOf(engine.close());
  });

  test('in a worker thread that first opens the segment after it was replaced', async () => {
    const shared = await SharedEngine.start(1, CONFIG);
    onTestFinished(async () => void (await rejectionOf(shared.end())));
    shared.engine.putSync('first', '', DURABLY);
    replace(activePath(shared.engine));
    const put = shared.threads[0]!.run((engine) => engine.putSync('key', '', { durability: 'disk' }), 0);
    expect(await resultOf(put)).toBe(UNKNOWN);
  });
});
