/** Proves that the file `LOCK` gives back what was written to it, and that anything else than a whole one is no holder. */

import { expect, test } from 'vitest';
import { decodeLockHolder, encodeLockHolder, type LockHolder } from '../../../src/fs/lock/lock-holder.ts';

const holder: LockHolder = {
  pid: 200,
  host: 'here',
  startTime: '4000',
  bootId: 'boot-1',
  pidNamespace: 'pid:[1]',
  networkNamespace: 'net:[1]',
  directory: 'htkv-directory-5-77',
  kernelLock: 'htkv-directory-5-77',
  lockedFile: '88',
  since: '2026-01-01T00:00:00.000Z',
  token: '0123456789abcdef0123456789abcdef',
};

const withoutProc = {
  startTime: undefined,
  bootId: undefined,
  pidNamespace: undefined,
  networkNamespace: undefined,
};

test('what is written is what is read, and people can read it too', () => {
  const alone = { ...holder, kernelLock: undefined, lockedFile: undefined };
  for (const each of [holder, { ...holder, ...withoutProc }, alone]) {
    expect(decodeLockHolder(encodeLockHolder(each))).toEqual(each);
  }
  expect(encodeLockHolder(holder)).toContain('\n  "pid": 200,\n');
});

test('a file of an earlier version names its directory by the socket', () => {
  const { directory, lockedFile, ...earlier } = holder;
  const read = decodeLockHolder(JSON.stringify(earlier));
  expect(read).toEqual({ ...holder, lockedFile: undefined });
  expect([read?.directory, lockedFile]).toEqual([directory, '88']);
});

test('a file cut at any byte is no holder', () => {
  const text = encodeLockHolder(holder).trimEnd();
  for (let length = 0; length < text.length; length += 1) {
    expect(decodeLockHolder(text.slice(0, length))).toBeUndefined();
  }
});

test.each([
  ['not JSON', 'pid 7'],
  ['not an object', '7'],
  ['nothing', 'null'],
  ['no pid', JSON.stringify({ ...holder, pid: undefined })],
  ['a process group', JSON.stringify({ ...holder, pid: -1 })],
  ['half a process', JSON.stringify({ ...holder, pid: 1.5 })],
  ['no host', JSON.stringify({ ...holder, host: 7 })],
  ['no time', JSON.stringify({ ...holder, since: undefined })],
  ['a token that is a path', JSON.stringify({ ...holder, token: '../../etc/passwd' })],
])('%s is no holder', (_what, text) => {
  expect(decodeLockHolder(text)).toBeUndefined();
});
