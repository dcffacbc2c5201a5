/** Uses the new commands and options of htkvctl, and what is new in the server's routes. `data/check.mjs` has those that prune a backup. */
import { binaryOfHtkvctl, FAR, finish, freshFolder, holds, includes, loadFirst } from '../lib/earlier.mjs';

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { serveListedBucket } from '../../f87adfe/lib/bucket.mjs';

const { htkvctl } = await loadFirst('lib/htkvctl.mjs');
const { openEngine, QUIET } = await loadFirst('5900646/data/contents.mjs');
const { clientOf, htkvServer, withServer } = await loadFirst('5900646/lib/server.mjs');
const { open, prefixed } = await import('hightower-kv');
const { serveStore } = await import('hightower-kv/server');

const LOOPBACK = { host: '127.0.0.1', port: 0, logLevel: 'silent' };
const VALUE = { at: new Date(0), big: 5n, bytes: Uint8Array.of(1, 2, 3), map: new Map([['a', 1]]), set: new Set(['a']), nan: Number.NaN, absent: undefined, escaped: { $ref: 1 } };
const VALUE_AS_JSON = {
  at: { $date: '1970-01-01T00:00:00.000Z' },
  big: { $bigint: '5' },
  bytes: { $bytes: 'AQID' },
  map: { $map: [['a', 1]] },
  set: { $set: ['a'] },
  nan: { $number: 'NaN' },
  absent: { $undefined: true },
  escaped: { $object: { $ref: 1 } },
};

/** Resolves with the lines of the output, parsed if they are JSON. `more` has the arguments that may contain spaces. */
async function ctl(line, more = [], { code = 0, ...options } = {}) {
  const { code: exit, out, err, lines } = await htkvctl([...line.split(' '), ...more], options);
  assert.equal(exit, code, `htkvctl ${line}: ${err}`);
  return line.includes('--json') ? lines.map((each) => JSON.parse(each)) : out.toString();
}

async function ask(url, line, expected, options) {
  const response = await clientOf(url)(line, options);
  includes(response, expected, `${line} (${response.status} ${response.text.slice(0, 200)})`);
}

/** Stores a plain value, two collections and four dead jobs. */
async function fill(db) {
  await db.put('settings', VALUE, { expiresAt: FAR });
  const users = await db.collection('users', { key: ({ id }) => id, compression: true, indexes: { email: { of: ({ email }) => email, unique: true } } });
  await users.putMany([{ id: '7', email: 'text@example.com' }, { id: 7, email: 'number@example.com' }]);
  await (await db.collection('secrets', { key: ({ id }) => id, encryption: { masterKey: new Uint8Array(32) } })).add({ id: 1 });
  const [mails, failed] = [db.queue('mails', { attempts: 1, leaseMs: 600_000 }), Promise.withResolvers()];
  for (const id of 'abcd') await mails.add({ to: id }, { id });
  await using worker = mails.work(({ to }) => (to === 'd' && failed.resolve(), Promise.reject(Object.assign(new Error('mailbox full'), { code: 'MAIL_FULL' }))), { onError: () => {} });
  await failed.promise;
}

async function useCollectionsAndQueues(...store) {
  const run = (line, code) => ctl(line, store, { code });
  includes(await run('collection list --json'), [
    { name: 'htkv.values', documents: 1, indexes: [] },
    { name: 'secrets', documents: 1 },
    { name: 'users', documents: 2, indexes: [{ name: 'email', unique: true, ready: true }] },
  ]);
  assert.deepEqual(JSON.parse(await run('collection get htkv.values settings')), VALUE_AS_JSON);
  includes(await run('collection get htkv.values settings --json'), [{ key: 'settings', value: VALUE_AS_JSON, expiresAt: FAR }]);
  includes([await run('collection get users 7 --json'), await run('collection get users "7" --json')], [[{ key: 7 }], [{ key: '7' }]]);
  includes(await run('collection export users --json'), [{ key: 7, value: { email: 'number@example.com' } }, { key: '7', value: { email: 'text@example.com' } }]);
  includes(await run('collection export secrets --json'), [{ key: 1, value: { $encrypted: true } }]);
  await run('collection get users 8', 3);

  includes(await run('queue dead mails --limit 1 --json'), [{ id: 'a', attempts: 1, error: 'mailbox full', code: 'MAIL_FULL', failedAt: Number, data: { to: 'a' } }]);
  includes(await run('queue retry mails a absent --json', 3), [{ count: 1, missing: ['absent'] }]);
  includes(await run('queue discard mails b --yes --json'), [{ count: 1, missing: [] }]);
  includes(await run('queue list --json'), [{ name: 'mails', waiting: 1, delayed: 0, running: 0, dead: 2 }]);
  includes([await run('queue retry mails --all --json'), await run('queue discard mails --all --yes --json')], [[{ count: 2 }], [{ count: 0 }]]);
}

