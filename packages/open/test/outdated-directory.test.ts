/** Proves that a directory which lacks writes of its backup is refused, and that bookkeeping causes no conflict. */
import { cpSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { listBackups, pruneBackups, restoreBackup, restoreFile } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { CodedError, open, type Database, type OpenOptions } from '@htkv/open';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, onTestFinished, test, vi } from 'vitest';

const SMALL = { memoryBudget: 2 ** 22, ballastBytes: 0 };
const OUTDATED = { code: 'BACKUP_OUTDATED' };
const newPath = (): string => join(freshDirectory(), 'new');

async function add(backup: OpenOptions['backup'], directory = newPath()): Promise<number> {
  await using db = await open(directory, { ...SMALL, backup });
  return await db.update<number>('count', (count = 0) => count + 1);
}

/** The directory has the count 1, and the backup has 2. */
async function moved(): Promise<{ backup: { to: MemoryObjects }; directory: string }> {
  const [backup, directory] = [{ to: new MemoryObjects(), onFailure: () => undefined }, newPath()];
  await add(backup, directory);
  await add(backup);
  return { backup, directory };
}

test('a service that returns to a host, or starts on an old copy, is refused until the directory is moved aside', async () => {
  const { backup, directory } = await moved();
  const copy = newPath();
  cpSync(directory, copy, { recursive: true });
  for (const each of [directory, copy]) await expect(add(backup, each)).rejects.toMatchObject(OUTDATED);
  const aside = newPath();
  renameSync(directory, aside);
  expect([await add(backup, directory), await add(undefined, aside)]).toEqual([3, 2]);
});

test.for(['has unshipped writes', 'was pruned', 'lost its snapshot', 'is open without the backup'])(
  'an outdated directory that %s is refused, and keeps its data',
  async (kind) => {
    const { backup, directory } = await moved();
    const from = backup.to;
    if (kind.includes('unshipped')) await add(undefined, directory);
    if (kind.includes('pruned')) await pruneBackups({ from, line: (await listBackups({ from }))[0]!.line });
    if (kind.includes('snapshot'))
      from.objects.delete([...from.objects.keys()].find((name) => name.endsWith('.part'))!);
    const owner = kind.includes('open') ? await open(directory, { ...SMALL, timeoutMs: 9 }) : undefined;
    const adding = add(backup, directory);
    await expect(adding).rejects.toMatchObject(OUTDATED);
    await expect(adding).rejects.toThrow(owner ? 'Stop the processes' : 'move the directory aside');
    await owner?.close();
    expect(await add(undefined, directory)).toBe(kind.includes('unshipped') ? 3 : 2);
  },
);

test.for(['never', 'elsewhere'])(
  'another store, backed up %s, is refused while a process has it open without the backup',
  async (kind) => {
    const [backup, directory] = [newPath(), newPath()];
    await add(backup);
    await add(kind === 'never' ? undefined : newPath(), directory);
    await using owner = await open(directory, { ...SMALL, timeoutMs: 9 });
    await expect(add(backup, directory)).rejects.toMatchObject({ code: 'BACKUP_UNRELATED' });
    expect([await owner.get('count'), await add(backup)]).toEqual([1, 2]);
  },
);

test('a refused directory supersedes the backup once it is copied through a file', async () => {
  const { backup, directory } = await moved();
  const [file, dataDir] = [newPath(), newPath()];
  for (let count = 0; count < 3; count += 1) await add(undefined, directory);
  {
    await using engine = await SingleNodeEngine.open({ ...SMALL, dataDir: directory });
    await engine.backup(file);
  }
  await restoreFile({ file, dataDir });
  expect([await add(backup, dataDir), await add(backup)]).toEqual([5, 6]);
});

test('a restore of an earlier time stays in effect, and the directory that it supersedes is refused', async () => {
  const [backup, old, dataDir] = [{ to: new MemoryObjects() }, newPath(), newPath()];
  await add(backup, old);
  const at = (await listBackups({ from: backup.to }))[0]!.ranges[0]!.to;
  for (let count = 0; count < 3; count += 1) await add(backup, old);
  await restoreBackup({ from: backup.to, at, dataDir });
  expect([await add(backup, dataDir), await add(backup, dataDir)]).toEqual([2, 3]);
  await expect(add(backup, old)).rejects.toMatchObject(OUTDATED);
  expect(await add(backup)).toBe(4);
});

test('a restore of a chosen timeline stays in effect although that timeline continues', async () => {
  const [backup, old, dataDir] = [
    { to: new MemoryObjects(), onFailure: () => undefined },
    newPath(),
    newPath(),
  ];
  await add(backup, old);
  await restoreBackup({ from: backup.to, line: (await listBackups({ from: backup.to }))[0]!.line, dataDir });
  await add(backup, old);
  // The two now conflict, and each keeps starting.
  expect([await add(backup, dataDir), await add(backup, old), await add(backup, dataDir)]).toEqual([2, 3, 3]);
  await expect(add(backup)).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS' });
});

