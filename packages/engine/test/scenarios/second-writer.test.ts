/**
 * Proves that a writer whose directory another one has taken stops before it acknowledges more, and that no acknowledged write of
 * either is lost. The second gets in as on a shared folder after a wrong `unlock`: no lock of the kernel, and no file `LOCK`.
 */
import { randomUUID } from 'node:crypto';
import { existsSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { nodeEnvironment, SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { NodeFileSystem, type Lock } from '@htkv/storage';
import { describe, expect, onTestFinished, test } from 'vitest';

const STOPPED = /another process has opened the store for writing/;

class SharedFolder extends NodeFileSystem {
  override lock(path: string): Lock {
    const [file, token] = [join(path, 'LOCK'), randomUUID()];
    writeFileSync(file, token, { flag: 'wx' });
    const release = (): void => {
      if (existsSync(file) && readFileSync(file, 'utf8') === token) rmSync(file);
    };
    const lock = { claim: { token, isLocal: false }, release };
    return lock;
  }
}

function open(config: StoreConfig, fileSystem = new SharedFolder()): SingleNodeEngine {
  const engine = SingleNodeEngine.openSync(
    { memoryBudget: 2 ** 22, ballastBytes: 0, ...config },
    { ...nodeEnvironment(), fileSystem },
  );
  onTestFinished(() => engine.close().catch(() => undefined));
  return engine;
}

/** The error of a write with its causes; empty if it is acknowledged. */
function reasonOf(write: Promise<unknown>): Promise<string> {
  return write.then(
    () => '',
    (error: unknown) => inspect(error, { depth: 5 }),
  );
}

function segmentsIn(dataDir: string): Buffer[] {
  return globSync('segment-*', { cwd: dataDir }).map((name) => readFileSync(join(dataDir, name)));
}

function keysIn(dataDir: string): string[] {
  const engine = open({ dataDir, readOnly: true });
  return Array.from(engine.keys(), (key) => Buffer.from(key).toString());
}

describe.for([
  { by: 'the writing thread', config: { workerThreads: 0 } },
  { by: 'the commit thread', config: { inlineSync: false } },
])('with commits by $by', ({ config }) => {
  test.for([
    { second: 'is open', size: 1 },
    { second: 'is open', size: 300_000 },
    { second: 'has closed', size: 1 },
  ])('a write of $size bytes is refused when the second writer $second', async ({ second: state, size }) => {
    const dataDir = freshDirectory();
    const first = open({ dataDir, ...config });
    await first.put('first', '');
    await until(async () => {
      await first.put('first', '');
      return 'workerThreads' in config || first.stats().commitThread.state === 'running';
    });
    rmSync(join(dataDir, 'LOCK'));
    const second = open({ dataDir });
    await second.put('second', '');
    if (state === 'has closed') await second.close();

    const before = segmentsIn(dataDir);
    expect(await reasonOf(first.put('late', new Uint8Array(size)))).toMatch(STOPPED);
    await expect(first.put('later', '')).rejects.toMatchObject({
      code: expect.stringMatching(/^(ENGINE|STORAGE)_/),
    });
    await first.close().catch(() => undefined);
    expect(segmentsIn(dataDir)).toEqual(before);
    await second.close();
    expect(keysIn(dataDir)).toEqual(['first', 'second']);
  });

  test('the error names the second writer also if that has replaced the only segment', async () => {
    const dataDir = freshDirectory();
    const first = open({ dataDir, ...config });
    await first.put('first', '');
    rmSync(join(dataDir, 'LOCK'));
    await open({ dataDir }).put('second', '');
    expect(await reasonOf(first.put('late', ''))).toMatch(STOPPED);
  });
});

test('the check for removed files names the second writer that has replaced the only segment', async () => {
  const dataDir = freshDirectory();
  const first = open({ dataDir, workerThreads: 0 });
  await first.put('first', '');
  const [segment] = globSync('segment-*', { cwd: dataDir });
  rmSync(join(dataDir, 'LOCK'));
  await open({ dataDir }).put('second', '');
  await until(() => !existsSync(join(dataDir, segment!)));
  // Closing makes the check that otherwise runs in the background.
  expect(await reasonOf(first.close())).toMatch(STOPPED);
});

test('a write is not acknowledged if the second writer has come before its sync ended', async () => {
  const dataDir = freshDirectory();
  let onSync = (): void => undefined;
  class SlowFolder extends SharedFolder {
    override create(path: string): ReturnType<SharedFolder['create']> {
      const file = super.create(path);
      const sync = file.sync.bind(file);
      return Object.assign(file, { sync: () => (sync(), onSync()) });
    }
  }
  const first = open({ dataDir, workerThreads: 0 }, new SlowFolder());
  await first.put('first', '');
  onSync = () => {
    rmSync(join(dataDir, 'LOCK'));
    open({ dataDir });
  };
  expect(await reasonOf(first.put('late', ''))).toMatch(STOPPED);
});

test('closing changes no file of the second writer', async () => {
  const dataDir = freshDirectory();
  const first = open({ dataDir, workerThreads: 0 });
  await first.put('first', '');
  rmSync(join(dataDir, 'LOCK'));
  const second = open({ dataDir });
  await second.put('second', '');
  await expect(first.close()).rejects.toMatchObject({ code: expect.any(String) });
  await second.put('third', '');
  await second.close();
  expect(keysIn(dataDir)).toEqual(['first', 'second', 'third']);
});

test('a writer on a local disk, whose folder a virtual machine shares, stops too', async () => {
  const dataDir = freshDirectory();
  const host = open({ dataDir, workerThreads: 0 }, new NodeFileSystem());
  await host.put('host', '');
  rmSync(join(dataDir, 'LOCK'));
  open({ dataDir, workerThreads: 0 });
  await until(async () => STOPPED.test(await reasonOf(host.put('host', ''))));
  expect(host.stats().readOnlyReason).toBe('poisoned');
});

test('a writer whose lock file was only removed continues', async () => {
  const dataDir = freshDirectory();
  const engine = open({ dataDir, maxSegmentSize: 4096, inlineSync: false });
  rmSync(join(dataDir, 'LOCK'));
  for (let index = 0; index < 20; index += 1) await engine.put(`key ${index % 4}`, new Uint8Array(900));
  await engine.runCompactionNow({ whole: true });
  await engine.close();
  expect(keysIn(dataDir)).toHaveLength(4);
});
