/** Proves that commands write to a directory that processes share, and that `watch` reports expiry. */
import { EventEmitter } from 'node:events';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { systemTime } from '@htkv/development/real-time';
import { SingleNodeEngine } from '@htkv/engine';
import { openShared, type SharedStore } from '@htkv/shared-store';
import { expect, test, vi } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { damage } from '../damaged-store.ts';

const SMALL = {
  maxSegmentSize: 2 ** 18,
  memoryBudget: 2 ** 22,
  ballastBytes: 0,
  durability: 'os',
  historyMs: 0,
} as const;

test('put, import and delete go through the owner', async () => {
  const dataDir = freshDirectory();
  await using store = await openShared({ dataDir, timeoutMs: 0 });
  expect(await runCommand(['put', '-d', dataDir, 'a', '1'])).toMatchObject({ code: 0 });
  const stdin = ['{"key":"b","value":"2"}\n{"key":"c","value":"3"}\n'];
  expect(await runCommand(['import', '-d', dataDir, '-'], { stdin })).toMatchObject({ code: 0 });
  expect(await runCommand(['delete', '-d', dataDir, 'b'])).toMatchObject({ code: 0 });
  expect(await store.hasMany(['a', 'b', 'c'])).toEqual([true, false, true]);
});

/** An application with several segments of garbage. */
async function application(dataDir: string): Promise<SharedStore> {
  const store = await openShared({ dataDir, ...SMALL });
  await store.put('kept', 'the kept value');
  for (let round = 0; round < 24; round += 1) await store.put('a', String(round).padEnd(30_000));
  return store;
}

test.for([[], ['--whole'], ['--reorder']])(
  'the owner runs compact %s, and then a checkpoint',
  async (options) => {
    const dataDir = freshDirectory();
    await using store = await application(dataDir);
    using checkpoint = vi.spyOn(SingleNodeEngine.prototype, 'checkpoint');
    const before = (await store.stats()).logBytes;
    const { code, stdout } = await runCommand(['compact', '--json', ...options, dataDir]);
    expect([code, JSON.parse(stdout).isReordered]).toEqual([0, options[0] === '--reorder' || undefined]);
    expect((await store.stats()).logBytes).toBeLessThan(before / 2);
    expect(checkpoint).toHaveBeenCalledOnce();
    expect(await store.getString('kept')).toBe('the kept value');
  },
);

test('the owner takes a checkpoint', async () => {
  const dataDir = freshDirectory();
  await using _ = await application(dataDir);
  expect(JSON.parse((await runCommand(['checkpoint', '--json', dataDir])).stdout)).toMatchObject({ keys: 2 });
});

test('damage that the owner finds is reported with its code and place, each time', async () => {
  const dataDir = freshDirectory();
  // Without garbage, compaction makes no second copy of the value, so the damaged one is the live one.
  const store = await openShared({ dataDir, ...SMALL });
  await store.put('kept', 'the kept value');
  for (let key = 0; key < 24; key += 1) await store.put(String(key), ''.padEnd(30_000));
  await store.close();
  await runCommand(['checkpoint', dataDir]);
  const path = damage(dataDir, 'the kept value');
  await using _ = await openShared({ dataDir, ...SMALL, tolerateDamage: true });
  for (const attempt of ['first', 'second']) {
    const { code, stdout } = await runCommand(['compact', '--whole', '--json', dataDir]);
    expect([code, JSON.parse(stdout).damages], attempt).toMatchObject([
      5,
      [{ code: 'STORAGE_CORRUPT', path, offset: expect.any(Number) }],
    ]);
  }
});

test('Ctrl-C ends the wait for the owner', async () => {
  const dataDir = freshDirectory();
  await using store = await openShared({ dataDir, ...SMALL });
  const signals = new EventEmitter();
  using _ = vi
    .spyOn(SingleNodeEngine.prototype, 'runCompactionNow')
    .mockImplementation(() => new Promise(() => signals.emit('SIGINT')));
  expect(await runCommand(['compact', dataDir], { signals })).toMatchObject({
    code: 130,
    stderr: expect.stringContaining('continues the work'),
  });
  await store.put('a', '1');
});

test('a command that cannot join the application does not advise open()', async () => {
  const dataDir = freshDirectory();
  await using _ = await openShared({ dataDir, ...SMALL });
  const { code, stderr } = await runCommand(['reset-clock', dataDir]);
  expect([code, stderr.includes('open()')]).toEqual([4, false]);
  expect(stderr).toContain('stop every process that has the directory open');
});

test('watch --expiry prints an entry that has expired, before its next write, and none that was replaced in time', async () => {
  const dataDir = freshDirectory();
  let now = 1000;
  await using engine = await SingleNodeEngine.open({ dataDir, clock: () => now });
  await engine.putMany(
    ['a', 'b', 'c'].map((key) => [key, '1']),
    { ttl: 10 },
  );
  await engine.put('a', '2');
  now += 10;
  await engine.put('b', '2');
  const { stdout } = await runCommand(['watch', '-d', dataDir, '--since', '0', '--once', '--expiry']);
  expect(stdout.split('\n').slice(3)).toEqual([
    '4@1010\tset\ta\t2',
    '4@1010.3\texpire\tb',
    '5@1010.3\tset\tb\t2',
    '5@never\texpire\tc',
    '',
  ]);
});

test('watch --expiry continues with the expirations after its position, or fails', async () => {
  const dataDir = freshDirectory();
  await using engine = await SingleNodeEngine.open({ dataDir });
  const expiresAt = systemTime() - 10_000;
  await engine.put('a', '1', { expiresAt });
  await engine.put('b', '1', { expiresAt: expiresAt + 1 });
  const watch = ['watch', '-d', dataDir, '--once', '--expiry', '--since'];
  const first = await runCommand([...watch, '0', '--limit', '3']);
  expect(first.stderr).toContain(`--since 2@${expiresAt + 1}`);
  expect((await runCommand([...watch, `2@${expiresAt + 1}`])).stdout).toBe('2@never\texpire\tb\n');
  expect((await runCommand([...watch, '2@1000'])).stderr).toContain('the store no longer has them');
});
