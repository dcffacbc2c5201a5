/** Proves that a failure of the file system which has no code, as Deno's permission errors, is reported with its message. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';

import { listBackups, restoreBackup } from '@htkv/backup';
import { openSharedDirectory } from '@htkv/backup/internal';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { MemoryObjects } from '@htkv/tiering/testing';
import { afterEach, expect, test, vi } from 'vitest';

const REASON = 'Requires write access, run again with the --allow-write flag';
const neverOpens = (): never => expect.unreachable();

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

test.for<[what: string, call: (path: string, other: string) => Promise<unknown>]>([
  ['create a store', (dataDir) => openSharedDirectory({ dataDir }, { to: new MemoryObjects() }, neverOpens)],
  ['create', (to, dataDir) => openSharedDirectory({ dataDir }, { to }, neverOpens)],
  ['restore into', (dataDir) => restoreBackup({ from: new MemoryObjects(), dataDir })],
  ['list', (from) => listBackups({ from })],
])('"cannot %s" has a reason', async ([what, call]) => {
  const [path, other] = [join(freshDirectory(), 'denied'), freshDirectory()];
  const deny = (module: object, name: string): void => {
    const functions = module as Record<string, (...words: unknown[]) => unknown>;
    const original = functions[name]!;
    vi.spyOn(functions, name).mockImplementation((first, ...rest) => {
      // On Windows, a path may come in its long form, which has a prefix.
      if (!String(first).includes(path)) return original(first, ...rest);
      if (module === fs) throw new Error(REASON);
      return Promise.reject(new Error(REASON));
    });
  };
  for (const name of ['mkdirSync', 'openSync']) deny(fs, name);
  for (const name of ['mkdir', 'open', 'readdir']) deny(fs.promises, name);
  syncBuiltinESMExports();
  await expect(call(path, other)).rejects.toThrow(new RegExp(`^cannot ${what} .*${REASON}`));
});
