/** Proves what holds when stores without a volume follow each other: forks, dependencies, conflicts and pruning. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';

import {
  listBackups,
  pruneBackups,
  restoreFile,
  verifyBackup,
  type ContinuousBackupOptions,
  type RestoreOptions,
} from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { CodedError, type SingleNodeEngine } from '@htkv/engine';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test, vi } from 'vitest';

import { DAY_MS, stateOf, Trial } from './trial.ts';

const AMBIGUOUS = { code: 'BACKUP_AMBIGUOUS' };
const IN_USE = { code: 'BACKUP_IN_USE' };
const KEY = new Uint8Array(32).fill(1);

function restore(trial: Trial, point: Partial<RestoreOptions> = {}): Promise<SingleNodeEngine> {
  return trial.restore(point, { clock: () => trial.now });
}

/** Runs a backup for two new entries, which are a second apart and in one object. Returns its timeline. */
async function run(
  trial: Trial,
  engine: SingleNodeEngine,
  options: Partial<ContinuousBackupOptions> = {},
): Promise<string> {
  trial.now += 1000;
  await using backup = await trial.start(engine, options);
  await backup.flush();
  for (const key of ['a', 'b']) await engine.put(key + (trial.now += 1000), '');
  return backup.stats().line!;
}

test('restored stores that never finish a snapshot lose nothing, and nothing prunes what they need', async () => {
  await using trial = new Trial();
  const from = trial.objects;
  const first = await run(trial, trial.open());
  trial.refuse(/\.part$/);
  const second = await run(trial, await restore(trial, { at: trial.now - 1 }));
  const engine = await restore(trial);
  await engine.put('before the backup', '');
  const third = await run(trial, engine, { prune: true, keepMs: 0 });
  const at = trial.now;
  expect([engine.size, await stateOf(await restore(trial))]).toEqual([6, await stateOf(engine)]);
  expect(await listBackups({ from })).toMatchObject([
    {},
    { dependsOn: first },
    { dependsOn: second, missing: [], ranges: [{}] },
  ]);
  expect(await pruneBackups({ from, keepMs: 0 })).toMatchObject({ lines: [] });
  await expect(pruneBackups({ from, line: first })).rejects.toMatchObject(IN_USE);

  trial.refuse();
  expect(await run(trial, engine)).toBe(third);
  expect((await listBackups({ from }))[2]).not.toHaveProperty('dependsOn');
  expect(await pruneBackups({ from, keepMs: 0 })).toMatchObject({ lines: [first, second] });
  expect(await stateOf(await restore(trial))).toBe(await stateOf(engine));
  await expect(verifyBackup({ from, at })).rejects.toMatchObject({ code: 'BACKUP_OUT_OF_RANGE' });
  await expect(pruneBackups({ from, line: third })).rejects.toMatchObject(IN_USE);
});

test('a parent that keeps running does not prune the state that its child depends on', async () => {
  await using trial = new Trial();
  const parent = trial.open();
  await run(trial, parent);
  trial.refuse(/\.part$/);
  const line = await run(trial, await restore(trial));
  trial.refuse();
  for (let start = 0; start < 4; start += 1) await run(trial, parent, { keepMs: 0 });
  expect(await verifyBackup({ from: trial.objects, line })).toMatchObject({ entries: 4 });
});

test.for(['is deleted', 'has another key'])(
  'a flush waits for the snapshot if the parent %s',
  async (fate) => {
    await using trial = new Trial();
    const parent = await run(trial, trial.open());
    trial.refuse(/\.part$/);
    const [engine, masterKey] = [await restore(trial), fate === 'is deleted' ? undefined : KEY];
    await using backup = await trial.start(engine, { masterKey });
    if (fate === 'is deleted') {
      await backup.flush();
      for (const name of trial.names('')) if (name.startsWith(parent)) trial.objects.objects.delete(name);
      await expect(restore(trial)).rejects.toMatchObject({
        code: 'BACKUP_DAMAGED',
        details: { object: `${parent}/*` },
      });
    }
    trial.now += 60_000;
    await engine.put('key', '');
    await expect(backup.flush()).rejects.toThrow('refused');
    trial.refuse();
    await backup.flush();
    expect(await verifyBackup({ from: trial.objects, masterKey })).toMatchObject({ entries: 3 });
  },
);

