/**
 * Proves that one container at a time has the lock of a directory that several have, whatever they are called and
 * whichever version runs in them, and that a container that was killed holds nothing. The containers are real ones.
 */

import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { utf8 } from '@htkv/base';
import { removeLock, inspectLock } from '@htkv/storage/internal';

import { lockDirectory } from '../../../src/fs/lock/directory-lock.ts';
import { loadSqlite } from '../../../src/fs/lock/node-file-lock.ts';
import { nodeFileSystem } from '../../../src/fs/lock/node-file-system.ts';
import { openTrialStore } from '../../trial-store.ts';
import { forkInContainer, killContainer, whyNoContainers } from './container.ts';

const program = new URL('./hold-lock.ts', import.meta.url);
const reason = whyNoContainers();
/**
 * Without file locks, a live container cannot be distinguished from one that has ended, and is refused either
 * way.
 */
const hasFileLocks = loadSqlite() !== undefined;

interface Answer {
  readonly isHeld?: boolean;
  readonly code?: string;
  readonly message?: string;
}

let parent: string;
let directory: string;
let running: ChildProcess[];

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'htkv-containers-'));
  directory = join(parent, 'store');
  mkdirSync(directory);
  running = [];
});

afterEach(async () => {
  await Promise.all(running.map(killContainer));
  rmSync(parent, { recursive: true });
});

async function answerOf(child: ChildProcess): Promise<Answer> {
  running.push(child);
  return ((await once(child, 'message')) as [Answer])[0];
}

const open = (host: string, ...words: string[]): Promise<Answer> =>
  answerOf(forkInContainer(host, program, [directory, ...words]));

describe.skipIf(reason !== undefined)(`containers ${reason ?? ''}`, () => {
  test('of two live containers with one host name, one writes, and the store is whole afterwards', async () => {
    const writer = new URL('./write-store.ts', import.meta.url);
    const start = (name: string): ChildProcess => forkInContainer('app', writer, [directory, name]);
    const first = start('first');
    expect(await answerOf(first)).toEqual({ isHeld: true });
    expect(await answerOf(start('second'))).toEqual({ isHeld: false, code: 'STORAGE_LOCKED' });
    first.send('stop');
    const [{ count }] = (await once(first, 'message')) as [{ count: number }];
    expect(count).toBeGreaterThan(0);
    const store = openTrialStore({ fileSystem: nodeFileSystem, directory });
    for (let each = Math.max(0, count - 100); each < count; each += 1) {
      expect(store.read(utf8(`first:${each % 100}`))?.version).toBe(each + 1);
    }
    store.close();
  });

  test('a second container is refused with the identity of the first, with its host name or another one', async () => {
    expect(await open('app')).toEqual({ isHeld: true });
    const refused = await open('app');
    expect(refused).toMatchObject({ isHeld: false, code: 'STORAGE_LOCKED' });
    expect(refused.message).toMatch(/is in use by process \d+ on host app since/);
    expect(() => lockDirectory(directory)).toThrow(/is in use by process \d+ on host app since/);
    expect(inspectLock(nodeFileSystem, directory)).toMatchObject({
      verdict: hasFileLocks ? 'held' : 'unknown',
      host: 'app',
    });
  });

  test.runIf(hasFileLocks)('a container that was killed has left the store to the next one', async () => {
    expect(await open('app-7f9c')).toEqual({ isHeld: true });
    await killContainer(running[0]!);
    expect(inspectLock(nodeFileSystem, directory)).toMatchObject({ verdict: 'gone', host: 'app-7f9c' });
    lockDirectory(directory).release();
  });

  test.runIf(hasFileLocks)(
    'a copy that is put back into the volume of a killed container is not locked',
    async () => {
      expect(await open('app')).toEqual({ isHeld: true });
      await killContainer(running[0]!);
      cpSync(directory, join(parent, 'copy'), { recursive: true });
      for (const name of readdirSync(directory))
        renameSync(join(parent, 'copy', name), join(directory, name));
      expect(inspectLock(nodeFileSystem, directory)).toMatchObject({ verdict: 'gone' });
      lockDirectory(directory).release();
    },
  );

  test.runIf(hasFileLocks)('a live container keeps the lock when its locked file is removed', async () => {
    expect(await open('app')).toEqual({ isHeld: true });
    rmSync(join(directory, '.htkv-lock'));
    expect(await open('app')).toMatchObject({ isHeld: false, code: 'STORAGE_LOCKED' });
  });

  test('of containers that start at once, one gets the lock', async () => {
    const answers = await Promise.all(['app', 'app', 'app-2'].map((host) => open(host)));
    expect(answers.filter(({ isHeld }) => isHeld)).toHaveLength(1);
  });

  test('an earlier version in another container is respected until its file is removed', async () => {
    expect(await open('app', 'earlier')).toEqual({ isHeld: true });
    expect(() => lockDirectory(directory)).toThrow('cannot be checked from here');
    await killContainer(running[0]!);
    expect(() => lockDirectory(directory)).toThrow('LOCK may be removed');
    const seen = inspectLock(nodeFileSystem, directory)!;
    expect(seen.verdict).toBe('unknown');
    expect(removeLock(nodeFileSystem, directory, seen)).toBe(true);
    lockDirectory(directory).release();
  });
});

test('a holder that copied its own directory keeps the lock, and the copy is free', async () => {
  const holder = fork(program, [directory], { execArgv: [] });
  expect(await answerOf(holder)).toEqual({ isHeld: true });
  holder.send('copy');
  await once(holder, 'message');
  expect(() => lockDirectory(directory)).toThrow(`is in use by process ${holder.pid}`);
  lockDirectory(`${directory}-copy`).release();
});
