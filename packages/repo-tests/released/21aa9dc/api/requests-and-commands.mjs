/** Uses the new routes and variables of the server, and the new commands and options of htkvctl. */
import { finish, freshFolder, holds, includes, loadFirst } from '../lib/earlier.mjs';

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { serveListedBucket } from '../../f87adfe/lib/bucket.mjs';

const { htkvctl } = await loadFirst('lib/htkvctl.mjs');
const { openEngine } = await loadFirst('5900646/data/contents.mjs');
const { clientOf, htkvServer, withServer } = await loadFirst('5900646/lib/server.mjs');
const { createDamagedStore } = await import('../data/damaged-store.ts');
const { ClusterStore } = await import('hightower-kv/cluster');
const { MemoryLog } = await import('hightower-kv/cluster/testing');
const { StorageManager } = await import('hightower-kv/namespaces');
const { serveStore } = await import('hightower-kv/server');

const freshPath = () => join(freshFolder(), 'new');
const [OLD_KEY, NEW_KEY] = ['11', '22'].map((byte) => byte.repeat(32));

function fileWith(content) {
  const path = freshPath();
  writeFileSync(path, content, { mode: 0o600 });
  return path;
}

/** `more` has the arguments that may contain spaces. */
async function ctl(line, more = [], { code = 0, ...options } = {}) {
  const { code: exit, out, err, lines } = await htkvctl([...line.split(' '), ...more], options);
  assert.equal(exit, code, `htkvctl ${line}: ${err}`);
  return line.includes('--json') ? JSON.parse(lines.at(-1)) : out.toString();
}

async function ask(url, line, expected, options) {
  const response = await clientOf(url)(line, options);
  includes(response, expected, `${line} (${response.status} ${response.text.slice(0, 200)})`);
  return response;
}

async function assertMetrics(url, prefix, names) {
  const { text } = await ask(url, 'GET /metrics', { status: 200 });
  for (const name of names.split(' ')) assert.ok(text.includes(`# TYPE ${prefix}${name} `), name);
}

await holds('a continuous backup in a bucket', async () => {
  const [bucket, restored] = [await serveListedBucket(), freshPath()];
  const env = { ...bucket.credentials, S3_ENDPOINT: bucket.url, BACKUP_URL: 's3://cold/shop', BACKUP_INTERVAL: '50ms', BACKUP_KEEP: 'never', HTKV_MASTER_KEY: OLD_KEY };
  await withServer(['--trust-local'], { ...env, DATA_DIR: freshFolder() }, async ({ url }) => {
    await ask(url, 'PUT /ns/shop', { status: 201 }, { body: {} });
    for (const base of ['', '/ns/shop']) await ask(url, `PUT ${base}/values/a1`, { status: 201 }, { body: `in ${base}/`, headers: { 'content-type': 'text/html' } });
    await ask(url, 'GET /health', { json: { backup: { lagMs: Number, failures: 0 } } });
    await ask(url, 'GET /stats', { json: { backup: { shipping: true, lag_ms: Number, failures: 0, gaps: 0, snapshots: Number, objects: Number, object_bytes: Number } } });
    await assertMetrics(url, 'htkv_backup_', 'lag_seconds last_success_timestamp_seconds failing failures_total gaps_total snapshots_total objects_total object_bytes_total shipping');
  });

  const listed = await ctl('backups list --json', [], { env });
  includes(listed, { line: String, begunAt: Number, ranges: [{ from: Number, to: Number }], missing: [], snapshots: Number, objects: Number, bytes: Number });
  const source = `--from s3://cold/shop --endpoint ${bucket.url} --region here --addressing path --line ${listed.line} --at ${listed.ranges[0].to} --allow-unencrypted --json`;
  const keys = ['--master-key-file', fileWith(NEW_KEY), '--old-master-key-file', fileWith(OLD_KEY)];
  const fromBackup = (line, ...more) => ctl(`${line} ${source}`, [...keys, ...more], { env: bucket.credentials });
  const report = { at: Number, line: listed.line, entries: Number, damaged: [], warnings: Array };
  includes([await fromBackup('backups verify'), await fromBackup('restore', restored)], [report, report]);
  await ctl('put a2 later -d', [restored]);
  includes(await fromBackup('restore --hex --prefix 61 --delete-others --yes', '-d', restored), { written: 1, deleted: 1 });
  assert.equal(await ctl('get a1 -d', [restored]), 'in /');
  await ctl('backups verify --at 2020-01-01T00:00:00Z', [], { env, code: 3 });

  includes(await htkvServer(['--trust-local'], { ...env, DATA_DIR: freshFolder() }), { code: 1, err: /BACKUP_UNRELATED/ });
  await withServer(['--trust-local'], { ...env, DATA_DIR: freshFolder(), BACKUP_RESTORE: 'true' }, async ({ url }) => {
    await ask(url, 'DELETE /ns/shop/values/a1', { status: 204 });
    includes(await fromBackup(`restore --prefix a --namespace shop --yes --url ${url}`), { written: 1, deleted: 0 });
    for (const base of ['', '/ns/shop']) await ask(url, `GET ${base}/values/a1`, { text: `in ${base}/`, headers: { 'content-type': /^text\/html/ } });
  });
});

