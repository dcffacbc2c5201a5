/** Proves that errors say so when the directory was removed, or is a file. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { open } from '@htkv/open';
import { expect, test } from 'vitest';

// Windows does not remove a directory with open files.
test.runIf(has('ENOTDIR')).for(['new', 'written', 'reopened'])(
  'a write to a %s store says that its directory was removed',
  async (state) => {
    const directory = freshDirectory();
    let db = await open(directory);
    if (state !== 'new') await db.put('a', 1);
    if (state === 'reopened') {
      await db.close();
      db = await open(directory);
    }
    rmSync(directory, { recursive: true });
    for (const key of ['b', 'c']) await expect(db.put(key, 1)).rejects.toThrow(/directory .*was removed/);
    await expect(db.close()).rejects.toThrow('removed');
  },
);

test.runIf(has('ENOTDIR'))('a file is not opened as a store', async () => {
  const file = join(freshDirectory(), 'file');
  writeFileSync(file, '');
  for (const options of [{}, { readOnly: true }, { backup: freshDirectory() }])
    await expect(open(file, options)).rejects.toThrow('is a file');
});
