/** Proves that the owner of a shared store ships its continuous backup, and that the next owner continues it. */
import { continuousBackup, listBackups, restoreBackup, verifyBackup } from '@htkv/backup';
import { until } from '@htkv/development/real-time';
import { prefixed } from '@htkv/engine';
import { backupPortOf } from '@htkv/engine/internal';
import { StorageManager } from '@htkv/namespaces';
import { openShared, type SharedStore } from '@htkv/shared-store';
import { expect, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';

const open = (dataDir: string): Promise<SharedStore> =>
  openShared({ dataDir, memoryBudget: 2 ** 24, ballastBytes: 0 });
/** Only `flush` and `close` ship. */
const MANUAL = { intervalMs: 2 ** 31 - 1, onFailure: () => undefined };

test('a guest flushes through the owner, and continues its line with the writes that it had left', async () => {
  const [dataDir, to] = [freshDirectory(), freshDirectory()];
  await using owner = await open(dataDir);
  await using guest = await open(dataDir);
  const first = await continuousBackup(owner, { to, ...MANUAL });
  await using second = await continuousBackup(guest, { to, ...MANUAL });
  await guest.put('a', '1');
  await second.flush();
  expect((await verifyBackup({ from: to })).entries).toBe(1);
  await until(() => second.stats().snapshots === 1);
  expect([first.stats().isShipping, second.stats().isShipping]).toEqual([true, false]);
  expect(second.stats().line).toBe(first.stats().line);

  await guest.put('b', '2');
  await owner.close();
  await expect(first.close()).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE' });
  await guest.put('c', '3');
  await second.flush();
  expect(second.stats()).toMatchObject({ isShipping: true, snapshots: 0, failure: undefined, lagMs: 0 });
  expect(await listBackups({ from: to })).toMatchObject([{ snapshots: 1, ranges: [{}] }]);
  expect((await restoreBackup({ from: to, dataDir: freshDirectory() })).entries).toBe(3);
});

test.for([
  ['place', () => ({ to: freshDirectory() }), 'BACKUP_UNRELATED'],
  ['master key', () => ({ masterKey: new Uint8Array(32) }), 'BACKUP_WRONG_KEY'],
] as const)('a guest is told that the owner does not ship with its %s', async ([, differing, code]) => {
  const [dataDir, to] = [freshDirectory(), freshDirectory()];
  await using owner = await open(dataDir);
  await using guest = await open(dataDir);
  await using first = await continuousBackup(owner, { to, ...MANUAL });
  const second = await continuousBackup(guest, { to, ...MANUAL, ...differing() });
  await expect(second.flush()).rejects.toMatchObject({ code });
  await expect(second.close()).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE', cause: { code } });
  expect(first.stats().failure).toBeUndefined();
});

test('a guest is told that the owner runs no backup, and ships once it is the owner', async () => {
  const [dataDir, to] = [freshDirectory(), freshDirectory()];
  await using owner = await open(dataDir);
  await using guest = await open(dataDir);
  await expect(continuousBackup(guest, { to, keepMs: -1 })).rejects.toThrow(RangeError);
  await expect(continuousBackup(guest, { to: 'ftp://host' })).rejects.toThrow(TypeError);
  await using storage = await StorageManager.open({ store: guest });
  for (const part of [storage as never, prefixed(guest, 'a/'), guest.system('any')])
    await expect(continuousBackup(part, { to })).rejects.toMatchObject({ code: 'BACKUP_UNSUPPORTED' });
  const ask = vi.spyOn(backupPortOf(guest)!, 'ask');
  const asked = Promise.withResolvers<number>();
  const onFailure = (): void =>
    asked.resolve(ask.mock.calls.filter(([request]) => request === 'stats').length);
  await using backup = await continuousBackup(guest, { to, ...MANUAL, onFailure });
  // It asks once a second, and gives an owner that has never shipped two seconds.
  expect(await asked.promise).toBeLessThanOrEqual(4);
  expect(backup.stats().failure?.code).toBe('BACKUP_INCOMPLETE');
  await expect(continuousBackup(guest, { to })).rejects.toMatchObject({ code: 'BACKUP_RUNNING' });
  await guest.put('a', '1');
  await expect(backup.flush()).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE' });
  await until(() => backup.stats().lagMs > 0);
  await owner.close();
  await until(() => backup.stats().isShipping);
  await backup.close();
  expect((await verifyBackup({ from: to })).entries).toBe(1);
});

test('a place that has the backup of another store is refused by the owner, and reported by the next one', async () => {
  const [dataDir, to] = [freshDirectory(), freshDirectory()];
  await using other = await open(freshDirectory());
  await (await continuousBackup(other, { to })).close();
  await using owner = await open(dataDir);
  await using guest = await open(dataDir);
  await expect(continuousBackup(owner, { to })).rejects.toMatchObject({ code: 'BACKUP_UNRELATED' });
  const failures: Error[] = [];
  const backup = await continuousBackup(guest, { to, onFailure: (error) => void failures.push(error) });
  await owner.close();
  await until(() => failures.length > 0);
  expect(backup.stats()).toMatchObject({ isShipping: false, failure: { code: 'BACKUP_UNRELATED' } });
  await expect(backup.close()).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE' });
});
