/** Proves that the writing commands say when an application that uses `open` will not see their keys. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

test.for([true, false])('raw keys are explained if the store has collections: %s', async (hasCollections) => {
  const [dataDir, file] = [freshDirectory(), join(freshDirectory(), 'products.csv')];
  writeFileSync(file, 'id,price\nassam,6\n');
  await runCommand(['put', '-d', dataDir, hasCollections ? 'collections/htkv.values/a' : 'a', '1']);
  for (const words of [
    ['put', 'b', '2'],
    ['import', '--key', 'id', '--dry-run', file],
    ['import', '--key', 'id', file],
    ['delete', 'absent'],
  ]) {
    const { stderr } = await runCommand([...words, '-d', dataDir]);
    expect(stderr.includes('raw keys'), stderr).toBe(hasCollections);
  }
});
