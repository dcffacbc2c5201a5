/** Proves that `htkvctl --url` does with a running server what it does with a directory, and says what a server does not do. */
import { Buffer } from 'node:buffer';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { createArgon2AesGcmAuth, type AuthService } from '@htkv/auth';
import { SingleNodeEngine } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';

import { htkvctl } from '../htkvctl.ts';
import { addressOf, freshDirectory, start, type Completed } from '../program.ts';

interface Served extends AsyncDisposable {
  readonly url: string;
  readonly engine: SingleNodeEngine;
}

/** A server on a free port, with a store of its own. */
async function served(prepare?: (engine: SingleNodeEngine) => Promise<AuthService>): Promise<Served> {
  const dataDir = await mkdtemp(join(tmpdir(), 'htkv-server-'));
  const engine = await SingleNodeEngine.open({ dataDir });
  const auth = await prepare?.(engine);
  const server = await serveStore({ store: engine, auth, trustsLocal: true, port: 0, logLevel: 'silent' });
  const end = async (): Promise<void> => {
    await server.close();
    await engine.close();
    await rm(dataDir, { recursive: true });
  };
  return { url: server.url, engine, [Symbol.asyncDispose]: end };
}

const done = (stdout: string, stderr = ''): Completed => ({ code: 0, stdout, stderr });

describe('a server without API keys', () => {
  let server: Served;
  const at = (words: readonly string[], stdin = ''): Promise<Completed> =>
    htkvctl([...words, '--url', server.url], { stdin });

  beforeAll(async () => {
    server = await served();
  });
  afterAll(() => server[Symbol.asyncDispose]());

  test('one key is set, read and removed', async () => {
    expect(await at(['put', 'one', 'first'])).toEqual(done(''));
    expect(server.engine.getString('one')).toBe('first');
    expect(await at(['get', 'one'])).toEqual(done('first'));
    expect(await at(['has', 'one'])).toEqual(done(''));
    expect(await at(['put', '--if-absent', 'one', 'second'])).toMatchObject({ code: 6 });
    expect(await at(['delete', '--if-version', '999', 'one'])).toMatchObject({ code: 6 });
    expect(await at(['delete', 'one'])).toEqual(done(''));
    expect(server.engine.has('one')).toBe(false);
    expect(await at(['get', 'one'])).toMatchObject({ code: 3 });
    expect(await at(['delete', 'one'])).toMatchObject({ code: 3 });
  });

  test('ranges are listed, counted and removed', async () => {
    await server.engine.putMany(['r:1', 'r:2', 'r:3'].map((key) => [key, key.toUpperCase()]));
    expect(await at(['list', '-p', 'r:', '--limit', '2'])).toEqual(done('r:1\tR:1\nr:2\tR:2\n'));
    expect(await at(['keys', '-p', 'r:', '--reverse'])).toEqual(done('r:3\nr:2\nr:1\n'));
    expect(await at(['count', '-p', 'r:'])).toEqual(done('3\n'));
    const page = await at(['scan', '-k', '-p', 'r:', '-n', '2']);
    expect(page).toEqual(done('r:1\nr:2\n', 'more: --cursor kcjoy\n'));
    expect(await at(['scan', '-k', '-p', 'r:', '--cursor', 'kcjoy'])).toEqual(done('r:3\n'));
    expect(await at(['delete', '-p', 'r:', '--yes'])).toEqual(done('', '3 keys removed, on disk\n'));
    expect(server.engine.count({ prefix: 'r:' })).toBe(0);
  });

  test('entries are exported, and imported in more pieces than a server takes at once', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'htkv-url-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    const lines = Array.from({ length: 25_000 }, (_, index) => `{"key":"x:${index}","value":"${index}"}\n`);
    expect(await at(['import'], lines.join(''))).toEqual(
      done('', expect.stringMatching(/^25000 entries imported\nnote: .*raw keys.*\n$/) as string),
    );
    expect(server.engine.getString('x:24999')).toBe('24999');
    expect(await at(['import', '--existing', 'keep'], lines[0])).toEqual(
      done('', '0 entries imported; 1 already in the store and left unchanged\n'),
    );
    expect(await at(['import', '--dry-run'], `${lines[0]}{"key":"new","value":""}\n`)).toEqual(
      done(
        '',
        expect.stringMatching(/^2 entries to import; 1 of them already in the store\nnote: .*\n$/) as string,
      ),
    );
    const path = join(directory, 'x.jsonl');
    const { version, timestamp } = server.engine.getEntry('x:1')!;
    expect(await at(['export', '-p', 'x:', '-o', path])).toMatchObject({ code: 0 });
    const written = (await readFile(path, 'utf8')).trimEnd().split('\n');
    expect(written).toHaveLength(25_000);
    expect(JSON.parse(written[1]!)).toMatchObject({ key: 'x:1', value: '1', version, timestamp });
  });

  test('changes are followed from a given sequence', async () => {
    const since = String(server.engine.latestSequence());
    await server.engine.put('w:1', 'a');
    await server.engine.put('other', 'b');
    await server.engine.delete('w:1');
    const { code, stdout, stderr } = await at(['watch', '-p', 'w:', '--since', since, '--limit', '2']);
    expect({ code, stdout }).toEqual({
      code: 0,
      stdout: `${Number(since) + 1}\tset\tw:1\ta\n${Number(since) + 3}\tdelete\tw:1\n`,
    });
    expect(stderr).toBe(`continue with: --since ${Number(since) + 3}\n`);
  });

  test('figures are those of the server', async () => {
    const { code, stdout } = await at(['stats', '--json']);
    expect(code).toBe(0);
    const { size, logBytes, valueBytes } = server.engine.stats();
    expect(JSON.parse(stdout)).toMatchObject({ keys: size, logBytes: logBytes + valueBytes });
    expect((await at(['stats'])).stdout).toContain('pages in memory');
  });

  test('a shell runs its lines there', async () => {
    const lines = 'put s 1\nget s\nget s\ncheck\n';
    expect(await at(['shell'], lines)).toEqual({
      code: 2,
      stdout: '1\n1',
      stderr: 'error: this command requires --data-dir and cannot be used with --url (CLI_USAGE)\n',
    });
  });
});

