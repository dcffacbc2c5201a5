/**
 * Proves the verdict on every kind of holder that a lock file can name: dead, alive, restarted, rebooted, in another
 * container, on another machine, of an earlier version, or of the directory that this one is a copy of. The verdict is a
 * pure function, so each case is a row.
 */

import { describe, expect, test } from 'vitest';
import { decodeLockHolder, encodeLockHolder, type LockHolder } from '../../../src/fs/lock/lock-holder.ts';
import { lockVerdictOf, type LockObserver, type LockVerdict } from '../../../src/fs/lock/lock-verdict.ts';
import { judgeAsEarlierVersions } from './earlier-verdict.ts';

const directoryName = 'htkv-directory-5-77';

const observer: LockObserver = {
  pid: 100,
  host: 'here',
  startTime: '5000',
  bootId: 'boot-1',
  pidNamespace: 'pid:[1]',
  networkNamespace: 'net:[1]',
  directory: directoryName,
  isLocal: true,
  kernelLock: directoryName,
  lockedFile: '88',
};

/** Holds both locks of the kernel, in the observer's own namespaces. */
const holder: LockHolder = {
  pid: 200,
  host: 'here',
  startTime: '4000',
  bootId: 'boot-1',
  pidNamespace: 'pid:[1]',
  networkNamespace: 'net:[1]',
  directory: directoryName,
  kernelLock: directoryName,
  lockedFile: '88',
  since: '2026-01-01T00:00:00.000Z',
  token: '0123456789abcdef0123456789abcdef',
};

const container = { pidNamespace: 'pid:[2]', networkNamespace: 'net:[2]' };
/** In a network namespace of its own, so that its socket proves nothing. */
const apart = { networkNamespace: 'net:[2]' };
const earlier = { lockedFile: undefined };
const elsewhere = { bootId: 'boot-2', host: 'there', directory: 'htkv-directory-9-77' };
const shared = { isLocal: false };

const withoutProc = {
  startTime: undefined,
  bootId: undefined,
  pidNamespace: undefined,
  networkNamespace: undefined,
  kernelLock: undefined,
};
const observerWithoutProc = { ...withoutProc, isLocal: false };
const kernelLockOnly = { ...withoutProc, ...earlier, kernelLock: directoryName };

interface Case {
  readonly what: string;
  readonly holder?: Partial<LockHolder>;
  readonly observer?: Partial<LockObserver>;
  /** The result of looking up the pid; it must not be looked up unless this is given. */
  readonly isAlive?: boolean;
  readonly verdict: LockVerdict;
}

