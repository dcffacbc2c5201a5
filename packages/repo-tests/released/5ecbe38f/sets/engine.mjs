/** What is new in the files of one engine. */
import { join } from 'node:path';

import { includes } from '../../lib/checks.mjs';
import { assertContents, openEngine } from '../../lib/contents.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';

export const sets = {
  'preallocated-filler': {
    about: 'small durable commits, followed by preallocated `0x5a` filler; killed',
    async check(folder, { contents }) {
      includes(await htkvctl(['check', '-d', join(folder, 'store')]), { code: 0 });
      await using engine = await openEngine(join(folder, 'store'));
      includes(engine.stats(), { recovery: { tornBytes: 0 } });
      await assertContents(engine, contents, 'the store');
    },
  },
};
