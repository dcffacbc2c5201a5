/** Runs the command that recovers removed writes, and uses what is new in the server's client. */
import { finish, freshFolder, holds, includes, loadFirst } from '../lib/earlier.mjs';

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';

const { htkvctl } = await loadFirst('lib/htkvctl.mjs');
const { QUIET } = await loadFirst('5900646/data/contents.mjs');
const { open } = await import('hightower-kv');
const { HttpStore } = await import('hightower-kv/client');

await holds('a start that removes writes names the command that recovers them', async () => {
  const [to, live, copy, file, recovered] = ['backup', 'live', 'copy', 'file', 'recovered'].map((name) => join(freshFolder(), name));
  const deploy = async (dataDir, name) => {
    await using db = await open(dataDir, { ...QUIET, backup: to });
    return await db.update('runs', (runs = []) => [...runs, name]);
  };
  const warned = Promise.withResolvers();
  process.removeAllListeners('warning').on('warning', ({ code, message }) => code === 'BACKUP_OUTDATED' && warned.resolve(message));
  await deploy(live, 'first');
  includes(await htkvctl(['backup', '-d', live, file]), { code: 0 });
  await deploy(live, 'removed');
  includes(await htkvctl(['restore', file, copy]), { code: 0 });
  await deploy(copy, 'restored');
  assert.deepEqual(await deploy(live, 'back'), ['first', 'restored', 'back']);
  const [, line] = /--line (\S+)/.exec(await warned.promise);
  includes(await htkvctl(['restore', '--from', to, '--line', line, recovered]), { code: 0 });
  await using db = await open(recovered, QUIET);
  assert.deepEqual(await db.get('runs'), ['first', 'removed']);
});

await holds('the outcome of a redirected write is unknown', async () => {
  await using proxy = createServer((request, response) => request.resume().on('end', () => response.writeHead(request.url === '/sign-in' ? 200 : 302, { location: '/sign-in', connection: 'close' }).end()));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  await using client = new HttpStore(`http://${proxy.address().address}:${proxy.address().port}`);
  await assert.rejects(client.put('a', '1'), { code: 'CLIENT_COMMIT_UNKNOWN' });
});
finish();