test('users and API keys are those of the server', async () => {
  await using server = await served(async (engine) =>
    createArgon2AesGcmAuth(engine, new Uint8Array(32).fill(7)),
  );
  const at = (words: readonly string[], token?: string, stdin = ''): Promise<Completed> =>
    htkvctl([...words, '--url', server.url], {
      stdin,
      env: token === undefined ? {} : { HTKV_TOKEN: token },
    });

  // Without any key, this machine may do everything.
  const added = await at(['user', 'add', 'Ada'], undefined, 'a long password\n');
  expect(added).toEqual(done(expect.stringMatching(/^usr-[0-9a-f]{16}\n$/) as unknown as string));
  const issued = await at(['apikey', 'create', '--json', '--scope', 'admin', '--label', 'first', 'ada']);
  const { token, keyId } = JSON.parse(issued.stdout) as { token: string; keyId: string };
  expect(await at(['list-users'])).toMatchObject({ code: 1 });
  expect((await at(['user', 'list'], token)).stdout).toBe(`Ada (${added.stdout.trim()})\n`);
  expect((await at(['apikey', 'list', 'ada'], token)).stdout).toMatch(/^key-\w+\tfirst\tadmin\tnever\t/);
  const second = await at(['apikey', 'create', '--json', 'ada'], token);
  const other = (JSON.parse(second.stdout) as { keyId: string }).keyId;
  const changes = ['--scope', 'read:x/', '--expires', 'never', '--json'];
  expect(JSON.parse((await at(['apikey', 'update', other, ...changes], token)).stdout)).toMatchObject({
    keyId: other,
    scopes: ['read:x/'],
  });
  expect((await at(['apikey', 'rotate', '--overlap', '0', keyId], token)).stdout).toMatch(/^key-/);
  expect((await at(['user', 'list'], token)).code).toBe(1);
});

test('a running server is compacted, and backed up', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'htkv-url-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await using server = await served();
  const at = (...words: string[]): Promise<Completed> => htkvctl([...words, '--url', server.url]);
  await server.engine.put('key', 'value');
  expect(JSON.parse((await at('compact', '--json')).stdout)).toMatchObject({
    segmentsRemoved: 0,
    damages: [],
  });
  expect(JSON.parse((await at('checkpoint', '--json')).stdout)).toMatchObject({ keys: 1 });
  expect(await at('tier', 'migrate')).toEqual(done('0 values moved\n'));
  expect((await at('tier', 'migrate', '--older-than', '1h')).stderr).toContain(
    'the server uses its own settings',
  );
  const file = join(directory, 'store.backup');
  expect(JSON.parse((await at('backup', '--json', file)).stdout)).toMatchObject({ entries: 1 });
  const restored = join(directory, 'restored');
  expect((await htkvctl(['restore', file, restored])).code).toBe(0);
  expect(await htkvctl(['get', '-d', restored, 'key'])).toEqual(done('value'));
});

