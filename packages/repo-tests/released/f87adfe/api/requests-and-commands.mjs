/** Uses the routes, parameters and variables that the server has gained, and the new commands and options of htkvctl. */
import { FAR, finish, freshFolder, holds, includes, loadFirst } from '../lib/earlier.mjs';

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { serveListedBucket } from '../lib/bucket.mjs';

const { htkvctl } = await loadFirst('lib/htkvctl.mjs');
const { clientOf, withServer } = await loadFirst('5900646/lib/server.mjs');
const { ClusterStore } = await import('hightower-kv/cluster');
const { MemoryLog } = await import('hightower-kv/cluster/testing');
const { openShared, serveStore } = await import('hightower-kv/server');

const LONG = 'v'.repeat(1000);
const freshPath = () => join(freshFolder(), 'new');

/** `more` are words that may have blanks. */
async function ctl(line, more = [], { code = 0, ...options } = {}) {
  const { code: exit, out, err, lines } = await htkvctl([...line.split(' '), ...more], options);
  assert.equal(exit, code, `htkvctl ${line}: ${err}`);
  return line.includes('--json') ? JSON.parse(lines.at(-1)) : out.toString();
}

const askerOf = (url) => async (line, expected, options) => {
  const response = await clientOf(url)(line, options);
  includes(response, expected, `${line} (${response.status} ${response.text.slice(0, 200)})`);
  return response;
};

await holds('routes of keys', () =>
  withServer(['--trust-local'], { DATA_DIR: freshFolder(), WATCH_HISTORY_SECONDS: '60', WATCH_HISTORY_MB: '64' }, async ({ url }) => {
    const ask = askerOf(url);
    const [ifAbsent, expiring] = [{ 'if-none-match': '*' }, { 'htkv-expires-at': `${FAR}` }];
    await ask('PUT /ns/shop', { status: 201 }, { body: { maxTotalSize: 1000 } });
    await ask('GET /ns/shop', { json: { maxTotalSize: 1000 }, headers: { 'x-request-id': String } });
    await ask('PUT /count', { status: 405, json: { code: 'SERVER_METHOD' } });
    for (const base of ['', '/ns/shop']) {
      await ask(`PUT ${base}/kv/a?expires=${FAR}&durability=os`, { status: 201 }, { body: { value: '1' }, headers: ifAbsent });
      await ask(`PUT ${base}/kv/a?ttl=60`, { status: 412 }, { body: { value: '2' }, headers: ifAbsent });
      const { etag } = (await ask(`GET ${base}/values/a`, { text: '1', headers: expiring })).headers;
      const waiting = ask(`GET ${base}/values/a?wait=50`, { text: '2' }, { headers: { 'if-none-match': etag } });
      await ask(`POST ${base}/counters/a?ttl=600`, { status: 200 }, { headers: { 'if-match': etag } });
      await waiting;
      await ask(`DELETE ${base}/kv/a?durability=os`, { status: 412 }, { headers: { 'if-match': etag } });
      const records = { body: gzipSync('[{"id":"b","name":["Ada"]}]'), headers: { 'content-encoding': 'gzip' } };
      await ask(`POST ${base}/import?key=id&value=name&jsonValues=true&expires=${FAR}`, { json: { imported: 1 } }, records);
      await ask(`GET ${base}/values/b`, { text: '["Ada"]', headers: expiring });
      await ask(`POST ${base}/entries`, { json: { entries: [{ key: 'b' }], ...(base === '' && { sequence: Number }) } }, { body: { gt: 'a' } });
      await ask(`GET ${base}/count?limit=1`, { json: { count: 1 } });
      await ask(`GET ${base}/watch?since=0&values=false&expiry=true`, { text: /^data: (?!.*"value").*"key":"a"/m }, { until: /"key".*\n/ });
      await ask(`PUT ${base}/values/c`, { status: 201 }, { body: '<p>', headers: { 'content-type': 'text/html' } });
      await ask(`GET ${base}/export?prefix=c`, { text: /"contentType":"text\/html"/ });
    }
  }),
);

await holds('commands on a directory', async () => {
  const [dataDir, salvaged] = [freshFolder(), freshPath()];
  {
    await using shared = await openShared({ dataDir });
    await ctl('import - --key id --value name -d', [dataDir], { stdin: '[{"id":"a","name":"Ada"},{"id":"b","name":"Bob"}]' });
    assert.equal(await shared.count(), 2);
  }
  await ctl('delete --prefix b --all --yes -d', [dataDir]);
  includes(await ctl('reset-clock --json -d', [dataDir]), { setBackMs: 0 });
  await ctl('salvage --max-log-gb 128', [dataDir, salvaged]);
  assert.equal(await ctl('get a -d', [salvaged]), 'Ada');
  await ctl('has b -d', [salvaged], { code: 3 });
});

