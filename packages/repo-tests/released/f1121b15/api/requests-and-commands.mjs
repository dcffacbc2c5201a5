/** Uses what is new in htkvctl and in the server's routes. */
import { finish, freshFolder, holds, includes, loadFirst } from '../lib/earlier.mjs';

import assert from 'node:assert/strict';

const { htkvctl } = await loadFirst('lib/htkvctl.mjs');
const { clientOf, withServer } = await loadFirst('5900646/lib/server.mjs');

await holds("import applies NeDB's deletions, and takes MongoDB's ids", async () => {
  const dataDir = freshFolder();
  const records = [{ _id: 'a', n: 1 }, { $$indexCreated: { fieldName: 'n' } }, { _id: 'b', n: 2 }, { $$deleted: true, _id: 'a' }, { _id: { $oid: '65a000000000000000000001' }, n: 3 }];
  includes(await htkvctl(['import', '-d', dataDir, '--key', '_id'], { stdin: records.map((record) => JSON.stringify(record)).join('\n') }), { code: 0 });
  assert.deepEqual((await htkvctl(['keys', '-d', dataDir])).lines, ['65a000000000000000000001', 'b']);
});

await holds('--require-manifest refuses a lone append-only file', async () => {
  const stdin = [['SELECT', '0'], ['SET', 'a', '1']].map((words) => `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`).join('');
  assert.notEqual((await htkvctl(['import', '-d', freshFolder(), '--require-manifest'], { stdin })).code, 0);
  includes(await htkvctl(['import', '-d', freshFolder()], { stdin }), { code: 0 });
});

await holds('/entries takes an offset, and /stats lists tasks', () =>
  withServer([], { DATA_DIR: freshFolder() }, async ({ url }) => {
    const request = clientOf(url);
    for (const key of ['a', 'b', 'c']) await request(`PUT /values/${key}`, { body: key });
    includes((await request('GET /entries?offset=1&limit=1')).json, { entries: [{ key: 'b' }], cursor: String });
    assert.deepEqual((await request('GET /stats')).json.tasks ?? [], []);
  }),
);
finish();