const cases: readonly Case[] = [
  // The same container, or none.
  { what: 'a thread that has ended, as the free socket shows', verdict: 'gone' },
  { what: 'the same in a container that shares the network', holder: { pidNamespace: '2' }, verdict: 'gone' },
  {
    what: 'a process that runs and has copied the directory, which freed the file',
    holder: apart,
    isAlive: true,
    verdict: 'held',
  },
  { what: 'a process that has ended', holder: apart, isAlive: false, verdict: 'gone' },
  {
    what: 'a process that runs, without locks of the kernel on either side',
    holder: { kernelLock: undefined, lockedFile: undefined },
    isAlive: true,
    verdict: 'held',
  },

  // Another container of the machine, whatever its name.
  { what: 'another container that was killed', holder: container, verdict: 'gone' },
  {
    what: 'another container with another host name that was killed',
    holder: { ...container, host: 'web-7f9c' },
    verdict: 'gone',
  },
  {
    what: 'another container of an earlier version',
    holder: { ...container, ...earlier },
    verdict: 'unknown',
  },
  {
    what: 'another container whose locked file was removed',
    holder: { ...container, lockedFile: '87' },
    verdict: 'unknown',
  },
  {
    what: 'another container, for an observer without file locks',
    holder: container,
    observer: earlier,
    verdict: 'unknown',
  },

  // Copies, and directories that moved.
  { what: 'a copy of a store that is open', holder: { directory: 'htkv-directory-5-66' }, verdict: 'gone' },
  {
    what: 'a snapshot on another device, with the same inode',
    holder: { ...container, directory: 'htkv-directory-6-77' },
    verdict: 'gone',
  },
  {
    what: 'a snapshot of a store of an earlier version',
    holder: { ...container, ...earlier, directory: 'htkv-directory-6-77' },
    verdict: 'gone',
  },
  {
    what: 'a copy in a network file system',
    holder: { directory: 'htkv-directory-5-66' },
    observer: shared,
    verdict: 'gone',
  },
  {
    what: 'a network file system that a container has mounted once more',
    holder: { ...container, ...earlier, directory: 'htkv-directory-6-77' },
    observer: shared,
    verdict: 'unknown',
  },
  {
    what: 'a copy in a network file system, or a mount with other inodes, while the holder runs',
    holder: { ...apart, directory: 'htkv-directory-6-66' },
    observer: shared,
    isAlive: true,
    verdict: 'unknown',
  },
  {
    what: 'the same after the holder has ended',
    holder: { ...apart, directory: 'htkv-directory-6-66' },
    observer: shared,
    isAlive: false,
    verdict: 'gone',
  },
  {
    what: 'a visible process whose exit listeners still run',
    holder: { ...apart, isExiting: true },
    observer: shared,
    isAlive: true,
    verdict: 'held',
  },

  // Other boots and other machines.
  { what: 'a process before the reboot', holder: { bootId: 'boot-0' }, verdict: 'gone' },
  {
    what: 'a process of another machine that does not name the directory',
    holder: { bootId: 'boot-0', host: 'there', directory: undefined, kernelLock: undefined },
    verdict: 'unknown',
  },
  { what: 'a disk that another machine had', holder: elsewhere, verdict: 'gone' },
  {
    what: 'another machine in a network file system',
    holder: elsewhere,
    observer: shared,
    verdict: 'unknown',
  },
  {
    what: 'another machine with our host name',
    holder: { ...elsewhere, host: 'here' },
    observer: shared,
    verdict: 'unknown',
  },
  { what: 'a system that tells no boot', holder: withoutProc, verdict: 'unknown' },
  {
    what: 'a shared folder after a restart',
    holder: { bootId: 'boot-0' },
    observer: shared,
    verdict: 'unknown',
  },
  {
    what: 'the same, if the program had ended',
    holder: { bootId: 'boot-0', isExiting: true },
    observer: shared,
    verdict: 'gone',
  },
  {
    what: 'a copy from the disk of another system',
    holder: { ...withoutProc, isLocal: true },
    verdict: 'gone',
  },
  {
    what: 'the host, to a container that shares its folder',
    holder: { ...withoutProc, isLocal: true },
    observer: shared,
    verdict: 'unknown',
  },
  {
    what: 'a container, to the host whose folder it shares',
    holder: { ...shared, bootId: undefined },
    verdict: 'unknown',
  },

  // Systems without /proc, as macOS and Windows.
  {
    what: 'without /proc, a process that has ended',
    holder: withoutProc,
    observer: observerWithoutProc,
    isAlive: false,
    verdict: 'gone',
  },
  {
    what: 'without /proc and file locks, a process that runs',
    holder: { ...withoutProc, ...earlier },
    observer: observerWithoutProc,
    isAlive: true,
    verdict: 'held',
  },
  {
    what: 'without /proc, a process that runs, or another one that got its number',
    holder: withoutProc,
    observer: observerWithoutProc,
    isAlive: true,
    verdict: 'unknown',
  },
  {
    what: 'without /proc, another process with the number of one whose two locks are both free',
    holder: { ...withoutProc, kernelLock: directoryName },
    observer: { ...observerWithoutProc, kernelLock: directoryName },
    isAlive: true,
    verdict: 'gone',
  },
  {
    what: 'without /proc, a process that has copied its directory, and keeps the lock on it',
    holder: { ...withoutProc, kernelLock: directoryName },
    observer: observerWithoutProc,
    isAlive: true,
    verdict: 'unknown',
  },
  {
    what: 'without /proc, a process that may have copied its directory, and never had a lock on it',
    holder: withoutProc,
    observer: { ...observerWithoutProc, kernelLock: directoryName },
    isAlive: true,
    verdict: 'unknown',
  },
  {
    what: 'on Windows, another process with the number of one whose locked file is free',
    holder: withoutProc,
    observer: { ...observerWithoutProc, keepsFileLocks: true },
    isAlive: true,
    verdict: 'gone',
  },
  {
    what: 'without /proc, a thread of this process that has ended',
    holder: { ...withoutProc, pid: 100 },
    observer: observerWithoutProc,
    isAlive: true,
    verdict: 'gone',
  },
  {
    what: 'without /proc, a machine that got another name, on its own disk',
    holder: { ...withoutProc, host: 'old-name' },
    observer: withoutProc,
    verdict: 'gone',
  },
  {
    what: 'without /proc, another host name, where file locks may not be shared',
    holder: { ...withoutProc, host: 'there' },
    observer: observerWithoutProc,
    verdict: 'unknown',
  },
  {
    what: 'without /proc, another host that sees other inodes',
    holder: { ...withoutProc, host: 'there', directory: 'htkv-directory-5-66' },
    observer: observerWithoutProc,
    verdict: 'unknown',
  },
  {
    what: 'without /proc, a copy on another disk',
    holder: { ...withoutProc, directory: 'htkv-directory-6-66' },
    observer: observerWithoutProc,
    verdict: 'gone',
  },
  {
    what: 'without /proc and file locks, another host name',
    holder: { ...withoutProc, ...earlier, host: 'there' },
    observer: observerWithoutProc,
    verdict: 'unknown',
  },
  {
    what: 'without file locks, a Mac that got another name',
    holder: { ...kernelLockOnly, host: 'old-name' },
    observer: kernelLockOnly,
    verdict: 'gone',
  },
  {
    what: 'without file locks, another container of Windows',
    holder: { ...kernelLockOnly, host: 'there' },
    observer: { ...kernelLockOnly, keepsFileLocks: true },
    verdict: 'unknown',
  },
  {
    what: 'without file locks, another process with the number of one whose kernel lock is free',
    holder: kernelLockOnly,
    observer: { ...kernelLockOnly, keepsFileLocks: true },
    isAlive: true,
    verdict: 'gone',
  },
];

