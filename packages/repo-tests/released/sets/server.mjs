/** The `DATA_DIR` of a server, written through HTTP alone, and the backup and the exports that it has sent. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { createArgon2AesGcmAuth } from 'hightower-kv/auth';
import { StorageManager } from 'hightower-kv/namespaces';
import { serveStore } from 'hightower-kv/server';

import { includes } from '../lib/checks.mjs';
import { openEngine } from '../lib/contents.mjs';
import { FAR } from '../lib/describe.mjs';
import { htkvctl } from '../lib/htkvctl.mjs';
import { clientOf, htkvServer, withServer } from '../lib/server.mjs';

const MASTER_KEY = '44'.repeat(32);
const once = (name, more) => ({ headers: { 'idempotency-key': name }, ...more });

/** Writes that a client sends again after the upgrade. */
const REPEATED = [
  ['POST /counters/visits?by=5', once('count')],
  ['PUT /values/once', once('put', { body: 'made once' })],
  ['POST /batch', once('batch', { body: { commands: [{ type: 'set', key: 'batched', value: '1', ifAbsent: true }] } })],
  ['DELETE /entries?prefix=old:', once('clear')],
  ['POST /ns/shop/counters/sold?by=2', once('in a namespace')],
];

/** By scope: a request that it allows, and one that it does not. */
const SCOPES = {
  read: ['GET /ns/shop/values/orders/1', 'PUT /values/no'],
  write: ['DELETE /values/absent', 'GET /admin/users'],
  'read:pages/': ['GET /values/pages/index', 'GET /values/once'],
  'write@shop:orders/': ['GET /ns/shop/values/orders/1', 'GET /ns/shop/values/sold'],
};

async function write(folder) {
  const env = { DATA_DIR: join(folder, 'store'), HTKV_MASTER_KEY: MASTER_KEY };
  const admin = (await htkvServer(['init'], env)).out.trim();
  return withServer([], env, async ({ url }) => {
    const send = async (line, options) => {
      const answer = await clientOf(url, admin)(line, options);
      assert.ok(answer.status < 300, `${line}: ${answer.text}`);
      return answer;
    };
    const typed = (body, type) => ({ body, headers: { 'content-type': type } });
    const { etag } = (await send('PUT /values/pages/index', typed('<h1>Hello</h1>', 'text/html; charset=utf-8'))).headers;
    await send(`PUT /values/pages/logo?expires=${FAR}`, typed(Uint8Array.of(137, 80, 0), 'image/png'));
    await send('PUT /values/retyped', typed('{}', 'application/json'));
    await send('PUT /kv/retyped', { body: { value: 'without its type' } });
    for (const key of ['old:1', 'old:2']) await send(`PUT /values/${key}`, { body: key });
    await send('PUT /ns/shop', { body: { maxKeys: 2, maxValueSize: 100 } });
    await send('PUT /ns/shop/values/orders/1', { body: 'an order' });
    const { userId } = (await send('POST /admin/users', { body: { username: 'ada', password: 'correct horse battery staple' } })).json;
    const tokens = { admin };
    for (const scope of [...Object.keys(SCOPES), 'revoked']) {
      const { keyId, token } = (await send(`POST /admin/users/${userId}/keys`, { body: { label: scope, scopes: [scope in SCOPES ? scope : 'read'] } })).json;
      if (scope === 'revoked') await send(`DELETE /admin/keys/${keyId}`);
      tokens[scope] = token;
    }
    const answers = [];
    for (const [line, options] of REPEATED) answers.push(await send(line, options).then(({ status, json }) => ({ status, json })));
    const { cursor } = (await send('GET /entries?prefix=pages/&limit=1')).json;
    const lastEventId = /^id: (.+)\nevent: set/m.exec((await send('GET /watch?prefix=pages/&since=0', { until: /data: / })).text)[1];
    mkdirSync(join(folder, 'files'));
    const downloads = { 'server.backup': '/admin/backup', 'pages.jsonl': '/export?prefix=pages/', 'pages.cbor': '/export?prefix=pages/&format=cbor' };
    for (const [name, path] of Object.entries(downloads)) writeFileSync(join(folder, 'files', name), (await send(`GET ${path}`)).bytes);
    return { config: {}, writtenAt: Date.now(), tokens, etag, cursor, lastEventId, answers };
  });
}