test('a fork that was moved to another commit is refused', async () => {
  await using trial = new Trial();
  await run(trial, trial.open());
  const at = trial.now - 1;
  trial.refuse(/\.part$/);
  await run(trial, await restore(trial));
  const [[fork = ''], { objects }] = [trial.names('.fork'), trial.objects];
  objects.set(fork.replace('_all_', `_${at}_`), objects.get(fork)!);
  objects.delete(fork);
  await expect(restore(trial)).rejects.toThrow('does not match its name');
});

test.for(['latest', 'line', 'at'] as const)(
  'what a parent ships after a restore by %s is a conflict',
  async (kind) => {
    await using trial = new Trial();
    const parent = trial.open();
    const line = await run(trial, parent);
    const child = await restore(trial, { latest: {}, line: { line }, at: { at: trial.now } }[kind]);
    await run(trial, parent);
    await run(trial, child);
    expect(trial.failures).toMatchObject([AMBIGUOUS]);
    await expect(restore(trial)).rejects.toMatchObject(AMBIGUOUS);
    await expect(pruneBackups({ from: trial.objects })).rejects.toMatchObject(AMBIGUOUS);
    await pruneBackups({ from: trial.objects, line });
    expect(await stateOf(await restore(trial))).toBe(await stateOf(child));
  },
);

test('a conflict with a parent whose clock is behind is reported by the time that the child closes', async () => {
  await using trial = new Trial();
  trial.hideClaims();
  const parent = trial.open({ clock: () => Date.UTC(2020, 0) });
  await using old = await trial.start(parent);
  await old.flush();
  const child = await restore(trial);
  const backup = await trial.start(child);
  await child.put('own', '');
  await backup.flush();
  await parent.put('late', '');
  await old.flush();
  await backup.close();
  expect([trial.failures, backup.stats().failure]).toMatchObject([[AMBIGUOUS], AMBIGUOUS]);
  await expect(restore(trial)).rejects.toMatchObject(AMBIGUOUS);
});

test('two stores that were restored from one state conflict', async () => {
  await using trial = new Trial();
  await run(trial, trial.open());
  for (const engine of [await restore(trial), await restore(trial)]) await run(trial, engine);
  await expect(restore(trial)).rejects.toMatchObject(AMBIGUOUS);
});

test('a restore includes what the parent ships during the download', async () => {
  await using trial = new Trial();
  const parent = trial.open();
  await run(trial, parent);
  const read = trial.objects.read.bind(trial.objects);
  vi.spyOn(trial.objects, 'read').mockImplementationOnce((...request) =>
    run(trial, parent).then(() => read(...request)),
  );
  await run(trial, await restore(trial));
  expect([(await restore(trial)).size, trial.failures]).toEqual([6, []]);
});

test('choosing one of two unrelated timelines ends their conflict for all descendants', async () => {
  await using trial = new Trial();
  const [line, to] = [await run(trial, trial.open()), new MemoryObjects()];
  await run(trial, trial.open(), { to });
  for (const [name, bytes] of to.objects) trial.objects.objects.set(name, bytes);
  for (const point of [{ line }, {}]) await run(trial, await restore(trial, point));
  expect([(await restore(trial)).size, trial.failures]).toEqual([6, []]);
});

test.for([false, true])(
  'with prune %s, daily deploys keep their window, and a restore reads no old timeline',
  async (prune) => {
    await using trial = new Trial();
    const from = trial.objects;
    let line = await run(trial, trial.open());
    for (let day = 0; day < 4; day += 1) {
      trial.now += DAY_MS;
      line = await run(trial, await restore(trial), { prune, keepMs: 1.5 * DAY_MS });
    }
    // One of the pauses may have been a clock step.
    expect(await listBackups({ from })).toHaveLength(prune ? 4 : 5);
    expect(await verifyBackup({ from, at: trial.now - 1.5 * DAY_MS })).toMatchObject({ entries: 6 });
    const read = from.read.bind(from);
    from.read = (name, ...rest) =>
      name.startsWith(line) ? read(name, ...rest) : Promise.reject(new CodedError('TIERING_DENIED', name));
    expect(await verifyBackup({ from })).toMatchObject({ entries: 10 });
  },
);

