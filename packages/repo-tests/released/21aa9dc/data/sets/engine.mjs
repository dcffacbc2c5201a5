/** What is new in the files of one engine. */
import assert from 'node:assert/strict';
import { globSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { nodeEnvironment, SingleNodeEngine } from 'hightower-kv';

import { assertContents, digits, Ledger, openEngine, takeImage, text } from '../../../5900646/data/contents.mjs';
import { htkvctl } from '../../../lib/htkvctl.mjs';
import { includes } from '../../lib/earlier.mjs';
import { createDamagedStore } from '../damaged-store.ts';

const ZEROS = Buffer.alloc(8192);

export const sets = {
  'preallocated-zeros': {
    about: 'small durable commits, followed by preallocated zeros; killed',
    isGolden: true,
    async write(folder, work) {
      // Only inline syncs preallocate, and they need a fast disk. With a stopped monotonic clock, every disk is fast.
      await using engine = await SingleNodeEngine.open({ dataDir: join(work, 'store'), ballastBytes: 0 }, { ...nodeEnvironment(), monotonicTime: () => 0 });
      const ledger = new Ledger(engine);
      for (let index = 0; index < 200; index += 1) {
        const entry = [`key:${digits(index % 150)}`, `${index} `.repeat(20)];
        await engine.put(...entry);
        ledger.entries.set(...entry);
      }
      takeImage(work, folder);
      const files = globSync(join(folder, 'store', '*')).map((path) => readFileSync(path));
      assert.ok(files.some((bytes) => bytes.includes('key:') && bytes.subarray(-ZEROS.length).equals(ZEROS)), 'the segment ends in zeros');
      return { config: {}, contents: await ledger.contents() };
    },
    async check(folder, { contents }) {
      includes(await htkvctl(['check', '-d', join(folder, 'store')]), { code: 0 });
      await using engine = await openEngine(join(folder, 'store'));
      await assertContents(engine, contents, 'the store');
    },
  },

  'backup-file': {
    about: 'a file of `engine.backup` that states `maxLogSize` and skips a damaged key',
    async write(folder, work) {
      const config = { maxLogSize: 2 ** 37 };
      await using engine = await openEngine(await createDamagedStore(work, config), config);
      mkdirSync(join(folder, 'files'));
      includes(await engine.backup(join(folder, 'files', 'store.backup'), { skipDamaged: true }), { entries: 2 });
      return {};
    },
    async check(folder) {
      includes(await htkvctl(['restore', join(folder, 'files', 'store.backup'), join(folder, 'restored')]), { code: 0 });
      await using engine = await openEngine(join(folder, 'restored'));
      assert.deepEqual(engine.entries().toArray().flat().map(text), ['a', 'value of a', 'c', 'value of c']);
    },
  },
};
