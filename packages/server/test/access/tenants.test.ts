/** Proves that the holder of a narrow API key cannot take from other keys, learn about them, or get past a condition. */
import { once } from 'node:events';
import { request as sendRequest, type ClientRequest, type IncomingMessage } from 'node:http';

import { systemTime, until } from '@htkv/development/real-time';
import { expect, onTestFinished, test, vi } from 'vitest';

import { servedWithKeys, type Key, type ServedWithKeys } from '../with-keys.ts';

/** Resolves when the server has read the headers of the request. Its body stays open. */
async function begin(
  { url }: ServedWithKeys,
  { headers }: Key,
  line: string,
  bytes: number,
): Promise<ClientRequest> {
  const [method, path] = line.split(' ');
  const more = { 'content-type': 'application/json', 'content-length': bytes, expect: '100-continue' };
  const begun = sendRequest(url + path, { method, headers: { ...headers, ...more }, agent: false });
  begun.on('error', () => undefined).flushHeaders();
  onTestFinished(() => void begun.destroy());
  await once(begun, 'continue');
  return begun;
}

async function statusOf(begun: ClientRequest): Promise<number | undefined> {
  return ((await once(begun, 'response')) as [IncomingMessage])[0].statusCode;
}

function logLines(): string[] {
  const lines: string[] = [];
  const write = vi.spyOn(process.stderr, 'write').mockImplementation((line) => lines.push(String(line)) > 0);
  onTestFinished(() => write.mockRestore());
  return lines;
}

test('a key for a namespace cannot raise the versions of the store', async () => {
  await using server = await servedWithKeys();
  await server.admin.send('PUT /ns/n', {});
  const key = await server.keyWith('admin@n');
  const commands = [{ type: 'delete', key: 'none', version: 2 ** 52 }];
  expect((await key.send('POST /ns/n/batch', { commands })).status).toBe(400);
  expect(server.engine.latestVersion()).toBeLessThan(100);
});

test('a stalled upload ends when its key is revoked or narrowed', async () => {
  await using server = await servedWithKeys();
  const [reader, admin] = [await server.keyWith('read:a/'), await server.keyWith('admin')];
  const statuses = [
    statusOf(await begin(server, reader, 'POST /read', 1_000_000)),
    statusOf(await begin(server, admin, 'PUT /ns/n', 2)),
  ];
  await server.auth.revokeApiKey(reader.keyId);
  await server.auth.updateApiKey(admin.keyId, { scopes: ['write'] });
  expect(await Promise.all(statuses)).toEqual([401, 403]);
});

test('a key may hold all memory for bodies until another key needs some', async () => {
  await using server = await servedWithKeys({ limits: { memoryBytes: 500_000 } });
  const [greedy, other] = [await server.keyWith('read:a/'), await server.keyWith('write:b/')];
  await greedy.send('GET /count?prefix=a/');
  const stalled = [
    await begin(server, greedy, 'POST /read', 250_000),
    await begin(server, greedy, 'POST /read', 250_000),
  ];
  expect((await greedy.send('POST /read', { keys: ['a/'.repeat(40_000)] })).status).toBe(503);
  expect((await other.send('PUT /values/b/1', 'x'.repeat(100_000))).status).toBe(201);
  await until(() => stalled[1]!.destroyed);
  expect(stalled[0]!.destroyed).toBe(false);
  stalled[0]!.destroy();
});

test('a key may hold all watches until another key needs one', async () => {
  await using server = await servedWithKeys({ limits: { watches: 2 } });
  const [greedy, other] = [await server.keyWith('read:a/'), await server.keyWith('read:b/')];
  const responses: Response[] = [];
  for (const [{ headers }, prefix] of [
    [greedy, 'a/'],
    [greedy, 'a/'],
    [greedy, 'a/'],
    [other, 'a/'],
    [other, 'b/'],
    [other, 'b/'],
    [greedy, 'a/'],
  ] as const) {
    responses.push(await fetch(`${server.url}/watch?prefix=${prefix}`, { headers }));
  }
  expect(responses.map(({ status }) => status)).toEqual([200, 200, 503, 403, 200, 503, 503]);
  await expect(responses[1]!.text()).rejects.toThrow('terminated');
});

