/** Proves that a start which removes writes from a directory says so, and that the backup keeps them where the warning says. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { listBackups, pruneBackups, restoreBackup, restoreFile } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { CodedError, open, type OpenOptions } from '@htkv/open';
import { MemoryObjects } from '@htkv/tiering/testing';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { splitWords } from '../../src/shell/split-words.ts';
import { runCommand } from '../captured-io.ts';

type Backup = OpenOptions['backup'];

const DAY_MS = 86_400_000;
const keepMs = 4 * DAY_MS;
const OUTDATED = { code: 'BACKUP_OUTDATED' };
const newPath = (): string => join(freshDirectory(), "Ada's data");
const pass = (milliseconds: number): void => void vi.setSystemTime((now += milliseconds));
let now = Date.UTC(2026, 5);
let warnings: string[] = [];
let onWarning: () => void;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'], now });
  [warnings, onWarning] = [[], () => undefined];
  vi.spyOn(process, 'emitWarning').mockImplementation((message, options) => {
    if ((options as { code?: string } | undefined)?.code !== OUTDATED.code) return;
    warnings.push(String(message));
    onWarning();
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Opens the directory, adds keys a second apart, and resolves with all keys. */
async function run(directory: string, backup: Backup, keys = ''): Promise<string> {
  await using db = await open(directory, { memoryBudget: 2 ** 22, ballastBytes: 0, backup });
  for (const key of keys) {
    pass(1000);
    await db.put(key, 1);
  }
  return (await db.keys().toArray()).map(String).join('');
}

/** `live` has the keys a, b and c. The latest state is that of `copy`, which went back to a. */
async function rolledBack<To extends string | MemoryObjects>(to: To) {
  const [live, copy] = [newPath(), newPath()];
  await run(live, { to }, 'abc');
  await restoreBackup({ from: to, at: now - 1500, dataDir: copy });
  await run(copy, { to });
  return { to, live, copy, line: (await listBackups({ from: to }))[0]!.line };
}

/** Writes every day, because pruning takes a longer pause for a step of the clock. */
async function work(directory: string, backup: Backup, days: number): Promise<void> {
  for (let day = 0; day < days; day += 1) {
    pass(DAY_MS - 1000);
    await run(directory, backup, 'z');
  }
}

/** Runs the command in the only warning, and resolves with the restored directory. */
async function followWarning(): Promise<string> {
  expect(warnings).toEqual([expect.stringMatching(/^writes were removed from /)]);
  const words = splitWords(/`htkvctl (.*) NEW`/.exec(warnings.pop()!)![1]!);
  const directory = newPath();
  expect(await runCommand([...words, directory])).toMatchObject({ code: 0 });
  return directory;
}

test.for([
  'within an object',
  'between objects',
  'to an earlier timeline',
  'to a file',
  'two deployments ago',
])('after a rollback %s, the command in the warning recovers the removed writes', async (kind) => {
  const [to, live, copy, file] = [newPath(), newPath(), newPath(), newPath()];
  const first = kind.includes('timeline') ? newPath() : live;
  const isOneObject = kind.includes('within');
  await run(first, to, isOneObject ? 'abc' : 'a');
  const at = now - (isOneObject ? 1500 : 0);
  await runCommand(['backup', '-d', first, file]);
  pass(1000);
  if (!isOneObject) await run(live, to, 'bc');
  if (kind.includes('file')) await restoreFile({ file, dataDir: copy });
  else await restoreBackup({ from: to, at, dataDir: copy });
  await run(copy, to, 'x');
  if (kind.includes('deployments'))
    for (const directory of [newPath(), newPath()]) await run(directory, to, 'x');
  expect(await run(live, to, 'y')).toBe('axy');
  expect(await run(await followWarning(), undefined)).toBe('abc');
  expect([await run(newPath(), to), await run(copy, to)]).toEqual(['axy', 'axy']);
  expect(warnings).toEqual([expect.stringContaining('has caught up')]);
});

test('a start on the recovered directory returns to its timeline', async () => {
  const { to, live } = await rolledBack(newPath());
  await run(live, to);
  expect(await run(await followWarning(), to, 'd')).toBe('abcd');
  expect(await run(newPath(), to)).toBe('abcd');
});

test('a directory loses nothing if the rollback keeps its state, or it has only started since', async () => {
  const [to, old, idle, copy] = [newPath(), newPath(), newPath(), newPath()];
  await run(old, to, 'a');
  await run(idle, to);
  await run(old, to, 'b');
  await run(newPath(), to, 'cd');
  await restoreBackup({ from: to, at: now - 500, dataDir: copy });
  await run(copy, to);
  expect([await run(old, to), await run(idle, to)]).toEqual(['abc', 'abc']);
  expect(warnings).toEqual([old, idle].map((each) => `${each} was behind its backup, and has caught up`));
});

