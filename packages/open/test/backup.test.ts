/** Proves that the option `backup` restores once, ships for every handle, and never replaces a backup with an empty store. */
import { execFile } from 'node:child_process';
import { existsSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { continuousBackup, listBackups, verifyBackup } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { backupPortOf } from '@htkv/engine/internal';
import { CodedError, open, type OpenOptions } from '@htkv/open';
import { openShared } from '@htkv/shared-store';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test, vi } from 'vitest';

const SMALL = { memoryBudget: 2 ** 22, ballastBytes: 0 };
const newPath = (): string => join(freshDirectory(), 'new');

async function add(backup: OpenOptions['backup'], directory = newPath()): Promise<number> {
  await using db = await open(directory, { ...SMALL, backup });
  return await db.update<number>('count', (count = 0) => count + 1);
}

test('each new directory continues where the last one closed', async () => {
  const [backup, directory] = [newPath(), newPath()];
  expect([
    await add(backup),
    await add(backup, directory),
    await add(backup, directory),
    await add(backup),
  ]).toEqual([1, 2, 3, 4]);
  expect(readdirSync(directory)).toContain('.gitignore');
});

test('handles share one backup, and each ships its writes when it closes', async () => {
  const [directory, backup] = [newPath(), { to: new MemoryObjects(), intervalMs: 2 ** 31 - 1 }];
  const handles = await Promise.all(
    [0, 1, 2, 3].map(() => open(directory, { ...SMALL, backup: { ...backup } })),
  );
  for (const other of [newPath(), { ...backup, masterKey: new Uint8Array(32) }])
    await expect(add(other, directory)).rejects.toMatchObject({ code: 'BACKUP_RUNNING' });
  await handles[0]!.put('count', 1);
  await handles[0]!.close();
  const copy = new MemoryObjects();
  for (const [name, bytes] of backup.to.objects)
    if (!name.startsWith('shipping-')) copy.objects.set(name, bytes);
  expect(await add({ to: copy })).toBe(2);
  await handles[1]!.put('count', 5);
  await Promise.all([...handles.map((db) => db.close()), add(backup, directory)]);
  expect(await add(backup)).toBe(7);
});

test('a backup that cannot be read creates no store', async () => {
  const [directory, backup] = [newPath(), { to: new MemoryObjects(), masterKey: new Uint8Array(32) }];
  await add(backup);
  vi.spyOn(backup.to, 'list').mockRejectedValueOnce(new CodedError('TIERING_DENIED', 'denied'));
  for (const [wrong, code] of [
    [backup, 'TIERING_DENIED'],
    [{ to: backup.to }, 'BACKUP_WRONG_KEY'],
    [join(newPath(), 'not-mounted'), 'TIERING_BUCKET_MISSING'],
    [join(directory, 'inside'), 'VALIDATION_RANGE'],
    [{ ...backup, keepMs: -1 }, 'VALIDATION_RANGE'],
    ['', 'VALIDATION_TYPE'],
  ] as const)
    await expect(add(wrong, directory)).rejects.toMatchObject({ code });
  await expect(add(backup, ':memory:')).rejects.toThrow('requires a directory');
  expect(await add(backup, directory)).toBe(2);
});

test('a missing volume stops only a directory that has never been backed up', async () => {
  const [directory, other, volume, away] = [newPath(), newPath(), freshDirectory(), newPath()];
  const onFailure = vi.fn<(error: Error) => void>();
  const backup = { to: join(volume, 'backup'), onFailure };
  await add(backup, directory);
  await add(undefined, other);
  renameSync(volume, away);
  await expect(add(backup, other)).rejects.toMatchObject({ code: 'TIERING_BUCKET_MISSING' });
  {
    await using db = await open(directory, { ...SMALL, backup });
    await db.put('count', 5);
    expect(onFailure).toHaveBeenCalledWith(expect.objectContaining({ code: 'TIERING_BUCKET_MISSING' }));
    expect(existsSync(volume)).toBe(false);
    renameSync(away, volume);
  }
  expect(await add(backup)).toBe(6);
});

