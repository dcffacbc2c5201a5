/** Proves that a start removes no writes from a directory, and that the command in its error takes the location back. */
import { join } from 'node:path';

import { listBackups, pruneBackups, restoreBackup, restoreFile } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { open, type OpenOptions } from '@htkv/open';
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

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'], now });
  vi.spyOn(process, 'emitWarning').mockReturnValue();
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

/** Expects the start to be refused, and runs the command in its error. */
async function takeBack(directory: string, to: string): Promise<void> {
  const error = (await run(directory, to).catch((thrown: unknown) => thrown)) as Error;
  expect(error).toMatchObject(OUTDATED);
  const words = splitWords(/`htkvctl (.*)`/.exec(error.message)![1]!);
  expect(await runCommand(words)).toMatchObject({ code: 2 });
  expect(await runCommand([...words, '--yes'])).toMatchObject({ code: 0 });
}

test.for([
  'within an object',
  'between objects',
  'to an earlier timeline',
  'to a file',
  'two deployments ago',
])('after a rollback %s, the directory keeps its writes, and can take the location back', async (kind) => {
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
  await takeBack(live, to);
  expect([await run(newPath(), to), await run(live, to, 'y')]).toEqual(['abc', 'abcy']);
  await expect(run(copy, to)).rejects.toMatchObject(OUTDATED);
  expect([await run(copy, undefined), await run(newPath(), to)]).toEqual(['ax', 'abcy']);
});

test('a directory takes the location back from a staging copy that has continued its state', async () => {
  const [to, production, staging] = [newPath(), newPath(), newPath()];
  await run(production, to, 'a');
  await run(staging, to, 'x');
  await takeBack(production, to);
  expect([await run(production, to, 'b'), await run(newPath(), to)]).toEqual(['ab', 'ab']);
  await expect(run(staging, to)).rejects.toMatchObject(OUTDATED);
});

test('pruning respects a hold that 0.9.0 has written', async () => {
  const { to, line } = await rolledBack(new MemoryObjects());
  const copy = newPath();
  await run(newPath(), { to }, 'x');
  await work(copy, { to }, 7);
  const fork = [...to.objects.keys()].find((name) => name.endsWith('.fork'))!;
  const [, state] = fork.split('_');
  to.objects.set(`${now}-${line.split('-')[1]}-000000000000/${line}_${state}.fork`, Uint8Array.of(0));
  expect((await pruneBackups({ from: to, keepMs })).lines).toEqual([]);
  expect((await pruneBackups({ from: to, line, dryRun: true })).warnings[0]).toContain('were removed');
  await work(copy, { to }, 7);
  expect((await pruneBackups({ from: to, keepMs })).lines).toContain(line);
});

test('a store cannot take over the backup of an unrelated one', async () => {
  const [to, other] = [newPath(), newPath()];
  await run(newPath(), to, 'a');
  await run(other, undefined, 'b');
  const { stderr } = await runCommand(['backups', 'take-over', '--from', to, '--yes', other]);
  expect([stderr, await run(newPath(), to)]).toEqual([expect.stringContaining('another store'), 'a']);
});