test('a time of a deleted timeline is refused, and not taken from its parent', async () => {
  await using trial = new Trial();
  await run(trial, trial.open());
  const [line, at] = [await run(trial, await restore(trial)), trial.now];
  await run(trial, await restore(trial));
  await pruneBackups({ from: trial.objects, line });
  await expect(restore(trial, { at })).rejects.toMatchObject({ code: 'BACKUP_OUT_OF_RANGE' });
  expect((await restore(trial)).size).toBe(6);
});

test.for(['newest', 'middle'])(
  'pruning keeps the parent of the %s timeline if its snapshot is damaged',
  async (which) => {
    await using trial = new Trial();
    const from = trial.objects;
    const line = await run(trial, trial.open());
    const engine = await restore(trial);
    await run(trial, engine);
    const at = trial.now;
    from.objects.get(trial.names('.part').at(-1)!)!.fill(0, 20, 30);
    const damaged = { code: 'BACKUP_DAMAGED' };
    if (which === 'newest') await expect(pruneBackups({ from, keepMs: 0 })).rejects.toMatchObject(damaged);
    else await run(trial, await restore(trial));
    await expect(pruneBackups({ from, line })).rejects.toMatchObject(damaged);
    if (which === 'newest') {
      await (await trial.start(engine, { prune: true, keepMs: 0 })).close();
      expect(trial.failures[0]).toMatchObject(damaged);
    } else expect(await verifyBackup({ from, at })).toMatchObject({ entries: 4 });
  },
);

test('a store keeps its first snapshot while all later ones are damaged', async () => {
  await using trial = new Trial();
  const [engine, from] = [trial.open(), trial.objects];
  await run(trial, engine);
  const put = from.put.bind(from);
  from.put = (name, bytes, signal) => put(name, name.endsWith('.part') ? bytes.slice(0, -1) : bytes, signal);
  for (let start = 0; start < 4; start += 1) await run(trial, engine, { keepMs: 0 });
  expect(await verifyBackup({ from })).toMatchObject({ entries: 10 });
  expect(trial.failures[0]).toMatchObject({ code: 'BACKUP_DAMAGED' });
});

test.for(['line', 'at'] as const)(
  'a restore by %s gives up only the timelines that it has listed',
  async (kind) => {
    await using trial = new Trial();
    const from = trial.objects;
    const point = { line: { line: await run(trial, trial.open()) }, at: { at: trial.now } }[kind];
    const listed = await run(trial, await restore(trial));
    expect((await verifyBackup({ from, ...point })).warnings[0]).toContain(`abandons the timeline ${listed}`);
    const chosen = await restore(trial, point);
    const later = await run(trial, await restore(trial));
    const line = await run(trial, chosen);
    await expect(restore(trial)).rejects.toMatchObject({ details: { lines: `${later} ${line}` } });
    expect((await listBackups({ from })).map(({ status }) => status)).toEqual([
      undefined,
      'superseded',
      'conflicting',
      'conflicting',
    ]);
    expect((await pruneBackups({ from, line: later })).warnings[1]).toContain(`is that of ${line}`);
  },
);

test('a time before a timeline that is dated in the future is refused', async () => {
  await using trial = new Trial();
  await run(trial, trial.open());
  const [from, last] = [trial.objects, trial.now];
  trial.now = Date.UTC(2100, 0);
  await run(trial, await restore(trial));
  await expect(verifyBackup({ from, at: last + 5000 })).rejects.toMatchObject({
    code: 'BACKUP_OUT_OF_RANGE',
    details: { restorableAt: last },
  });
  expect(await verifyBackup({ from, at: last })).toMatchObject({ entries: 2 });
  expect((await verifyBackup({ from })).warnings[0]).toContain('in the future');
});

