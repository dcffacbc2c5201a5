/**
 * Proves that a store works through what Windows and shared folders do to calls of `node:fs`: another program holds each file
 * for a moment, there are no hard links, and directories cannot be synced.
 */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { pretendPlatform } from '@htkv/development/platform';
import { afterEach, expect, test, vi } from 'vitest';

import { parseStoreFileName } from '../../src/format/file-names.ts';
import { move, remove } from '../../src/fs/lock/node-directories.ts';
import { nodeFileSystem } from '../../src/fs/lock/node-file-system.ts';
import { LockFile } from '../../src/fs/lock/node-lock-file.ts';
import { processIdentity } from '../../src/fs/lock/node-process-identity.ts';
import { writeNewFile } from '../../src/fs/node-new-file.ts';
import { retried, retriedAsync } from '../../src/fs/retry.ts';
import { systemError } from '../../src/fs/system-error.ts';

vi.mock('node:fs', { spy: true });
const real = await vi.importActual<typeof fs>('node:fs');

afterEach(() => void vi.resetAllMocks());

function failing(code: string): () => never {
  return () => {
    throw systemError(code, 'test', '/');
  };
}

/** Each of these calls fails twice before it works. */
function scan(code: string): void {
  for (const name of ['openSync', 'renameSync', 'unlinkSync', 'rmSync'] as const) {
    let calls = 0;
    vi.mocked(fs[name]).mockImplementation(((...values: unknown[]) =>
      (calls += 1) % 3 === 0 ? Reflect.apply(real[name], real, values) : failing(code)()) as never);
  }
}

/** Returns the pauses, which take no time. */
function skipPauses(): number[] {
  const pauses: number[] = [];
  vi.spyOn(Atomics, 'wait').mockImplementation(
    (...[, , , milliseconds]) => (pauses.push(milliseconds!), 'timed-out'),
  );
  return pauses;
}

test.for(['EBUSY', 'EPERM', 'EACCES'])(
  'on Windows, no call fails over a scanner that causes %s',
  async (code) => {
    const directory = freshDirectory();
    const path = (name: string): string => join(directory, name);
    pretendPlatform('win32');
    // An incomplete file, as of a holder that has died long ago, has to be taken over.
    fs.writeFileSync(path('LOCK'), '');
    fs.utimesSync(path('LOCK'), 0, 0);
    vi.mocked(fs.linkSync).mockImplementation(failing(code));
    scan(code);
    const locks = { directory: undefined, kernelLock: undefined, lockedFile: undefined };
    const holder = { ...processIdentity(), ...locks, since: '', token: 'a'.repeat(32) };
    const lock = new LockFile(directory, holder, true, () => true);
    lock.acquire();
    for (const name of ['a', 'b', 'c']) nodeFileSystem.create(path(name)).close();
    nodeFileSystem.open(path('a'), 'write').close();
    nodeFileSystem.remove(path('a'));
    move(path('b'), path('moved'));
    remove(path('c'));
    lock.noteExit();
    lock.release();
    const chunks = Readable.from([Buffer.from('bytes')]);
    await writeNewFile(path('new'), {
      chunks,
      magics: [],
      verify: async () => 0,
    });
    vi.resetAllMocks();
    expect(fs.readdirSync(directory).toSorted()).toEqual(['moved', 'new']);
  },
);

test('a file that stays busy fails the call after two seconds of pauses', () => {
  const pauses = skipPauses();
  expect(() => retried(failing('EBUSY'))).toThrow('EBUSY');
  expect(Math.round(pauses.reduce((sum, pause) => sum + pause) / 1000)).toBe(2);
  vi.restoreAllMocks();
});

test('outside of Windows, a missing permission is final', async () => {
  pretendPlatform('darwin');
  const call = vi.fn(failing('EPERM'));
  expect(() => retried(call)).toThrow('EPERM');
  await expect(retriedAsync(call)).rejects.toThrow('EPERM');
  expect(call).toHaveBeenCalledTimes(2);
});

test('an asynchronous call is repeated too', async () => {
  const call = vi.fn(async () => 'done').mockImplementationOnce(failing('EBUSY'));
  expect(await retriedAsync(call)).toBe('done');
});

test('a lock that cannot be removed is an error with a code, and the next writer gets in', () => {
  const directory = freshDirectory();
  const lock = nodeFileSystem.lock(directory);
  vi.mocked(fs.unlinkSync).mockImplementationOnce(failing('EIO'));
  expect(() => lock.release()).toThrow(expect.objectContaining({ code: 'STORAGE_IO' }));
  nodeFileSystem.lock(directory).release();
});

test.for(['EPERM', 'ENOTSUP', 'EISDIR', 'EINVAL', 'EACCES'])(
  'a directory is locked where links fail with %s',
  (code) => {
    const directory = freshDirectory();
    vi.mocked(fs.linkSync).mockImplementation(failing(code));
    const lock = nodeFileSystem.lock(directory);
    expect(fs.readFileSync(join(directory, 'LOCK'), 'utf8')).toContain(lock.claim?.token);
    lock.release();
  },
);

test.for(['EINVAL', 'ENOTSUP'])('a directory is made where its sync fails with %s', (code) => {
  vi.mocked(fs.fsyncSync).mockImplementation(failing(code));
  expect(() => nodeFileSystem.makeDirectory(join(freshDirectory(), 'new'))).not.toThrow();
});

test.runIf(process.platform === 'linux').for([
  { name: 'FUSE', type: 0x65735546, isAfresh: true },
  { name: 'ext4', type: 0xef53, isAfresh: false },
])('on $name, whether a file is looked up afresh is decided once: $isAfresh', ({ type, isAfresh }) => {
  const directory = freshDirectory();
  const path = join(directory, 'LOCK');
  const lock = nodeFileSystem.lock(directory);
  const open = (): void => nodeFileSystem.open(path, 'read').close();
  open();
  // Another file system is mounted there, and the store is opened again.
  vi.mocked(fs.statfsSync).mockReturnValue(Object.assign(real.statfsSync(directory), { type }) as never);
  nodeFileSystem.list(directory);
  vi.mocked(fs.statfsSync).mockClear();
  for (let count = 0; count < 3; count += 1) open();
  expect(fs.statfsSync).toHaveBeenCalledOnce();
  for (const read of [open, () => lock.release()]) {
    vi.mocked(fs.linkSync).mockClear();
    read();
    expect(vi.mocked(fs.linkSync).mock.lastCall).toEqual(isAfresh ? [directory, path] : undefined);
  }
  expect(() => nodeFileSystem.open(path, 'read')).toThrow('ENOENT');
});

test('the files of the systems are ignored, and similar names are not', () => {
  const own = [
    'desktop.ini',
    'Desktop.ini',
    'Thumbs.db',
    'Icon\r',
    'LOCK:Zone.Identifier',
    '$RECYCLE.BIN',
    'System Volume Information',
  ];
  expect(own.filter((name) => parseStoreFileName(name).kind !== 'ignored')).toEqual([]);
  expect(
    ['Icon', 'my-desktop.ini', 'Thumbs.db.txt'].filter((name) => parseStoreFileName(name).kind !== 'foreign'),
  ).toEqual([]);
});