async function checkServed(url, { tokens, etag, cursor }) {
  const send = clientOf(url, tokens.admin);
  includes(await send('GET /values/pages/index'), { text: '<h1>Hello</h1>', headers: { 'content-type': 'text/html; charset=utf-8', etag } });
  includes(await send('GET /values/pages/logo'), { bytes: [137, 80, 0], headers: { 'content-type': 'image/png', 'htkv-expires-at': `${FAR}` } });
  includes(await send('GET /values/retyped'), { text: 'without its type', headers: { 'content-type': 'application/octet-stream' } });
  includes(await send('GET /values/visits'), { text: '5' });
  includes(await send('GET /count'), { json: { count: 6 } });
  includes(await send(`GET /entries?prefix=pages/&cursor=${cursor}`), { json: { entries: [{ key: Buffer.from('pages/logo').toString('base64') }] } });
  includes(await send('GET /ns/shop'), { json: { maxKeys: 2, maxValueSize: 100, keyCount: 2 } });
  includes(await send('GET /ns/shop/entries'), { json: { entries: [{ key: 'orders/1', value: 'an order' }, { key: 'sold', value: '2' }] } });
  includes(await send('PUT /ns/shop/values/third', { body: '' }), { json: { code: 'NAMESPACES_FULL' } });
  assert.deepEqual((await send('GET /admin/users')).json.users.map(({ username }) => username).sort(), ['ada', 'admin']);
  includes(await clientOf(url, tokens.revoked)('GET /count'), { status: 401 });
  for (const [scope, [allowed, refused]] of Object.entries(SCOPES)) {
    assert.ok(![401, 403].includes((await clientOf(url, tokens[scope])(allowed)).status), `${scope} allows ${allowed}`);
    includes(await clientOf(url, tokens[scope])(refused), { status: 403 }, `${refused} with ${scope}`);
  }
}

/** Answers are kept for ten minutes, so the engine gets the time of then. */
async function checkRepeated(dataDir, { writtenAt, tokens, answers }) {
  await using store = await openEngine(dataDir, { clock: () => writtenAt + 1000 });
  await using namespaces = await StorageManager.open({ store });
  const auth = createArgon2AesGcmAuth(store, Buffer.from(MASTER_KEY, 'hex'));
  await using server = await serveStore({ store, namespaces, auth, port: 0, logLevel: 'silent' });
  const send = clientOf(server.url, tokens.admin);
  for (const [index, [line, options]] of REPEATED.entries()) {
    includes(await send(line, options), { ...answers[index], headers: { 'idempotency-replayed': 'true' } }, line);
  }
  includes(await send('POST /counters/other', once('count')), { status: 422, json: { code: 'SERVER_KEY_REUSED' } });
  assert.equal(await auth.verifyPassword('ada', 'correct horse battery staple'), true);
  await auth.settled();
}

async function check(folder, expected) {
  const at = (name) => join(folder, 'files', name);
  await checkRepeated(join(folder, 'store'), expected);
  await withServer([], { DATA_DIR: join(folder, 'store'), HTKV_MASTER_KEY: MASTER_KEY }, async ({ url }) => {
    await checkServed(url, expected);
    const headers = { 'last-event-id': expected.lastEventId };
    const { text } = await clientOf(url, expected.tokens.admin)('GET /watch?prefix=pages/', { headers, until: /data: .*\n/ });
    includes(JSON.parse(/^data: (.*)$/m.exec(text)[1]), { value: 'iVAA', expiresAt: FAR }, 'the change behind an id that a client has kept');
  });
  assert.equal((await htkvctl(['restore', at('server.backup'), join(folder, 'restored')])).code, 0);
  await withServer([], { DATA_DIR: join(folder, 'restored'), HTKV_MASTER_KEY: MASTER_KEY }, async ({ url }) => {
    await checkServed(url, expected);
    const send = clientOf(url, expected.tokens.admin);
    for (const format of ['jsonl', 'cbor']) {
      includes(await send('DELETE /entries?prefix=pages/'), { json: { deleted: 2 } });
      includes(await send(`POST /import?format=${format}`, { body: readFileSync(at(`pages.${format}`)) }), { json: { imported: 2 } });
      includes(await send('GET /values/pages/logo'), { bytes: [137, 80, 0], headers: { 'htkv-expires-at': `${FAR}` } });
    }
  });
}

export const sets = {
  server: { about: 'media types, answers to `Idempotency-Key`, a namespace, users, scoped API keys, a cursor, an event id; stopped; its backup and exports', write, check },
};