test('no timestamp makes a condition hold', async () => {
  await using server = await servedWithKeys();
  const { admin, engine } = server;
  const [past, future] = [systemTime() - 600_000, systemTime() + 600_000];
  const set = async (key: string, more: object): Promise<unknown> =>
    (await admin.send('POST /batch', { commands: [{ type: 'set', key, value: 'mine', ...more }] })).json;
  await admin.send('PUT /values/lock?ttl=300', 'held');
  await set('lease', { version: 1000, timestamp: past, expiresAt: past + 1000 });
  const conflict = { outcomes: ['conflict'] };
  expect(await set('lock', { ifAbsent: true, timestamp: future })).toMatchObject(conflict);
  expect(await set('lease', { ifVersion: 1000, timestamp: past })).toMatchObject(conflict);
  expect(await set('lease', { ifPresent: true, timestamp: past })).toMatchObject(conflict);
  const entry = JSON.stringify({ key: 'lock', value: 'mine', version: 9999, timestamp: future });
  await admin.send('POST /import?keepVersions=true', entry, { 'if-none-match': '*' });
  expect(engine.getString('lock')).toBe('held');

  await set('lock', { ifPresent: true, timestamp: past });
  await set('new', { ifAbsent: true, timestamp: past });
  await set('plain', { timestamp: future });
  expect(['lock', 'new', 'plain'].map((key) => engine.getEntry(key)?.timestamp)).toEqual([
    past,
    past,
    future,
  ]);
});

test('a token in a path or a parameter does not reach the log', async () => {
  const lines = logLines();
  await using server = await servedWithKeys({ logLevel: 'debug' });
  const { keyId, headers } = await server.keyWith('read');
  const token = headers.authorization.slice('Bearer '.length);
  const secret = token.slice(keyId.length + 1);
  const escaped = secret.replaceAll(/./g, (digit) => `%${digit.charCodeAt(0).toString(16)}`);
  for (const given of [token, secret, `${keyId}%2E${secret}`, `${keyId}.${escaped}`]) {
    await server.admin.send(`DELETE /admin/keys/${given}`);
    await server.admin.send(`GET /count?prefix=%01${given}`);
  }
  await until(() => lines.filter((line) => line.includes('"msg":"request"')).length === 8);
  expect(lines.map((line): unknown => JSON.parse(line))).toContainEqual(
    expect.objectContaining({ audit: 'administration', keyId }),
  );
  for (const form of [secret, escaped]) expect(lines.join('')).not.toContain(form.slice(-20));
});

test('a key without a scope for a namespace cannot tell whether it exists', async () => {
  await using server = await servedWithKeys();
  await server.admin.send('PUT /ns/shop', {});
  const key = await server.keyWith('write:a/', 'read@own:a/');
  for (const line of ['GET /ns/*/count', 'GET /ns/*/watch', 'PUT /ns/*/values/a', 'GET /ns/*']) {
    const headers = { 'idempotency-key': 'k' };
    const there = await key.send(line.replace('*', 'shop'), undefined, headers);
    const absent = await key.send(line.replace('*', 'none'), undefined, headers);
    expect([there.status, absent.status, absent.text], line).toEqual([403, 403, there.text]);
  }
  expect((await key.send('GET /ns/own/count?prefix=a/')).status).toBe(404);
});

test('an Idempotency-Key is not for the same bytes with another type', async () => {
  await using server = await servedWithKeys();
  const put = async (type: string): Promise<number> =>
    (await server.admin.send('PUT /values/k', 'x', { 'idempotency-key': 'k', 'content-type': type })).status;
  expect([await put('text/plain'), await put('image/png'), await put('text/plain')]).toEqual([201, 422, 201]);
});

test('an aborted import and a call that the store lacks are not logged as errors', async () => {
  const lines = logLines();
  await using server = await servedWithKeys({ logLevel: 'debug' });
  const importing = await begin(server, server.admin, 'POST /import', 1000);
  importing.write('{"key":"i","value":"1"}\n');
  expect((await server.admin.send('GET /admin/tier')).status).toBe(501);
  importing.destroy();
  await until(() => lines.some((line) => line.includes('entries were imported')));
  expect(lines.filter((line) => line.includes('"level":50'))).toEqual([]);
});
