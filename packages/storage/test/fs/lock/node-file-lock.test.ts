/**
 * Proves that the kernel's lock on a file has one holder at a time, that probing it does not take it, and
 * that the lack of such locks is detected: no SQLite in the runtime, or none in the file system.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';

import {
  acquireFileLock,
  loadSqlite,
  probeFileLock,
  type FileLock,
} from '../../../src/fs/lock/node-file-lock.ts';

const hasSqlite = loadSqlite() !== undefined;
let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'htkv-file-lock-'));
});

afterEach(() => {
  vi.restoreAllMocks();
  rmSync(directory, { recursive: true });
});

function acquired(): FileLock {
  const lock = acquireFileLock(directory);
  if (typeof lock === 'string') throw new Error(`expected the lock, got ${lock}`);
  return lock;
}

describe.runIf(hasSqlite)('with SQLite', () => {
  test('a directory has one holder at a time, and keeps the file', () => {
    const lock = acquired();
    expect(acquireFileLock(directory)).toBe('busy');
    expect(readdirSync(directory)).toEqual(['.htkv-lock']);
    lock.release();
    const next = acquired();
    expect(next.inode).toBe(lock.inode);
    lock.release();
    expect(acquireFileLock(directory)).toBe('busy');
    next.release();
  });

  test('a probe neither takes the lock nor creates the file', () => {
    expect(probeFileLock(directory)).toBe('unavailable');
    expect(readdirSync(directory)).toEqual([]);
    const lock = acquired();
    expect(probeFileLock(directory)).toBe('busy');
    lock.release();
    expect(probeFileLock(directory)).toEqual({ inode: lock.inode });
    acquired().release();
    expect(statSync(join(directory, '.htkv-lock')).size).toBe(0);
  });

  test('a file that is no database, and a directory that is missing, have no lock', () => {
    writeFileSync(join(directory, '.htkv-lock'), 'text of another program'.repeat(100));
    expect(acquireFileLock(directory)).toBe('unavailable');
    expect(acquireFileLock(join(directory, 'missing'))).toBe('unavailable');
  });

  test('a file system that refuses each lock has none', () => {
    const { DatabaseSync } = loadSqlite()!;
    vi.spyOn(DatabaseSync.prototype, 'exec').mockImplementation(() => {
      throw Object.assign(new Error('database is locked'), { code: 'ERR_SQLITE_ERROR', errcode: 5 });
    });
    expect(acquireFileLock(directory)).toBe('unavailable');
    expect(readdirSync(directory)).toEqual(['.htkv-lock']);
  });
});

test('a runtime without SQLite has no such lock', () => {
  vi.spyOn(process, 'getBuiltinModule').mockReturnValue(undefined);
  expect(acquireFileLock(directory)).toBe('unavailable');
  expect(readdirSync(directory)).toEqual([]);
});

describe('warnings', () => {
  test('the warning that SQLite is experimental is suppressed, and no other', () => {
    const module = new URL('../../../src/fs/lock/node-file-lock.ts', import.meta.url).href;
    const text = `import { acquireFileLock } from '${module}';
      acquireFileLock(process.argv[1]);
      process.emitWarning('something else', 'ExperimentalWarning');`;
    const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', text, directory]);
    expect(String(stderr)).not.toContain('SQLite');
    expect(String(stderr)).toContain('ExperimentalWarning: something else');
  });

  test('while it is loaded, other warnings go through', () => {
    const emitted = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const before = Object.getOwnPropertyDescriptor(process, 'emitWarning');
    vi.spyOn(process, 'getBuiltinModule').mockImplementation(() => {
      process.emitWarning('SQLite is an experimental feature', 'ExperimentalWarning');
      process.emitWarning('another one', { code: 'SOME' });
      return undefined;
    });
    loadSqlite();
    expect(emitted.mock.calls).toEqual([['another one', { code: 'SOME' }]]);
    expect(Object.getOwnPropertyDescriptor(process, 'emitWarning')).toEqual(before);
  });
});
