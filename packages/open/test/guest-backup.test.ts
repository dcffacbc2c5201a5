/** Proves that the backup which a guest asks for runs, whichever process owns the directory, or that `open` rejects. */
import { join } from 'node:path';

import { verifyBackup } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { open, type Database, type OpenOptions } from '@htkv/open';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

const newPath = (): string => join(freshDirectory(), 'new');
let handles = 0;

/** Handles with different options are separate members of the store, as processes are. */
function member(directory: string, backup?: OpenOptions['backup'], id = (handles += 1)): Promise<Database> {
  return open(directory, {
    memoryBudget: 2 ** 22,
    ballastBytes: 0,
    timeoutMs: 600_000 + id,
    backup,
  });
}

test('an owner without the option ships for its guest, with its key, until it closes', async () => {
  const [directory, backup] = [
    newPath(),
    { to: newPath(), masterKey: new Uint8Array(32).fill(1), keepMs: Infinity },
  ];
  const count = async (): Promise<number> =>
    (await verifyBackup({ from: backup.to, masterKey: backup.masterKey })).entries;
  const owner = await member(directory);
  {
    await using guest = await member(directory, backup);
    await guest.put('a', 1);
  }
  const before = await count();
  await owner.put('b', 2);
  await owner.close();
  expect(await count()).toBe(before + 1);
  await using restored = await member(newPath(), backup);
  expect(await restored.keys().toArray()).toEqual(['a', 'b']);
});

test('the backup continues if the owner ends its own', async () => {
  const [directory, to] = [newPath(), newPath()];
  await using plain = await member(directory, undefined, 0);
  const first = await member(directory, to, 0);
  await using guest = await member(directory, to);
  await guest.put('a', 1);
  await first.close();
  const { entries } = await verifyBackup({ from: to });
  await guest.put('b', 2);
  await until(async () => (await verifyBackup({ from: to })).entries > entries);
  await guest.close();
  await plain.close();
  await using restored = await member(newPath(), to);
  expect(await restored.keys().toArray()).toEqual(['a', 'b']);
});

test('a guest is refused if the owner cannot run its backup, or runs another', async () => {
  const [plain, backedUp, to] = [newPath(), newPath(), newPath()];
  await using first = await member(plain);
  await using second = await member(backedUp, to);
  const results = await Promise.allSettled([
    member(plain, { to: new MemoryObjects(), onFailure: () => undefined }),
    member(backedUp, newPath()),
    member(backedUp, { to, masterKey: new Uint8Array(32) }),
  ]);
  expect(results).toMatchObject(
    ['BACKUP_NOT_RUNNING', 'BACKUP_UNRELATED', 'BACKUP_WRONG_KEY'].map((code) => ({ reason: { code } })),
  );
  for (const db of [first, second]) await db.put('a', 1);
});
