/** The fence also covers the syncs on the thread pool, which checkpoints and compaction use. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { NodeFiles } from '../../src/fs/node-files.ts';
import { fencedFiles } from '../../src/fs/writer-fence.ts';

test('a background sync fails if another writer has taken the directory before it ends', async () => {
  const directory = freshDirectory();
  writeFileSync(join(directory, 'LOCK'), 'first');
  const generations = { published: () => 0, next: () => 1 };
  const files = fencedFiles(new NodeFiles(), directory, { token: 'first', isLocal: false }, generations);
  const file = files.create(join(directory, 'file'));
  await file.syncSoon!();
  const sync = file.syncSoon!();
  file.close();
  writeFileSync(join(directory, 'LOCK'), 'second');
  await expect(sync).rejects.toMatchObject({ code: 'EOTHERWRITER' });
});