await holds('the cold tier', async () => {
  const [bucket, dataDir, backup, restored] = [await serveListedBucket(), freshFolder(), freshPath(), freshPath()];
  const reading = `--endpoint ${bucket.url} --bucket cold --prefix app/ --region here --addressing path --cache-size 1MiB --read-timeout 60s`;
  const writing = `${reading} --conditional-writes true --encryption aws:kms --kms-key-id key --keep hot: --value-min 500 --keep-garbage never --erase-within 1d --namespaces false --object-size 1MiB --write-timeout 60s`;
  const tiered = (line, ...more) => ctl(line, [...more, '-d', dataDir], { env: bucket.credentials });
  await ctl('import - -d', [dataDir], { stdin: JSON.stringify({ a: LONG, 'hot:a': LONG, short: LONG.slice(600) }) });
  includes(await tiered(`tier migrate --json --older-than 0s --disk-max 1GiB ${writing}`), { values: 1 });
  const nothing = { objectsRemoved: 0, bytesRemoved: 0, objectsEmptied: 0 };
  const JOBS = { 'take-over': { orphans: 0 }, collect: nothing, erase: nothing };
  for (const [job, report] of Object.entries(JOBS)) includes(await tiered(`tier ${job} --json ${writing}${job === 'erase' ? ' --yes' : ''}`), report);
  await tiered(`backup --with-values ${reading}`, backup);
  await ctl(`restore ${reading}`, [backup, restored], { env: bucket.credentials });
  assert.equal(await ctl('get a -d', [restored]), LONG);

  await withServer([], { DATA_DIR: dataDir, ...bucket.env, TIER_INTERVAL: '0', TIER_RETURN_AT_READ: '0' }, async ({ url }) => {
    const ask = askerOf(url);
    await ask('GET /admin/tier', { json: { objects: 1, values: 1, valueBytes: 1000 } });
    for (const [job, json] of Object.entries({ ...JOBS, migrate: { values: 0 }, 'verify?quick=true': { damages: [] } })) await ask(`POST /admin/tier/${job}`, { status: 200, json });
    includes(await ctl(`tier status --json --url ${url}`), { values: 1 });
    includes(await ctl(`tier verify --quick --json --url ${url}`), { damages: [] });
    const [{ bytes }, copy] = [await ask('GET /admin/backup?withValues=true', { status: 200 }), freshPath()];
    await ctl('restore -', [copy], { stdin: bytes });
    assert.equal(await ctl('get a -d', [copy]), LONG);
  });
});

await holds('a cluster', async () => {
  const [log, dataDir] = [new MemoryLog(), freshFolder()];
  {
    await using store = await ClusterStore.open({ log, dataDir, node: 'one', member: true, create: {} });
    await using other = await ClusterStore.open({ log, dataDir: freshFolder(), node: 'two', member: true });
    await using server = await serveStore({ store, host: '127.0.0.1', port: 0, logLevel: 'silent' });
    const ask = askerOf(server.url);
    const { headers } = await ask('PUT /values/a', { status: 201, headers: { 'htkv-position': /./ } }, { body: '1' });
    await ask('GET /values/a', { text: '1' }, { headers: { 'htkv-consistency': 'local', 'htkv-after': headers['htkv-position'] } });
    const status = { nodes: ['one', 'two'].map((node) => ({ node, state: String, position: Number, valuesElsewhere: 0 })), absent: [] };
    await ask('GET /cluster', { json: status });
    includes(await ctl(`cluster status --json --url ${server.url}`), status);
    const { text } = await ask('GET /metrics', { status: 200 });
    const METRICS = 'silence_seconds lag_records waiting_commits log_bytes log_max_bytes members short_of_space values_elsewhere values_fetched_total values_dropped_total';
    for (const name of METRICS.split(' ')) assert.ok(text.includes(`# TYPE htkv_cluster_${name} `), name);
    await ctl(`cluster remove two --url ${server.url}`);
    await ask('DELETE /cluster/nodes/nobody', { status: 404 });
    await other.reach();
    assert.deepEqual(other.members, ['one']);
  }
  includes(await ctl('cluster leave --delete-missing --yes --json', [dataDir]), { position: Number, valuesRestored: 0, deletedKeys: [] });
  await ctl('put b 2 -d', [dataDir]);
});
finish();
