/** Proves that a failure of the file system which has no code, as Deno's permission errors, is reported with its message. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test, vi } from 'vitest';

const REASON = 'Requires write access, run again with the --allow-write flag';
const DENIED = 'denied-folder';
const neverOpens = (): never => expect.unreachable();

function deny(module: object, name: string): void {
  const functions = module as Record<string, (...words: unknown[]) => unknown>;
  const original = functions[name]!;
  vi.spyOn(functions, name).mockImplementation((first, ...rest) => {
    if (!String(first).includes(DENIED)) return original(first, ...rest);
    if (module === fs) throw new Error(REASON);
    return Promise.reject(new Error(REASON));
  });
}

for (const name of ['mkdirSync', 'openSync']) deny(fs, name);
for (const name of ['mkdir', 'open', 'readdir']) deny(fs.promises, name);
syncBuiltinESMExports();

// The built packages take those functions when they load.
const { listBackups, restoreBackup } = await import('@htkv/backup');
const { openSharedDirectory } = await import('@htkv/backup/internal');
const { MemoryObjects } = await import('@htkv/tiering/testing');

test.for<[what: string, call: (path: string, other: string) => Promise<unknown>]>([
  ['create a store', (dataDir) => openSharedDirectory({ dataDir }, { to: new MemoryObjects() }, neverOpens)],
  ['create', (to, dataDir) => openSharedDirectory({ dataDir }, { to }, neverOpens)],
  ['restore into', (dataDir) => restoreBackup({ from: new MemoryObjects(), dataDir })],
  ['list', (from) => listBackups({ from })],
])('"cannot %s" has a reason', async ([what, call]) => {
  const [path, other] = [join(freshDirectory(), DENIED), freshDirectory()];
  await expect(call(path, other)).rejects.toThrow(new RegExp(`^cannot ${what} .*${REASON}`));
});
