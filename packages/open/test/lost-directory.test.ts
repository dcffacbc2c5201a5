/** Proves that errors and statistics say so when the directory was lost, or is a file. */
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { open } from '@htkv/open';
import { describe, expect, test } from 'vitest';

const LOSSES = {
  removed: (path: string): void => rmSync(path, { recursive: true }),
  renamed: (path: string): void => renameSync(path, `${path}.moved`),
  replaced: (path: string): void => {
    renameSync(path, `${path}.moved`);
    mkdirSync(path);
  },
};
/** A large value needs a file of its own. */
const VALUES = { small: 1, large: new Uint8Array(300_000) };

// Windows does not remove a directory with open files.
describe.runIf(has('ENOTDIR')).for(['new', 'written', 'reopened'])('a %s store', (state) => {
  describe.for(Object.entries(LOSSES))('whose directory was %s', ([loss, lose]) => {
    test.for(Object.entries(VALUES))('stops at a %s write, and says why', async ([, value]) => {
      const directory = join(freshDirectory(), 'data');
      let db = await open(directory);
      if (state !== 'new') await db.put('a', 1);
      if (state === 'reopened') {
        await db.close();
        db = await open(directory);
      }
      lose(directory);
      for (const key of ['b', 'c']) {
        await expect(db.put(key, value)).rejects.toThrow(/directory .*was removed/);
        expect(await db.stats()).toMatchObject({ isWritable: false });
      }
      // Closing reports missing files and lost writes.
      if (loss === 'replaced' && state !== 'written') await db.close();
      else await expect(db.close()).rejects.toThrow('removed');
    });
  });
});

test.runIf(has('ENOTDIR'))('a file is not opened as a store', async () => {
  const file = join(freshDirectory(), 'file');
  writeFileSync(file, '');
  for (const options of [{}, { readOnly: true }, { backup: freshDirectory() }])
    await expect(open(file, options)).rejects.toThrow('is a file');
});
