/** The directories of a cluster's nodes, and the records of its log, which a `MemoryLog` is filled with. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { nodeEnvironment } from 'hightower-kv';
import { ClusterStore, leaveCluster } from 'hightower-kv/cluster';
import { MemoryLog } from 'hightower-kv/cluster/testing';
import { StorageManager } from 'hightower-kv/namespaces';

import { includes, readJson } from '../../lib/checks.mjs';
import { assertContents, openEngine, QUIET, takeImage, text } from '../../lib/contents.mjs';

export const openNode = (folder, node, log, more) => ClusterStore.open({ dataDir: join(folder, node), node, log, engine: QUIET, onWarning: () => {}, ...more });

/** Its clock stays at the time of the last record, so that the results of requests have not expired. */
export async function loadLog(path) {
  const { settings, records } = readJson(path);
  let now;
  const log = new MemoryLog({ timers: { ...nodeEnvironment(), systemTime: () => now } });
  const connection = await log.connect('htkv', 'recorder');
  await connection.create(settings, 1);
  connection.bind(settings.id);
  for (const [time, data] of records) {
    now = time;
    await connection.append(Buffer.from(data, 'base64'), 60_000);
  }
  connection.close();
  return log;
}

export const sets = {
  cluster: {
    about: 'two nodes that each keep half of the long values, one of them behind the log; closed; the whole log',
    async check(folder, { contents, versions }) {
      takeImage(join(folder, 'one'), join(folder, 'plain'));
      assert.ok((await leaveCluster(join(folder, 'plain'), { others: [join(folder, 'two')] })).valuesRestored > 0);
      await using plain = await openEngine(join(folder, 'plain'));
      await assertContents(plain, contents, 'after leaving');

      const log = await loadLog(join(folder, 'files', 'log.json'));
      // First and alone, so that it can only catch up from the log.
      await using two = await openNode(folder, 'two', log);
      await using one = await openNode(folder, 'one', log);
      includes(await two.commit([{ type: 'set', key: 'once', value: '1' }], { requestId: 'request-1' }), { applied: true, versions });
      for (const node of [one, two]) await assertContents(node, contents, node.node);
      await using storage = await StorageManager.open({ store: two });
      includes(await storage.namespace('shop').stats(), { keyCount: 1, totalSize: 11 });
      await two.put('new', 'value');
      assert.equal(text(await one.get('new')), 'value');
    },
  },
};