describe('the verdict', () => {
  test.each(cases)('$what: $verdict', (row) => {
    const asked: number[] = [];
    const seen = { ...holder, ...row.holder };
    const verdict = lockVerdictOf(seen, { ...observer, ...row.observer }, (pid) => {
      asked.push(pid);
      return row.isAlive ?? false;
    });
    expect(verdict).toBe(row.verdict);
    expect(asked).toEqual(row.isAlive === undefined ? [] : [seen.pid]);
  });

  test('the start time goes with the pid, so that a pid that was given out again is not taken for the holder', () => {
    const asked: (string | undefined)[] = [];
    lockVerdictOf({ ...holder, ...apart }, observer, (_pid, startTime) => asked.push(startTime) > 0);
    expect(asked).toEqual(['4000']);
  });

  test('a host name alone proves nothing where the system identifies its boot', () => {
    for (const row of cases) {
      if (row.holder !== undefined && 'bootId' in row.holder && row.holder.bootId === undefined) continue;
      const seen = { ...holder, ...row.holder };
      const verdicts = ['here', 'there', 'here.'].map((host) =>
        lockVerdictOf({ ...seen, host }, { ...observer, ...row.observer }, () => row.isAlive ?? false),
      );
      expect(new Set(verdicts), row.what).toEqual(new Set([row.verdict]));
    }
  });
});

describe('the verdict of earlier versions on a file of this one', () => {
  const reader = { ...observer, pidNamespace: 'pid:[3]', networkNamespace: 'net:[3]' };
  const verdictOn = (seen: LockHolder, isAlive = false): LockVerdict =>
    judgeAsEarlierVersions(JSON.parse(encodeLockHolder(seen)) as LockHolder, reader, () => isAlive);

  test('a container with the same host name is not taken for dead', () => {
    expect(verdictOn({ ...holder, ...container })).toBe('unknown');
    expect(judgeAsEarlierVersions({ ...holder, ...container }, reader, () => false)).toBe('gone');
  });

  test('a process that they can look up gets the same verdict as before, in a container or not', () => {
    const beside = { ...holder, pidNamespace: reader.pidNamespace };
    expect(verdictOn(beside, true)).toBe('held');
    expect(verdictOn(beside)).toBe('gone');
  });

  test('outside of containers a reboot frees the store', () => {
    expect(verdictOn({ ...holder, pidNamespace: 'pid:[4026531836]', bootId: 'boot-0' })).toBe('gone');
  });

  test('the name that people read is that of the host', () => {
    expect(decodeLockHolder(encodeLockHolder({ ...holder, ...container }))?.host).toBe('here');
  });
});