test('an existing store opens while the bucket is unreachable', async () => {
  const { backup, directory } = await moved();
  const list = vi.spyOn(backup.to, 'list').mockRejectedValue(new CodedError('TIERING_UNAVAILABLE', 'down'));
  await using db = await open(directory, { ...SMALL, backup });
  expect(await db.get('count')).toBe(1);
  list.mockRestore();
});

test('a start finishes a replacement of an earlier release that was killed', async () => {
  const { backup, directory } = await moved();
  await restoreBackup({ from: backup.to, dataDir: `${directory}-built` });
  mkdirSync(join(directory, '.replacement'));
  renameSync(`${directory}-built`, join(directory, '.replacement', 'built'));
  writeFileSync(join(directory, 'UNFINISHED'), '');
  expect(await add(backup, directory)).toBe(3);
});

const indexes = { tag: (note: { id: string; tag: string }): string => note.tag };
const ROLLOUTS: [what: string, isConflict: boolean, start: (guest: Database) => Promise<unknown>][] = [
  [
    'closes an idle worker',
    false,
    (db) =>
      db
        .queue('mails')
        .work(() => undefined)
        .close(),
  ],
  ['declares a collection', false, async (db) => (await db.collection('notes', { indexes })).ready()],
  ['deletes an absent key', false, (db) => db.delete('absent')],
  ['deletes a key', true, (db) => db.delete('count')],
  [
    'adds a document',
    true,
    async (db) => (await db.collection('notes', { indexes })).put({ id: 'a', tag: 'a' }),
  ],
];

test.for(ROLLOUTS)('a failed rollout whose guest %s causes a conflict: %s', async ([, isConflict, start]) => {
  const [backup, old, failed] = [
    { to: new MemoryObjects(), onFailure: () => undefined },
    newPath(),
    newPath(),
  ];
  // Only stores that do not see each other's claims overlap.
  const list = backup.to.list.bind(backup.to);
  backup.to.list = async (...request) =>
    (await list(...request)).filter(([name]) => !name.startsWith('shipping-'));
  await add(backup, old);
  {
    await using running = await open(old, { ...SMALL, backup });
    for (const mail of ['a', 'b']) await running.queue('mails').add(mail, { delay: 86_400_000 });
    // Closing a handle ships the writes so far.
    await (await open(old, { ...SMALL, backup })).close();
    {
      await using owner = await open(failed, { ...SMALL, backup });
      expect(await owner.get('count')).toBe(1);
      await using guest = await open(failed, { ...SMALL, backup, timeoutMs: 9 });
      await start(guest);
    }
    await running.put('count', 5);
  }
  expect(await add(backup).catch((error: CodedError) => error.code)).toBe(
    isConflict ? 'BACKUP_AMBIGUOUS' : 6,
  );
});

test.for([
  [1, false],
  [10, false],
  [2, true],
] as const)(
  'an outdated directory does not win by shipping to %d other locations; its timeline is pruned: %s',
  async ([count, isPruned]) => {
    const { backup, directory } = await moved();
    const from = backup.to;
    if (isPruned) await pruneBackups({ from, line: (await listBackups({ from }))[0]!.line });
    for (let done = 0; done < count; done += 1) await add({ to: new MemoryObjects() }, directory);
    await expect(add(backup, directory)).rejects.toMatchObject(OUTDATED);
    expect(await add(backup)).toBe(3);
  },
);

test('a directory that alternates between two locations stays current in both', async () => {
  const [one, other, directory] = [{ to: new MemoryObjects() }, { to: new MemoryObjects() }, newPath()];
  for (const backup of [one, other, one, other, other, one]) await add(backup, directory);
  expect([await add(one), await add(other)]).toEqual([7, 6]);
});

test('a store warns if its backup has vanished since the last start, as on a volume that is not mounted', async () => {
  const [backup, directory] = [{ to: newPath() }, newPath()];
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => emitWarning.mockRestore());
  const warnings = (): unknown[] =>
    emitWarning.mock.calls.filter(([message]) => String(message).includes('backed up before'));
  await add(undefined, directory);
  await add(backup, directory);
  await add(backup, directory);
  expect(warnings()).toEqual([]);

  const warning = [expect.any(String), expect.objectContaining({ code: 'BACKUP_NOT_FOUND' })];
  let hidden = newPath();
  mkdirSync(hidden);
  // The second time, the mount point still has the backup that was written there the first time.
  for (const change of ['unmounted', 'mounted', 'unmounted again', 'mounted again']) {
    const shown = hidden;
    hidden = newPath();
    renameSync(backup.to, hidden);
    renameSync(shown, backup.to);
    emitWarning.mockClear();
    await add(backup, directory);
    expect({ change, warnings: warnings() }).toEqual({ change, warnings: [warning] });
  }
  expect(await add(backup)).toBe(8);
});
