/** The directories of a cluster's nodes, and the records of its log, which a `MemoryLog` is filled with. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

import { nodeEnvironment } from 'hightower-kv';
import { ClusterStore, leaveCluster } from 'hightower-kv/cluster';
import { MemoryLog } from 'hightower-kv/cluster/testing';
import { StorageManager } from 'hightower-kv/namespaces';

import { assertContents, digits, Ledger, openEngine, QUIET, takeImage, text } from '../../../5900646/data/contents.mjs';
import { FAR, includes, readJson, writeJson } from '../../lib/earlier.mjs';

const openNode = (folder, node, log, more) => ClusterStore.open({ dataDir: join(folder, node), node, log, engine: QUIET, onWarning: () => {}, ...more });

async function saveLog(log, path) {
  const connection = await log.connect('htkv', 'recorder');
  const { id, copies, founder, bytesMax, last } = await connection.state();
  connection.bind(id);
  const records = [];
  while (records.length < last) records.push(...(await connection.read(records.length + 1)));
  connection.close();
  writeJson(path, { settings: { id, copies, founder, bytesMax }, records: records.map(({ time, data }) => [time, Buffer.from(data).toString('base64')]) });
}

/** Its clock stays at the time of the last record, so that the results of requests have not expired. */
async function loadLog(path) {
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
    async write(folder) {
      const log = new MemoryLog();
      const one = await openNode(folder, 'one', log, { create: {}, copies: 1 });
      const two = await openNode(folder, 'two', log);
      const ledger = new Ledger(one);
      await ledger.fill(40, (index) => [`long:${digits(index)}`, `${index} `.repeat(300)]);
      while (one.stats().valuesElsewhere + two.stats().valuesElsewhere < 40) await delay(100);
      await two.close();
      await ledger.fill(20, (index) => [`short:${digits(index)}`, `${index}`], { expiresAt: FAR });
      await ledger.delete((key) => key.endsWith('3'));
      assert.equal(await one.put('short:00000', 'refused', { ifAbsent: true }), 'conflict');
      await one.transaction(async (transaction) => transaction.put('counted', `${(await transaction.entries({ prefix: 'short:' }).toArray()).length}`));
      const { versions } = await one.commit([{ type: 'set', key: 'once', value: '1' }], { requestId: 'request-1' });
      ledger.entries.set('counted', '18').set('once', '1');
      {
        await using storage = await StorageManager.open({ store: one });
        await (await storage.createNamespace('shop')).set('a', 'of the shop');
      }
      await one.close();
      mkdirSync(join(folder, 'files'));
      await saveLog(log, join(folder, 'files', 'log.json'));
      return { contents: await ledger.contents(), versions };
    },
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
