/** Uses the new options and output of htkvctl, and what is new in the server's routes and its client. */
import { finish, freshFolder, holds, includes, loadFirst } from '../lib/earlier.mjs';

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';

const { htkvctl } = await loadFirst('lib/htkvctl.mjs');
const { openEngine, QUIET } = await loadFirst('5900646/data/contents.mjs');
const { clientOf, withServer } = await loadFirst('5900646/lib/server.mjs');
const { open } = await import('hightower-kv');
const { HttpStore } = await import('hightower-kv/client');
const { serveStore } = await import('hightower-kv/server');

const LOOPBACK = { host: '127.0.0.1', port: 0, logLevel: 'silent' };

async function ctl(...words) {
  const { code, err, lines } = await htkvctl([...words, '--json']);
  assert.equal(code, 0, `htkvctl ${words.join(' ')}: ${err}`);
  return lines.map((line) => JSON.parse(line));
}

await holds('compact --reorder, and typed arrays as JSON', async () => {
  const dataDir = freshFolder();
  {
    await using db = await open(dataDir, QUIET);
    await db.putMany([['b', Float32Array.of(0.5, 1)], ['a', { counts: Int16Array.of(-1) }]]);
  }
  includes(await ctl('compact', '--reorder', dataDir), [{ isReordered: true }]);
  includes(await ctl('collection', 'export', 'htkv.values', '-d', dataDir), [{ key: 'a', value: { counts: { $Int16Array: [-1] } } }, { key: 'b', value: { $Float32Array: [0.5, 1] } }]);
});

await holds('restore of a missing file', async () => {
  includes(await htkvctl(['restore', join(freshFolder(), 'absent'), freshFolder()]), { err: /CLI_INPUT/ });
});

await holds('the statistics of a server that refuses writes', async () => {
  const dataDir = freshFolder();
  await (await openEngine(dataDir)).close();
  await using store = await openEngine(dataDir, { readOnly: true });
  await using server = await serveStore({ store, ...LOOPBACK });
  includes(await clientOf(server.url)('GET /stats'), { status: 200, json: { writable: false } });
  await using client = new HttpStore(server.url);
  includes(await client.stats(), { isWritable: false });
  await using db = await open(server.url);
  includes(await db.stats(), { isWritable: false, damagedRegions: 0 });
});

await holds('the statistics of a server with a backup', async () => {
  await withServer(['--trust-local'], { DATA_DIR: freshFolder(), BACKUP_URL: freshFolder() }, async ({ url }) => {
    await using db = await open(url);
    includes(await db.stats(), { isWritable: true, backup: { lagMs: Number, failure: undefined } });
  });
});

await holds("a proxy's page is not taken for a value", async () => {
  await using proxy = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html', connection: 'close' }).end('<h1>Sign in</h1>'));
  await once(proxy.listen(0, LOOPBACK.host), 'listening');
  const url = `http://${LOOPBACK.host}:${proxy.address().port}`;
  await using client = new HttpStore(url);
  await assert.rejects(client.get('a'), { code: 'CLIENT_NO_STORE' });
  assert.throws(() => new HttpStore(url, { timeoutMs: -1 }));
});
finish();
