/** Proves that failed, late and unlisted uploads need no operator, and that a restore is both patient and abortable. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { listBackups, pruneBackups, verifyBackup } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { CodedError } from '@htkv/engine';
import { expect, test, vi } from 'vitest';

import { withRetries } from '../src/restore/retries.ts';
import { stateOf, Trial } from './trial.ts';

const UNAVAILABLE = new CodedError('TIERING_UNAVAILABLE', '503');

test('failed first snapshots leave one copy at most, and do no harm if they arrive late', async () => {
  await using trial = new Trial();
  const late = trial.refuse(/\.snapshot$/);
  await using backup = await trial.start(trial.open());
  for (let attempt = 0; attempt < 3; attempt += 1) await expect(backup.flush()).rejects.toThrow('refused');
  expect([late.size > 2, trial.names('.part').length]).toEqual([true, 1]);
  trial.refuse();
  await backup.flush();
  for (const [name, bytes] of late) trial.objects.objects.set(name, bytes);
  expect(await listBackups({ from: trial.objects })).toMatchObject([{ missing: [], snapshots: 1 }]);
});

test('an unfinished first snapshot is no backup: another store starts, and pruning removes it', async () => {
  await using trial = new Trial();
  trial.refuse(/\.snapshot$/);
  const killed = await trial.start(trial.open());
  await expect(killed.flush()).rejects.toThrow('refused');
  trial.refuse(/./);
  const remove = vi.spyOn(trial.objects, 'remove').mockRejectedValue(UNAVAILABLE);
  await expect(killed.close({ timeoutMs: 0 })).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE' });
  await expect(trial.restore()).rejects.toMatchObject({ code: 'BACKUP_NOT_FOUND' });
  remove.mockRestore();
  trial.refuse();
  await (await trial.start(trial.open())).close();
  expect(await pruneBackups({ from: trial.objects, keepMs: 0 })).toMatchObject({
    lines: [killed.stats().line],
  });
});

test.for(['before', 'after'])(
  'changes that arrive %s the snapshot that replaces them fork nothing',
  async (when) => {
    await using trial = new Trial();
    const engine = trial.open();
    await using backup = await trial.start(engine);
    await backup.flush();
    const late = trial.refuse(/\.(changes|part)$/);
    for (const value of ['late', 'lost']) {
      trial.now += 1000;
      await engine.put('key', value);
      if (value === 'lost') await engine.runCompactionNow({ whole: true });
      await expect(backup.flush()).rejects.toThrow('refused');
    }
    trial.refuse();
    if (when === 'after') await backup.flush();
    trial.objects.objects.set(...[...late].find(([name]) => name.endsWith('.changes'))!);
    await backup.flush();
    expect(backup.stats().gaps).toBe(1);
    expect(await listBackups({ from: trial.objects })).toHaveLength(1);
    expect(await stateOf(await trial.restore())).toBe(await stateOf(engine));
  },
);

test('a snapshot counts only once it is listed, and is not uploaded again meanwhile', async () => {
  await using trial = new Trial();
  const list = vi.spyOn(trial.objects, 'list').mockResolvedValue([]);
  await using backup = await trial.start(trial.open());
  for (let attempt = 0; attempt < 2; attempt += 1)
    await expect(backup.flush()).rejects.toThrow('does not list it');
  expect(backup.stats().lastSuccessAt).toBeUndefined();
  list.mockRestore();
  await backup.flush();
  expect(backup.stats()).toMatchObject({ snapshots: 1, failure: undefined });
});

test.for([Infinity, 1e9])(
  'with keepMs %d, a denied deletion is a failure only if something has to expire',
  async (keepMs) => {
    await using trial = new Trial();
    const remove = vi.spyOn(trial.objects, 'remove').mockRejectedValue(new CodedError('TIERING_DENIED', ''));
    const engine = trial.open();
    const backup = await trial.start(engine, { keepMs });
    for (let write = 0; write < 40; write += 1) {
      await engine.put('key', String((trial.now += 120_000)));
      await backup.flush();
    }
    await backup.close();
    expect([remove.mock.calls.length > 0, trial.failures.length > 0]).toEqual([true, keepMs !== Infinity]);
  },
);

test('a restore repeats listings and reads, and aborts while one hangs', async () => {
  await using trial = new Trial();
  const from = trial.objects;
  await (await trial.start(trial.open())).close();
  vi.spyOn(from, 'list').mockRejectedValueOnce(UNAVAILABLE);
  const read = vi.spyOn(from, 'read').mockRejectedValueOnce(UNAVAILABLE);
  expect(await verifyBackup({ from })).toMatchObject({ entries: 0 });
  const stop = new AbortController();
  read.mockImplementation(() => {
    from.hold();
    return new Promise(() => stop.abort());
  });
  await expect(verifyBackup({ from, signal: stop.signal })).rejects.toMatchObject({ name: 'AbortError' });
});

test('retries back off, and end after 30 seconds', async () => {
  const pauses: number[] = [];
  const clock = {
    monotonicTime: () => pauses.reduce((sum, pause) => sum + pause, 0),
    later: (delayMs: number, task: () => void) => (pauses.push(delayMs), task(), () => undefined),
  };
  await expect(
    withRetries(() => Promise.reject(UNAVAILABLE), new AbortController().signal, clock),
  ).rejects.toBe(UNAVAILABLE);
  expect(pauses).toEqual([100, 200, 400, 800, 1600, 3200, 5000, 5000, 5000, 5000, 5000]);
});

test('a file that is named after a timeline is ignored', async () => {
  await using trial = new Trial();
  const to = freshDirectory();
  await (await trial.start(trial.open(), { to })).close();
  writeFileSync(join(to, `${readdirSync(to)[0]}.tar.gz`), '');
  expect(await verifyBackup({ from: to })).toMatchObject({ entries: 0 });
});
