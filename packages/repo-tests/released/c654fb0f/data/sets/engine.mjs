/** What is new in the files of one engine. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { assertContents, digits, Ledger, openEngine, takeImage } from '../../../5900646/data/contents.mjs';
import { htkvctl } from '../../../lib/htkvctl.mjs';
import { FAR, includes } from '../../lib/earlier.mjs';

const KEYS = 1500;
const CONFIG = { maxSegmentSize: 2 ** 18, memoryBudget: 2 ** 22 };

export const sets = {
  reordered: {
    about: 'several segments that were rewritten in key order, with overwritten, deleted and expiring keys; later writes; killed',
    isGolden: true,
    async write(folder, work) {
      await using engine = await openEngine(join(work, 'store'), CONFIG);
      const ledger = new Ledger(engine);
      const keyAt = (index) => `key:${digits((index * 611) % KEYS)}`;
      for (let first = 0; first < KEYS; first += 100) await ledger.fill(100, (index) => [keyAt(first + index), `${first + index} `.repeat(80)]);
      await ledger.fill(100, (index) => [keyAt(7 * index), 'overwritten'], { expiresAt: FAR });
      await ledger.delete((key) => key.endsWith('3'));
      const report = await engine.runCompactionNow({ reorder: true });
      assert.ok(report.isReordered && report.recordsRelocated >= ledger.entries.size);
      await ledger.fill(20, (index) => [keyAt(11 * index), 'after reordering']);
      await ledger.delete((key) => key.endsWith('77'));
      takeImage(work, folder);
      return { config: CONFIG, contents: await ledger.contents() };
    },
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