test.for(['deploys', 'restarts'])('%s after a clock step prune nothing early', async (kind) => {
  await using trial = new Trial();
  const engine = trial.open();
  await run(trial, engine);
  const at = trial.now;
  for (const days of [2, 2, 30, 0.01, 0.01]) {
    trial.now += days * DAY_MS;
    await run(trial, kind === 'deploys' ? await restore(trial) : engine, { prune: true });
  }
  expect(await verifyBackup({ from: trial.objects, at })).toMatchObject({ entries: 2 });
});

test('pruning on request allows for a clock that has jumped since the last upload', async () => {
  await using trial = new Trial();
  const lines = [await run(trial, trial.open()), await run(trial, await restore(trial))];
  for (let deploy = 0; deploy < 2; deploy += 1) {
    trial.now += 4 * DAY_MS;
    await run(trial, await restore(trial));
  }
  // The system clock is more than a year ahead of the trial's.
  expect(await pruneBackups({ from: trial.objects })).toMatchObject({
    lines: [lines[0]],
    warnings: [expect.stringContaining(lines[1]!)],
  });
});

test('the true times of a deploy with a fast clock stay refused after its dates have passed', async () => {
  await using trial = new Trial();
  await run(trial, trial.open());
  const [from, at] = [trial.objects, trial.now];
  for (const days of [1, -1, 2]) {
    trial.now += days * DAY_MS;
    await run(trial, await restore(trial));
  }
  await expect(verifyBackup({ from, at: at + 7000 })).rejects.toMatchObject({
    details: { restorableAt: at },
  });
  for (const time of [at - 1, trial.now - 1]) await verifyBackup({ from, at: time });
  await pruneBackups({ from, keepMs: 0 });
  expect(trial.names('.misdated')).toEqual([]);
});

test.for(['copy', 'copy with a failed upload', 'file', 'outdated file', 'file with unshipped writes'])(
  'a store from a %s needs a snapshot only if the backup lacks its state',
  async (kind) => {
    await using trial = new Trial();
    const [source, dataDir, file] = [freshDirectory(), freshDirectory(), join(freshDirectory(), 'file')];
    const original = trial.open({ dataDir: source });
    await run(trial, original);
    if (kind.includes('with')) await original.put('unshipped', '');
    const late = trial.refuse(/\.changes$/);
    if (kind.includes('failed')) {
      const failing = await trial.start(original);
      await expect(failing.flush()).rejects.toThrow('refused');
      await expect(failing.close({ timeoutMs: 0 })).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE' });
    }
    await original.backup(file);
    trial.refuse(/\.part$/);
    if (kind.includes('outdated')) await run(trial, original);
    await original.close();
    if (kind.includes('file')) await restoreFile({ file, dataDir });
    else cpSync(source, dataDir, { recursive: true });
    const engine = trial.open({ dataDir });
    await engine.put('before the backup', '');
    await using backup = await trial.start(engine);
    if (kind.includes('unshipped')) {
      await expect(backup.flush()).rejects.toThrow('refused');
      trial.refuse();
    }
    await backup.flush();
    for (const [name, bytes] of late) trial.objects.objects.set(name, bytes);
    expect(await stateOf(await restore(trial))).toBe(await stateOf(engine));
  },
);

test('stores that write nothing cause no conflict, until one of them writes', async () => {
  await using trial = new Trial();
  const old = trial.open();
  await run(trial, old);
  await (await trial.start(await restore(trial))).close();
  const idle = await restore(trial);
  await (await trial.start(idle)).close();
  await run(trial, old);
  const next = await restore(trial);
  await (await trial.start(next)).close();
  expect((await listBackups({ from: trial.objects })).at(-1)?.status).toBe('current');
  await run(trial, next);
  expect(trial.failures).toEqual([]);
  await (await trial.start(old)).close();
  expect((await restore(trial)).size).toBe(6);
  expect((await listBackups({ from: trial.objects })).map(({ status }) => status)).toEqual([
    undefined,
    'superseded',
    'superseded',
    'current',
  ]);
  await run(trial, idle);
  await expect(restore(trial)).rejects.toMatchObject(AMBIGUOUS);
});

