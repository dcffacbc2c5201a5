/** The new records of a cluster's log and member list, and the continuous backup of a cluster. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

import { nodeEnvironment } from 'hightower-kv';
import { continuousBackup } from 'hightower-kv/backup';
import { MemoryLog } from 'hightower-kv/cluster/testing';

import { assertContents, digits, Ledger, takeImage, text } from '../../../5900646/data/contents.mjs';
import { loadThird, readJson } from '../../lib/earlier.mjs';
import { checkPoints, checkShipping } from './backups.mjs';

const { loadLog, openNode, saveLog } = await loadThird(import.meta.url, 'data/sets/cluster.mjs', { 'export const sets': 'export { loadLog, openNode, saveLog };\n$&' });
const LEASES = { readLeases: true };

export const sets = {
  cluster: {
    about: 'two nodes with read leases, one of them behind the log; closed; the whole log, with leases and a clock reset; a continuous backup',
    async write(folder, work) {
      let aheadMs = 0;
      const log = new MemoryLog({ timers: { ...nodeEnvironment(), systemTime: () => Date.now() + aheadMs } });
      const one = await openNode(folder, 'one', log, { create: {}, ...LEASES });
      await (await openNode(work, 'two', log, LEASES)).close();
      takeImage(work, folder);
      const two = await openNode(work, 'two', log, LEASES);
      const ledger = new Ledger(one);
      aheadMs = 3_600_000;
      await ledger.fill(20, (index) => [`key:${digits(index)}`, `${index} `.repeat(index * 20)]);
      aheadMs = 0;
      await one.resetClock();
      while (two.stats().leaseReads === 0) await two.get('key').then(() => delay(100));
      const backup = await continuousBackup(one, { to: join(folder, 'backup') });
      await backup.flush();
      await ledger.delete((key) => key.endsWith('3'));
      await backup.close();
      for (const node of [two, one]) await node.close();
      mkdirSync(join(folder, 'files'));
      await saveLog(log, join(folder, 'files', 'log.json'));
      const kinds = readJson(join(folder, 'files', 'log.json')).records.map(([, data]) => Buffer.from(data, 'base64')[0]);
      assert.ok(kinds.includes(2) && kinds.includes(3), `the log has a lease and a clock reset: ${kinds}`);
      return { contents: await ledger.contents() };
    },
    async check(folder, { contents }) {
      await checkPoints(folder, [{ contents }]);
      const log = await loadLog(join(folder, 'files', 'log.json'));
      // First and alone, so that it can only catch up from the log.
      await using two = await openNode(folder, 'two', log, LEASES);
      await using one = await openNode(folder, 'one', log, LEASES);
      for (const node of [one, two]) await assertContents(node, contents, node.node);
      await two.put('new', 'value');
      assert.equal(text(await one.get('new')), 'value');
      await checkShipping(one, folder, []);
    },
  },
};