test.runIf(IS_FULL_SCALE)('processes that start together create or restore the store once', async () => {
  const backup = newPath();
  const program = `const db = await (await import('@htkv/open')).open(process.argv[1], JSON.parse(process.argv[2]));
    await db.update('count', (count = 0) => count + 1);
    await db.close();`;
  for (const directory of [newPath(), newPath()]) {
    const words = ['--input-type=module', '-e', program, directory, JSON.stringify({ ...SMALL, backup })];
    await Promise.all(
      [0, 1, 2].map(() => promisify(execFile)(process.execPath, words, { cwd: import.meta.dirname })),
    );
  }
  expect(await listBackups({ from: backup })).toHaveLength(2);
  expect(await add(backup)).toBe(7);
});

test.runIf(IS_FULL_SCALE)('a program that ends without close() ships its writes, or warns', async () => {
  const [to, lost] = [newPath(), newPath()];
  const program = `const { open } = await import('@htkv/open');
    const [to, lost] = process.argv.slice(1);
    const start = (to) => open(to + '-data', { ...${JSON.stringify(SMALL)}, backup: { to, intervalMs: 2 ** 30 } });
    await (await start(lost)).close();
    const [db, other] = [await start(to), await start(lost)];
    (await import('node:fs')).renameSync(lost, lost + '-moved');
    await other.put('count', 1);
    await db.put('count', 1);
    process.once('beforeExit', () => db.update('count', (count) => count + 1));`;
  const words = ['--input-type=module', '-e', program, to, lost];
  const { stderr } = await promisify(execFile)(process.execPath, words, { cwd: import.meta.dirname });
  expect(stderr).toContain('starts as an empty store');
  expect(stderr.match(/\[BACKUP_INCOMPLETE\]/g)).toHaveLength(1);
  expect(await add(to)).toBe(3);
});

test.runIf(IS_FULL_SCALE)('open reports that a first snapshot is still being uploaded', async () => {
  const [to, onFailure, upload] = [
    new MemoryObjects(),
    vi.fn<(error: Error) => void>(),
    Promise.withResolvers<void>(),
  ];
  const put = to.put.bind(to);
  to.put = (...request) => upload.promise.then(() => put(...request));
  const db = await open(newPath(), { ...SMALL, backup: { to, onFailure } });
  upload.resolve();
  await db.close();
  expect(onFailure.mock.calls).toMatchObject([[{ code: 'BACKUP_INCOMPLETE' }]]);
});

test('statistics report the backup in every process, also in one without the option', async () => {
  const [directory, backup] = [
    newPath(),
    { to: new MemoryObjects(), intervalMs: 1, onFailure: () => undefined },
  ];
  await using owner = await open(directory, { ...SMALL, backup });
  await using guest = await open(directory, { ...SMALL, durability: 'os' });
  const states = (): Promise<unknown[]> =>
    Promise.all([owner, guest].map(async (db) => (await db.stats()).backup));
  const healthy = { lagMs: 0, lastSuccessAt: expect.any(Number), failure: undefined };
  await expect.poll(states).toEqual([healthy, healthy]);
  const put = vi.spyOn(backup.to, 'put').mockRejectedValue(new CodedError('TIERING_DENIED', 'denied'));
  await guest.put('a', 1);
  const failing = { failure: 'TIERING_DENIED', lagMs: expect.toSatisfy((lagMs: number) => lagMs > 0) };
  await expect.poll(states).toMatchObject([failing, failing]);
  put.mockRestore();
});

test("a guest's flush succeeds if the owner begins to close its backup meanwhile", async () => {
  const [dataDir, to] = [freshDirectory(), new MemoryObjects()];
  await using owner = await openShared({ dataDir, ...SMALL });
  await using guest = await openShared({ dataDir, ...SMALL });
  const first = await continuousBackup(owner, { to, intervalMs: 2 ** 31 - 1 });
  const second = await continuousBackup(guest, { to, intervalMs: 2 ** 31 - 1 });
  await second.flush();
  const [put, held, upload] = [to.put.bind(to), Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  to.put = (...request) => (held.resolve(), upload.promise.then(() => put(...request)));
  await owner.put('a', '1');
  const closed = first.close();
  await held.promise;
  await guest.put('b', '2');
  const port = backupPortOf(owner)!;
  const respond = port.responder!;
  port.responder = (request) => {
    if (request === 'flush') setImmediate(upload.resolve);
    return respond(request);
  };
  await second.close();
  await closed;
  expect((await verifyBackup({ from: to })).entries).toBe(2);
});