test.for(['went back on purpose', 'has the only copy of its parent'])(
  'a timeline without writes conflicts if it %s',
  async (kind) => {
    await using trial = new Trial();
    const old = trial.open();
    await run(trial, old);
    const outdated = await restore(trial);
    const line = await run(trial, old);
    const isRollback = kind === 'went back on purpose';
    await (await trial.start(await restore(trial, isRollback ? { at: trial.now - 1 } : {}))).close();
    if (!isRollback) await pruneBackups({ from: trial.objects, line });
    await run(trial, isRollback ? old : outdated);
    await expect(restore(trial)).rejects.toMatchObject(AMBIGUOUS);
  },
);

test('rollouts that write nothing do not pass on their fast clocks', async () => {
  await using trial = new Trial();
  const [old, from] = [trial.open(), trial.objects];
  await old.put('session', '', { ttl: DAY_MS });
  const first = await run(trial, old);
  for (let rollout = 0; rollout < 2; rollout += 1)
    await (await trial.start(await trial.restore({}, { clock: () => Date.UTC(2100, 0) }))).close();
  expect((await listBackups({ from }))[0]?.status).toBe('current');
  expect(await verifyBackup({ from, at: trial.now + 1 })).toMatchObject({ line: first, entries: 3 });
  for (const entries of [5, 7]) {
    const line = await run(trial, await restore(trial), { prune: true, keepMs: 0 });
    expect(await verifyBackup({ from })).toMatchObject({ line, entries, at: new Date(trial.now) });
  }
  expect(trial.failures).toEqual([]);
});

test('a timeline without writes and with a fast clock is restored if its parent is unreadable', async () => {
  await using trial = new Trial();
  await run(trial, trial.open());
  trial.now = Date.UTC(2100, 0);
  await (await trial.start(await restore(trial), { masterKey: KEY })).close();
  expect(await verifyBackup({ from: trial.objects, masterKey: KEY })).toMatchObject({ entries: 2 });
});

test.for(['parent', 'sibling'])('a store that writes nothing does not expire its %s', async (kind) => {
  await using trial = new Trial();
  await run(trial, trial.open());
  const [live, sibling] = [await restore(trial), await restore(trial)];
  const line = await run(trial, live);
  const idle = kind === 'sibling' ? sibling : await restore(trial);
  for (let start = 0; start < 3; start += 1) {
    trial.now += DAY_MS;
    await (await trial.start(idle, { prune: true, keepMs: 0 })).close();
  }
  await pruneBackups({ from: trial.objects, keepMs: 0 });
  expect(await run(trial, live)).toBe(line);
  expect([(await restore(trial)).size, trial.failures]).toEqual([6, []]);
});

test('an outdated store reports a conflict at its first write, and not before', async () => {
  await using trial = new Trial();
  const old = trial.open();
  await run(trial, old);
  const outdated = await restore(trial);
  await run(trial, old);
  await using backup = await trial.start(outdated);
  await backup.flush();
  expect(trial.failures).toEqual([]);
  await outdated.put('key', '');
  await backup.flush();
  expect(trial.failures).toMatchObject([AMBIGUOUS]);
});

test.for(['before the last upload', 'after the last upload', 'and refuses snapshots', 'and reused'])(
  'close repairs or reports a location that was emptied %s',
  async (kind) => {
    await using trial = new Trial();
    const engine = trial.open();
    const backup = await trial.start(engine);
    await backup.flush();
    await engine.put('a', '');
    await backup.flush();
    trial.objects.objects.clear();
    if (kind.includes('before')) await engine.put('b', '');
    if (kind.includes('reused')) await run(trial, trial.open());
    if (kind.includes('refuses'))
      trial.objects.put = () => Promise.reject(new CodedError('TIERING_DENIED', 'denied'));
    if (kind.startsWith('and')) {
      await expect(backup.close()).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE' });
      return;
    }
    await backup.close();
    expect(await stateOf(await restore(trial))).toBe(await stateOf(engine));
    expect(trial.failures).toMatchObject([{ code: 'BACKUP_DAMAGED' }]);
  },
);
