/** What is new in the files of one engine. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { nodeEnvironment, SingleNodeEngine } from 'hightower-kv';

import { assertContents, digits, Ledger, openEngine, takeImage } from '../../../5900646/data/contents.mjs';
import { htkvctl } from '../../../lib/htkvctl.mjs';
import { includes } from '../../lib/earlier.mjs';

const FILLER = Buffer.alloc(8192, 0x5a);

export const sets = {
  'preallocated-filler': {
    about: 'small durable commits, followed by preallocated `0x5a` filler; killed',
    isGolden: true,
    async write(folder, work) {
      // Only inline syncs preallocate, and they need a fast disk. With a stopped monotonic clock, every disk is fast.
      await using engine = await SingleNodeEngine.open({ dataDir: join(work, 'store'), ballastBytes: 0 }, { ...nodeEnvironment(), monotonicTime: () => 0 });
      const ledger = new Ledger(engine);
      for (let index = 0; index < 200; index += 1) {
        // The values consist of the filler's byte.
        const entry = [`key:${digits(index % 150)}`, 'Z'.repeat(index)];
        await engine.put(...entry);
        ledger.entries.set(...entry);
      }
      takeImage(work, folder);
      const files = globSync(join(folder, 'store', '*')).map((path) => readFileSync(path));
      assert.ok(files.some((bytes) => bytes.includes('key:') && bytes.subarray(-FILLER.length).equals(FILLER)), 'the segment ends in filler');
      return { config: {}, contents: await ledger.contents() };
    },
    async check(folder, { contents }) {
      includes(await htkvctl(['check', '-d', join(folder, 'store')]), { code: 0 });
      await using engine = await openEngine(join(folder, 'store'));
      includes(engine.stats(), { recovery: { tornBytes: 0 } });
      await assertContents(engine, contents, 'the store');
    },
  },
};
