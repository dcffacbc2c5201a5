/** Proves with real processes that each write of a guest is made once, and is watched once, while one owner after another is killed. */
import cluster, { type Worker } from 'node:cluster';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { continuousBackup, listBackups, restoreBackup } from '@htkv/backup';
import { until } from '@htkv/development/real-time';
import { openShared } from '@htkv/shared-store';
import { expect, onTestFinished, test } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';

const CONFIG = { memoryBudget: 2 ** 24, ballastBytes: 0 };

async function start(...args: [dataDir: string, backupDir?: string]): Promise<Worker> {
  cluster.setupPrimary({
    exec: join(import.meta.dirname, 'waiting-worker.ts'),
    args: args as string[],
    execArgv: [],
  });
  const worker = cluster.fork();
  onTestFinished(() => void worker.process.kill('SIGKILL'));
  await once(worker, 'message');
  return worker;
}

test('counts and commits survive owners that are killed in the middle of them', async () => {
  const dataDir = freshDirectory();
  const workers = await Promise.all([start(dataDir), start(dataDir), start(dataDir)]);
  await using store = await openShared({ dataDir, ...CONFIG });
  const watch = store.watch({ key: 'count' });
  const sums: number[] = [];
  let isCounting = true;
  const count = async (loop: number): Promise<void> => {
    for (let round = 0; isCounting; round += 1) {
      sums.push(await store.increment('count', 1, { durability: loop % 2 === 0 ? 'memory' : 'disk' }));
      // A second attempt without a receipt would find the key present.
      expect(await store.put(`${loop} ${round}`, 'v', { ifAbsent: true })).toBe('applied');
    }
  };
  const counting = Promise.all(Array.from({ length: 16 }, (_, loop) => count(loop)));
  for (;;) {
    const before = sums.length;
    await Promise.race([counting, until(() => sums.length > before + 100)]);
    const lock = readFileSync(join(dataDir, 'LOCK'), 'utf8');
    const owner = workers.find(({ process }) => new RegExp(`"pid": ?${process.pid}\\b`).test(lock));
    if (owner === undefined) break;
    owner.process.kill('SIGKILL');
    await once(owner, 'exit');
  }
  isCounting = false;
  await counting;

  expect(workers.some((worker) => worker.isDead())).toBe(true);
  const all = sums.map((_, index) => index + 1);
  expect(sums.toSorted((left, right) => left - right)).toEqual(all);
  const watched: number[] = [];
  for await (const change of watch) {
    watched.push(change.type === 'set' ? Number(Buffer.from(change.value).toString()) : 0);
    if (watched.length === all.length) break;
  }
  expect(watched).toEqual(all);
});

test('one line of a continuous backup has every write, although its owners are killed while they ship', async () => {
  const [dataDir, to, restored] = [freshDirectory(), freshDirectory(), freshDirectory()];
  const workers = [await start(dataDir, to), await start(dataDir, to), await start(dataDir, to)];
  await using store = await openShared({ dataDir, ...CONFIG });
  const backup = await continuousBackup(store, { to });
  let count = 0;
  for (;;) {
    await store.put(`key ${(count += 1)}`, '');
    await backup.flush();
    for (let round = 0; round < 20; round += 1) await store.put(`key ${(count += 1)}`, '');
    const lock = readFileSync(join(dataDir, 'LOCK'), 'utf8');
    const owner = workers.find(({ process }) => new RegExp(`"pid": ?${process.pid}\\b`).test(lock));
    if (owner === undefined) break;
    owner.process.kill('SIGKILL');
    await once(owner, 'exit');
  }
  await backup.close();
  expect(workers.some((worker) => worker.isDead())).toBe(true);
  expect(await listBackups({ from: to })).toMatchObject([{ snapshots: 1, ranges: [{}], missing: [] }]);
  expect((await restoreBackup({ from: to, dataDir: restored })).entries).toBe(count);
});

test('a program ends by itself without closing, as a guest and as an owner', async () => {
  const dataDir = freshDirectory();
  const program = `import { openShared } from '@htkv/shared-store';
    const [owner, guest] = [await openShared({ dataDir: process.argv[1] }), await openShared({ dataDir: process.argv[1] })];
    for (const store of [owner, guest]) void store.watch({ key: 'idle', persistent: false }).next();
    console.log(await owner.increment('count'), await guest.increment('count'));`;
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--input-type=module', '-e', program, dataDir],
    { cwd: import.meta.dirname },
  );
  expect(stdout).toBe('1 2\n');
});
