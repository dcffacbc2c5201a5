/** What is new in the files of one engine. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { includes } from '../../lib/checks.mjs';
import { assertContents, openEngine, text } from '../../lib/contents.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';

export const sets = {
  'preallocated-zeros': {
    about: 'small durable commits, followed by preallocated zeros; killed',
    async check(folder, { contents }) {
      includes(await htkvctl(['check', '-d', join(folder, 'store')]), { code: 0 });
      await using engine = await openEngine(join(folder, 'store'));
      await assertContents(engine, contents, 'the store');
    },
  },

  'backup-file': {
    about: 'a file of `engine.backup` that states `maxLogSize` and skips a damaged key',
    async check(folder) {
      includes(await htkvctl(['restore', join(folder, 'files', 'store.backup'), join(folder, 'restored')]), { code: 0 });
      await using engine = await openEngine(join(folder, 'restored'));
      assert.deepEqual(engine.entries().toArray().flat().map(text), ['a', 'value of a', 'c', 'value of c']);
    },
  },
};
