/** Proves that a value whose escaped text is longer than a string may be is exported, and imported again. */
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { storeOf } from '../store-of.ts';

test.runIf(IS_FULL_SCALE)('90 MB of zeros, which are valid UTF-8, become base64', async () => {
  const zeros = new Uint8Array(90_000_000);
  const source = await storeOf([['image', zeros]]);
  const file = join(freshDirectory(), 'entries.jsonl');
  const dataDir = freshDirectory();
  expect(await runCommand(['export', '-d', source, '-o', file])).toMatchObject({ code: 0 });
  expect(await runCommand(['import', '-d', dataDir, file])).toMatchObject({ code: 0 });
  await using engine = await SingleNodeEngine.open({ dataDir });
  expect(Buffer.compare(engine.get('image')!, zeros)).toBe(0);
});