await holds('a damaged store', async () => {
  const dataDir = await createDamagedStore(freshFolder());
  assert.equal(await ctl('get c --tolerate-damage -d', [dataDir]), 'value of c');
  assert.match(await ctl('export --skip-damaged -d', [dataDir]), /value of a.*\n.*value of c/);
  await ctl('backup --skip-damaged -d', [dataDir, freshPath()]);
  await ctl('salvage --strict', [dataDir, freshPath()], { code: 5 });
  await withServer([], { DATA_DIR: dataDir, TOLERATE_DAMAGE: 'true' }, async ({ url }) => {
    await ask(url, 'GET /values/b', { json: { code: 'STORAGE_CORRUPT' } });
    await ask(url, 'GET /health', { status: 200, json: { status: 'degraded', damage: Number } });
    await ask(url, 'GET /stats', { json: { damage: { 0: { file: String, offset: Number } } } });
    await ctl('restore -', [freshPath()], { stdin: (await ask(url, 'GET /admin/backup?skipDamaged=true', { status: 200 })).bytes });
  });
  await ctl('put b replaced -d', [dataDir]);
  await ctl('compact --whole -d', [dataDir]);
  await ctl('check -d', [dataDir]);
});

await holds('namespaces without a name', async () => {
  const dataDir = freshFolder();
  {
    await using store = await openEngine(dataDir);
    const storage = await StorageManager.open({ store });
    for (const name of ['one', 'two']) await (await storage.createNamespace(name)).set('a', '1');
    await storage.close();
    await store.system('namespaces').clear({ prefix: 'names/' });
  }
  await withServer([], { DATA_DIR: dataDir }, async ({ url }) => {
    const unnamed = { id: String, keyCount: 1, firstKeys: Array };
    const [kept, deleted] = (await ask(url, 'GET /admin/unnamed-namespaces', { json: { namespaces: [unnamed, unnamed] } })).json.namespaces;
    await ask(url, `PUT /admin/unnamed-namespaces/${kept.id}`, { status: 204 }, { body: { name: 'shop', maxKeys: 5 } });
    await ask(url, `DELETE /admin/unnamed-namespaces/${deleted.id}`, { status: 204 });
    await ask(url, 'GET /ns/shop/values/a', { text: '1' });
    await ask(url, 'GET /admin/unnamed-namespaces', { json: { namespaces: [] } });
  });
});

await holds('replacing the master key', async () => {
  const env = { DATA_DIR: freshFolder(), HTKV_MASTER_KEY: OLD_KEY };
  includes(await htkvServer(['init'], env), { code: 0 });
  const token = (await htkvServer(['init', '--another-key'], env)).out.trim();
  const rewrap = ({ url }) => ctl(`rewrap --url ${url} --token ${token}`);
  env.HTKV_MASTER_KEY = NEW_KEY;
  await withServer(['--old-master-key-file', fileWith(OLD_KEY)], env, () => {});
  await withServer([], { ...env, HTKV_OLD_MASTER_KEY: OLD_KEY }, rewrap);
  await withServer([], env, ({ url }) => ask(url, 'POST /admin/rewrap', { status: 200 }, { headers: { authorization: `Bearer ${token}` } }));
});

await holds('a cluster', async () => {
  await using store = await ClusterStore.open({ log: new MemoryLog(), dataDir: freshFolder(), node: 'one', member: true, create: {} });
  await using server = await serveStore({ store, host: '127.0.0.1', port: 0, logLevel: 'silent' });
  const { url } = server;
  await ask(url, 'PUT /values/a', { status: 202, headers: { 'preference-applied': 'respond-async' } }, { body: '1', headers: { prefer: 'respond-async' } });
  await ask(url, 'GET /values/a', { text: '1' });
  await ask(url, 'POST /cluster/reset-clock', { status: 200, json: { setBackMs: Number } });
  includes(await ctl(`reset-clock --json --url ${url}`), { setBackMs: Number });
  await assertMetrics(url, 'htkv_cluster_', 'members_absent members_differing values_missing copies_missing keys_mended_total lease_reads_total');
});
finish();