await holds('collections and queues of a closed directory', async () => {
  const dataDir = freshFolder();
  {
    await using db = await open(dataDir, QUIET);
    await fill(db);
  }
  await useCollectionsAndQueues('--data-dir', dataDir);
});

await holds('collections, queues and the console beside an application', async () => {
  const dataDir = freshFolder();
  await using db = await open(dataDir, QUIET);
  await fill(db);
  await useCollectionsAndQueues('--data-dir', dataDir);

  const child = spawn(process.execPath, [...process.execArgv, binaryOfHtkvctl(), 'console', '-d', dataDir, '--port', '0', '--json', '--quiet'], { env: { ...process.env, HTKV_CONFIG: '' }, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  try {
    const { url, mode } = JSON.parse((await createInterface(child.stdout)[Symbol.asyncIterator]().next()).value);
    const { origin, hostname, pathname } = new URL(url);
    assert.deepEqual([mode, hostname], ['joined', '127.0.0.1']);
    await ask(origin, `GET ${pathname}`, { status: 200, headers: { 'content-type': /^text\/html/ } });
    await ask(origin, 'GET /entries', { status: 401 });
  } finally {
    child.kill('SIGINT');
  }
  includes(await exited, { 0: 130 });
});

await holds('collections, queues and the console of a server, with a token', async () => {
  const env = { DATA_DIR: freshFolder(), HTKV_MASTER_KEY: '11'.repeat(32) };
  const token = (await htkvServer(['init'], env)).out.trim();
  await withServer([], env, async ({ url }) => {
    await assert.rejects(open(url), { code: 'SERVER_TOKEN' });
    await using db = await open(url, { token });
    await fill(db);
    await useCollectionsAndQueues('--url', url, '--token', token);
    includes(await ctl(`console --json --url ${url}`), [{ url: String, mode: 'server' }]);
  });
});

await holds('a backup of `open` in a bucket', async () => {
  const [bucket, dataDir] = [await serveListedBucket(), freshFolder()];
  const { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey } = bucket.credentials;
  const backup = { to: 's3://cold/shop', s3: { endpoint: bucket.url, region: 'here', addressing: 'path', credentials: { accessKeyId, secretAccessKey } } };
  for (const starts of [1, 2]) {
    await using db = await open(freshFolder(), { ...QUIET, backup });
    assert.equal(await db.update('starts', (count = 0) => count + 1), starts);
  }
  const run = (line, ...more) => ctl(`${line} --from ${backup.to} --endpoint ${bucket.url} --region here --addressing path --json`, more, { env: bucket.credentials });
  const [first, second] = await run('backups list');
  includes(second, { parent: first.line, status: 'current' });
  includes(await run(`backups prune --line ${second.line} --dry-run`), [{ lines: [second.line], objects: Number, bytes: Number, warnings: Array }]);
  await ctl('put other 1 -d', [dataDir]);
  includes(await run('restore --key-prefix collections/htkv.values/ --yes', '-d', dataDir), [{ written: 1, deleted: 0 }]);
  assert.equal(JSON.parse(await ctl('collection get htkv.values starts -d', [dataDir])), 2);
});

await holds('import --format', async () => {
  const dataDir = join(freshFolder(), 'new');
  await ctl('import --format cloudflare -d', [dataDir], { stdin: '[{"key":"a","value":"MQ==","base64":true}]' });
  assert.equal(await ctl('get a -d', [dataDir]), '1');
});

await holds('serving the store of a database, and a view', async () => {
  await using db = await open(freshFolder(), QUIET);
  await using server = await serveStore({ store: db.store, ...LOOPBACK });
  await ask(server.url, 'PUT /values/a', { status: 201 }, { body: '1' });
  await ask(server.url, 'POST /admin/flush', { status: 200 });
  for (const path of ['/health', '/health/ready']) await ask(server.url, `GET ${path}`, { status: 200, json: { status: 'healthy' } });
  await ask(server.url, 'GET /stats', { status: 200, json: { disk_size_bytes: Number } });
  await ask(server.url, 'GET /metrics', { text: /^htkv_log_bytes /m });
  await ask(server.url, 'POST /import', { status: 400 }, { body: '--x\r\n\r\n{"key":"b","value":"1"}\r\n--x--\r\n', headers: { 'content-type': 'multipart/form-data; boundary=x' } });

  await using engine = await openEngine(freshFolder());
  await using partial = await serveStore({ store: prefixed(engine, 'tenant/'), ...LOOPBACK });
  await ask(partial.url, 'GET /entries', { status: 200, headers: { 'htkv-partial-store': 'true' } });
});
finish();