test.for(['the store', 'htkvctl'])(
  'pruning by %s keeps the timeline for keepMs from the start',
  async (by) => {
    const { to, live, copy, line } = await rolledBack(newPath());
    await work(copy, to, 7);
    expect((await pruneBackups({ from: to, keepMs, dryRun: true })).lines).toEqual([line]);
    const workAndPrune = async (days: number): Promise<void> => {
      await work(live, { to, keepMs, prune: by === 'the store' }, days);
      if (by === 'htkvctl') await runCommand(['backups', 'prune', '--from', to, '--keep', '4d', '--yes']);
    };
    await workAndPrune(4);
    expect(await run(await followWarning(), undefined)).toBe('abc');
    expect((await pruneBackups({ from: to, line, dryRun: true })).warnings[0]).toContain('were removed');
    await workAndPrune(3);
    expect((await listBackups({ from: to })).map((each) => each.line)).not.toContain(line);
  },
);

test('the parent of a held timeline stays if that needs it, and so do the times after it', async () => {
  const [to, live, copy] = [new MemoryObjects(), newPath(), newPath()];
  await run(newPath(), { to }, 'a');
  const at = now;
  pass(1000);
  await run(live, { to }, 'bc');
  const { line } = (await listBackups({ from: to }))[1]!;
  for (const name of to.objects.keys())
    if (name.startsWith(line) && /\.(?:part|snapshot)$/.test(name)) to.objects.delete(name);
  await restoreBackup({ from: to, at, dataDir: copy });
  for (const directory of [copy, newPath(), newPath()]) await run(directory, { to }, 'x');
  await work(newPath(), { to }, 7);
  await run(live, { to }, 'y');
  expect(await pruneBackups({ from: to, keepMs })).toMatchObject({ lines: [] });
  const dataDir = newPath();
  await restoreBackup({ from: to, line, dataDir });
  expect(await run(dataDir, undefined)).toBe('abc');
});

test('pruning that has listed the backup before the start deletes nothing', async () => {
  const { to, live, copy, line } = await rolledBack(new MemoryObjects());
  await work(copy, { to }, 7);
  const read = to.read.bind(to);
  vi.spyOn(to, 'read').mockImplementationOnce((...request) => run(live, { to }).then(() => read(...request)));
  await expect(pruneBackups({ from: to, keepMs })).rejects.toMatchObject({ code: 'BACKUP_IN_USE' });
  expect((await listBackups({ from: to }))[0]).toMatchObject({ line, missing: [] });
});

test.for(['is refused', 'comes after pruning', 'would keep damaged changes'])(
  'if the hold %s, the start fails and the directory keeps its writes',
  async (fate) => {
    const [to, live, copy] = [new MemoryObjects(), newPath(), newPath()];
    await run(live, { to }, 'a');
    await run(live, { to }, 'bc');
    const changes = [...to.objects.keys()].findLast((name) => name.endsWith('.changes'))!;
    const { line } = (await listBackups({ from: to }))[0]!;
    await restoreBackup({ from: to, at: now - 2000, dataDir: copy });
    await run(copy, { to });
    const put = to.put.bind(to);
    vi.spyOn(to, 'put').mockImplementation(async (name, ...rest) => {
      if (name.endsWith('.fork') && fate.includes('refused'))
        throw new CodedError('TIERING_DENIED', 'denied');
      if (name.endsWith('.fork') && fate.includes('pruning')) await pruneBackups({ from: to, line });
      return put(name, ...rest);
    });
    if (fate.includes('damaged')) to.objects.get(changes)!.fill(0, 20, 30);
    await expect(run(live, { to })).rejects.toMatchObject(OUTDATED);
    expect([await run(live, undefined), warnings]).toEqual(['abc', []]);
  },
);

test('the hold and the warning precede the replacement, which a start after a kill would finish silently', async () => {
  const { to, live } = await rolledBack(new MemoryObjects());
  const forks = (): number => [...to.objects.keys()].filter((name) => name.endsWith('.fork')).length;
  const before = forks();
  let seen: unknown;
  onWarning = () => {
    seen = [forks() - before, ...['UNFINISHED', '.replacement'].map((name) => existsSync(join(live, name)))];
  };
  await run(live, { to });
  expect(seen).toEqual([1, false, true]);
});
