/** Proves that a request reaches nothing beyond its scope, and that a long one ends when its permission does. */
import { once } from 'node:events';
import { request as sendRequest, type ClientRequest, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';

import { systemTime, until } from '@htkv/development/real-time';
import { expect, onTestFinished, test, vi } from 'vitest';

import { request } from '../request.ts';
import { servedWithKeys, type Key, type ServedWithKeys } from '../with-keys.ts';

/** A request whose body stays open unless the caller ends it. */
function begin({ url }: ServedWithKeys, { headers }: Key, line: string, more: object = {}): ClientRequest {
  const [method, path] = line.split(' ');
  const begun = sendRequest(url + path, { method, headers: { ...headers, ...more }, agent: false });
  begun.on('error', () => undefined).flushHeaders();
  onTestFinished(() => void begun.destroy());
  return begun;
}

async function responseOf(begun: ClientRequest): Promise<IncomingMessage> {
  return ((await once(begun, 'response')) as [IncomingMessage])[0];
}

test('no given version uses up those of the store, and no timestamp is far ahead', async () => {
  await using server = await servedWithKeys();
  const narrow = await server.keyWith('write:tmp/');
  const set = async (key: Key, stamps: object): Promise<number[]> => {
    const entry = { key: 'tmp/x', value: '', ...stamps };
    const batch = await key.send('POST /batch', { commands: [{ type: 'set', ...entry }] });
    return [batch.status, (await key.send('POST /import?keepVersions=true', JSON.stringify(entry))).status];
  };
  for (const key of [narrow, server.admin])
    expect(await set(key, { version: 2 ** 53 - 4 })).toEqual([400, 400]);
  expect(await set(narrow, { timestamp: systemTime() * 1000 })).toEqual([400, 400]);
  expect(await set(narrow, { version: systemTime() + 3_600_000 })).toEqual([400, 400]);
  expect(server.engine.latestVersion()).toBeLessThan(100);
  expect(await set(narrow, { version: systemTime(), timestamp: systemTime() })).toEqual([200, 200]);
  expect(await set(await server.keyWith('write'), { version: 2 ** 52 })).toEqual([200, 200]);
  expect(await set(server.admin, { version: 2 ** 52 + 1000 })).toEqual([200, 200]);
  // Above every fixed bound for this key, but the next version of the store.
  expect(await set(narrow, { version: server.engine.latestVersion() + 1 })).toEqual([200, 200]);
  for (const member of [{ system: 'http/type' }, { move: 'outside' }]) {
    expect(
      (await narrow.send('POST /batch', { commands: [{ type: 'set', key: 'tmp/x', value: '', ...member }] }))
        .status,
    ).toBe(400);
  }
});

test('a store whose versions were used up takes writes, types and revocations', async () => {
  await using server = await servedWithKeys({}, { wrapVersions: true });
  const { engine, admin } = server;
  const spoiled = await server.keyWith('write');
  const version = Number.MAX_SAFE_INTEGER;
  const record = `auth/apikey/${spoiled.keyId}`;
  await engine.submitBatch([
    { type: 'set', key: 'doc', value: '', version },
    { type: 'set', key: record, value: engine.get(record)!, version },
  ]);
  expect((await admin.send('PUT /values/doc', {}, { 'if-match': `"${version}"` })).status).toBe(204);
  expect((await admin.send('GET /values/doc')).headers.get('content-type')).toBe('application/json');
  expect((await admin.send(`DELETE /admin/keys/${spoiled.keyId}`)).status).toBe(204);
  expect((await spoiled.send('GET /count')).status).toBe(401);
});

test('a long body is refused before it is sent, if its caller may not write it', async () => {
  await using server = await servedWithKeys();
  const [reader, narrow] = [await server.keyWith('read'), await server.keyWith('write:tmp/')];
  const long = { 'content-length': 100_000_000, 'content-type': 'application/json' };
  for (const [key, line] of [
    [reader, 'POST /batch'],
    [reader, 'POST /import'],
    [narrow, 'PUT /values/other'],
    [narrow, 'POST /ns/shop/read'],
  ] as const) {
    expect((await responseOf(begin(server, key, line, long))).statusCode, line).toBe(403);
  }
  const conditions = [{ key: 'x'.repeat(60_000) }, { key: 'y'.repeat(60_000) }];
  expect((await reader.send('POST /batch', { commands: [], conditions })).json).toMatchObject({
    applied: true,
  });
  expect(
    (await narrow.send('POST /batch', { commands: [{ type: 'set', key: 'tmp/', value: 'x'.repeat(9e6) }] }))
      .status,
  ).toBe(200);
});

const LOSSES = {
  revoked: ({ auth }, keyId) => auth.revokeApiKey(keyId),
  narrowed: ({ auth }, keyId) => auth.updateApiKey(keyId, { scopes: ['write:other/'] }),
} satisfies Record<string, (server: ServedWithKeys, keyId: string) => Promise<unknown>>;

test.for(['revoked', 'narrowed'] as const)('long requests end when their key is %s', async (loss) => {
  await using server = await servedWithKeys();
  const { engine } = server;
  // More than the sockets take, so that clients that do not read keep their responses from ending.
  for (let index = 0; index < 24; index += 1)
    engine.putSync(`big/${index}`, new Uint8Array(2 ** 20).fill(65));
  const key = await server.keyWith('admin');
  const open = (line: string, headers?: object): Promise<IncomingMessage> =>
    responseOf(begin(server, key, line, headers).end());
  const [idle, busy] = [await open('GET /watch?prefix=idle/'), await open('GET /watch?prefix=busy/')];
  const stalled = [
    await open('GET /export'),
    await open('GET /admin/backup'),
    await open('GET /watch?since=0'),
  ];
  const waiting = open('GET /values/busy/1?wait=600');
  const [importing, uploading] = [begin(server, key, 'POST /import'), begin(server, key, 'PUT /values/late')];
  const responses = [waiting, responseOf(importing), responseOf(uploading)];
  importing.write('{"key":"late","value":""}\n');
  const inFlight = async (): Promise<number> =>
    Number(/_in_flight (\d+)/.exec((await server.admin.send('GET /metrics')).text)![1]);
  await until(async () => (await inFlight()) === 9);

  await LOSSES[loss](server, key.keyId);
  await engine.put('busy/1', 'written later');
  const [status, code] = loss === 'revoked' ? [401, 'SERVER_TOKEN'] : [403, 'SERVER_FORBIDDEN'];
  for (const watch of [idle, busy])
    expect(await text(watch)).toMatch(new RegExp(`^(id: \\d+\\n\\n)+event: error\\n.*${code}`));
  for (const response of responses) expect((await response).statusCode).toBe(status);
  await until(async () => (await inFlight()) === 1);
  for (const response of stalled) await expect(text(response)).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect(engine.has('late')).toBe(false);
});

test('a watch takes its token from the query, and no other route does', async () => {
  await using server = await servedWithKeys();
  const query = `access_token=${server.admin.headers.authorization.slice('Bearer '.length)}`;
  const watch = await fetch(`${server.url}/watch?${query}`);
  await watch.body!.cancel();
  expect([watch.status, (await request(`${server.url}/stats?${query}`)).status]).toEqual([200, 401]);
});

test('the scope metrics allows /metrics alone', async () => {
  await using server = await servedWithKeys();
  const key = await server.keyWith('metrics');
  const answers = await Promise.all(
    ['/metrics', '/stats', '/count', '/ns'].map((path) => key.send(`GET ${path}`)),
  );
  expect(answers.map(({ status }) => status)).toEqual([200, 403, 403, 403]);
});

test('administration and refusals are logged with the id of their response, and without tokens or keys', async () => {
  const lines: string[] = [];
  const write = vi.spyOn(process.stderr, 'write').mockImplementation((line) => lines.push(String(line)) > 0);
  onTestFinished(() => write.mockRestore());
  await using server = await servedWithKeys({ logLevel: 'info' });
  const { admin } = server;
  const key = await server.keyWith('read');
  await admin.send('PUT /values/private', '');
  const answers = [
    await key.send('PUT /values/private', ''),
    await admin.send(`DELETE /admin/keys/${key.keyId}`),
    await key.send('GET /values/private'),
  ];
  await until(() => lines.length === 3);
  const [first, second, third] = answers.map(({ headers }) => headers.get('x-request-id'));
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
    { audit: 'refusal', reqId: first, caller: key.keyId, route: '/values/*', status: 403, ip: '127.0.0.1' },
    {
      audit: 'administration',
      reqId: second,
      caller: admin.keyId,
      method: 'DELETE',
      keyId: key.keyId,
      status: 204,
    },
    { audit: 'refusal', reqId: third, caller: null, tokenOf: key.keyId, status: 401 },
  ]);
  expect(lines.join('')).not.toMatch(/private|[0-9a-f]{64}/);
});
