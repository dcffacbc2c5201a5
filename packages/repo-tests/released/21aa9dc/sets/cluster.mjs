/** The new records of a cluster's log and member list, and the continuous backup of a cluster. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { loadLog, openNode } from '../../f87adfe/sets/cluster.mjs';
import { assertContents, text } from '../../lib/contents.mjs';
import { checkPoints, checkShipping } from './backups.mjs';

const LEASES = { readLeases: true };

export const sets = {
  cluster: {
    about: 'two nodes with read leases, one of them behind the log; closed; the whole log, with leases and a clock reset; a continuous backup',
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
