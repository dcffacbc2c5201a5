/** What is new in the files of one engine. */
import { join } from 'node:path';

import { includes } from '../../lib/checks.mjs';
import { assertContents, openEngine } from '../../lib/contents.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';

const CONFIG = { maxSegmentSize: 2 ** 18, memoryBudget: 2 ** 22 };

export const sets = {
  reordered: {
    about: 'several segments that were rewritten in key order, with overwritten, deleted and expiring keys; later writes; killed',
    async check(folder, { contents }) {
      const dataDir = join(folder, 'store');
      includes(await htkvctl(['check', '-d', dataDir]), { code: 0 });
      await using engine = await openEngine(dataDir, CONFIG);
      await assertContents(engine, contents, 'the store');
      includes(await engine.runCompactionNow({ reorder: true }), { isReordered: true, damages: [] });
      await assertContents(engine, contents, 'the store, reordered again');
    },
  },
};