test('the token comes from the command line or the environment, and is never shown', async () => {
  let token = '';
  await using server = await served(async (engine) => {
    const auth = createArgon2AesGcmAuth(engine, new Uint8Array(32).fill(7));
    const { userId } = await auth.createUser('ada', 'a long password');
    [, token] = await auth.createApiKey(userId, 'tool', { scopes: ['read', 'write'] });
    return auth;
  });
  const get = ['--url', server.url, 'put', 'k', 'v'];
  expect(await htkvctl(['--token', token, ...get])).toEqual(done(''));
  expect(await htkvctl(get, { env: { HTKV_TOKEN: token } })).toEqual(done(''));
  // Records of users and API keys stay out of sight.
  expect(await htkvctl(['count', '--url', server.url, '--token', token])).toEqual(done('1\n'));
  const wrong = `${token.slice(0, -8)}00000000`;
  for (const words of [get, ['--token', wrong, ...get]]) {
    const { code, stderr } = await htkvctl(words);
    expect(code).toBe(1);
    expect(stderr).toMatch(/^error: [^\n]+ \(SERVER_TOKEN\)\n$/);
    expect(stderr).not.toContain(wrong);
  }
});

test('POST /import and htkvctl import make the same entries of a file, and refuse the same files', async () => {
  await using server = await served();
  const files: [content: Buffer | string, options?: Record<string, string>][] = [
    ['{"key":"a","value":"true","flags":0}\n\uFEFF{"key":"b\\ud83d","value":"2","ttl":3600}'],
    [Buffer.from('\uFEFF[{"Key":"a","Value":"1"}]', 'utf16le')],
    [gzipSync('key;value\r\na;27 " screen\r\n')],
    [Buffer.from('id,name\n1,Zoë\n', 'latin1'), { key: 'id', value: 'name', charset: 'windows-1252' }],
    [Buffer.from('a2636b657961616576616c75656131', 'hex')],
    ['[{"key":"a","flags":0,"value":"MQ=="}]'],
    ['[{"key":"a","value":"1","expiration":1600000000},{"key":"b","value":"2"}]'],
    ['SET a 1\nAPPEND a 2\nAPPEND a 3\nAPPEND a 456\nINCR a\n'],
    ['[{"id":"1"}]'],
    ['SET a x\nINCR a\n'],
    [gzipSync('{"key":"a","value":"1"}').subarray(0, 20)],
  ];
  const listed: string[] = [];
  const listAndClear = async (): Promise<string> => {
    const { stdout } = await htkvctl(['list', '--url', server.url]);
    await server.engine.clear({ gte: '' });
    return stdout;
  };
  for (const [stdin, options = {}] of files) {
    const words = Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]);
    const { code } = await htkvctl(['import', '--url', server.url, ...words], { stdin });
    const expected = { status: code === 0 ? 200 : 400, entries: await listAndClear() };
    const query = new URLSearchParams(options).toString();
    const answer = await fetch(`${server.url}/import?${query}`, {
      method: 'POST',
      body: new Uint8Array(Buffer.from(stdin)),
    });
    expect(await answer.text()).not.toContain('--');
    expect({ status: answer.status, entries: await listAndClear() }).toEqual(expected);
    listed.push(expected.entries);
  }
  expect(listed.slice(-5)).toEqual(['b\t2\n', 'a\t123457\n', '', '', '']);
});

test('an export says that it leaves namespaces out, of a server and of its directory', async () => {
  const dataDir = join(freshDirectory(), 'store');
  const url = await addressOf(start([], { DATA_DIR: dataDir }));
  const creation = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: '{}' };
  expect((await fetch(`${url}/ns/shop`, creation)).ok).toBe(true);
  for (const place of [
    ['--url', url],
    ['-d', dataDir],
  ]) {
    expect(await htkvctl(['export', ...place])).toEqual(
      done(
        expect.stringMatching(/^\{"key":"locks\/\.waiting\/counter",.*\n$/) as string,
        '1 namespace not exported; use backup to include namespaces\n',
      ),
    );
  }
});
