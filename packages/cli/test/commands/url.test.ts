/** Proves what `--url` and `--token` refuse, and that nothing waits for a server that is not there. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';

import { SingleNodeEngine } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { expect, onTestFinished, test } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { storeOf } from '../store-of.ts';

const ADDRESS = 'http://127.0.0.1:8080';

async function refusal(words: readonly string[], env: Record<string, string> = {}): Promise<string> {
  const { code, stdout, stderr } = await runCommand(words, { env });
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toMatch(/^error: [^\n]+ \(CLI_USAGE\)\n$/);
  return stderr;
}

test.for([
  '',
  'localhost',
  'localhost:8080',
  'ftp://127.0.0.1',
  'http://me:secret@127.0.0.1',
  `${ADDRESS}/?a=b`,
])('%j is no address of a server', async (url) => {
  expect(await refusal(['list', '--url', url])).toContain('--url must be an HTTP or HTTPS URL');
});

test.for([['check'], ['unlock'], ['segments'], ['user', 'import'], ['salvage', 'a', 'b']])(
  '%j needs the directory',
  async (words) => {
    const needed = 'requires --data-dir and cannot be used with --url';
    expect(await refusal([...words, '--url', ADDRESS])).toContain(needed);
    expect(await refusal(['--url', ADDRESS, ...words])).toContain(needed);
  },
);

test.for([
  ['list', '--all'],
  ['watch', '--once'],
  ['watch', '--since', 'oldest'],
  ['watch', '--interval', '5s'],
  ['import', '--resume', 'state', 'file'],
])('%j is for directories', async (words) => {
  expect(await refusal([...words, '--url', ADDRESS])).toContain(`${words[1]}`);
});

test('words that contradict each other, and tokens that are none, are refused', async () => {
  expect(await refusal(['list', '--url', ADDRESS, '-d', 'kv'])).toContain(
    '--url cannot be used with a data directory',
  );
  expect(await refusal(['stats', '--url', ADDRESS, 'kv'])).toContain(
    '--url cannot be used with a data directory',
  );
  expect(await refusal(['--url', ADDRESS, 'list', '--url', `${ADDRESS}1`])).toContain(
    '--url was given twice',
  );
  expect(await refusal(['list', '-d', 'kv', '--token', 'a.b'])).toContain('--token requires --url');
  const env = { HTKV_TOKEN: 'secret\n' };
  expect(await refusal(['list', '--url', ADDRESS], env)).not.toContain('secret');
});

test.for([['get', 'k'], ['put', 'k', 'v'], ['list'], ['watch'], ['stats'], ['export']])(
  '%j says at once that there is no server',
  async (words) => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const place = new URL(ADDRESS);
    place.port = String((server.address() as AddressInfo).port);
    const url = place.origin;
    server.close();
    await once(server, 'close');
    expect(await runCommand([...words, '--url', url])).toMatchObject({
      code: 1,
      stdout: '',
      stderr: `error: cannot connect to ${url} (ECONNREFUSED); check the URL and that the server is running (CLIENT_UNREACHABLE)\n`,
    });
  },
);

test('a backup that the server breaks off says so', async () => {
  await using server = createServer((socket) => {
    socket.once('data', () => socket.end('HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\n'));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const place = new URL(ADDRESS);
  place.port = String((server.address() as AddressInfo).port);
  expect(await runCommand(['backup', '-', '--url', place.origin])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/sent an incomplete backup.*CLIENT_UNREACHABLE/),
  });
});

test.for([
  [['user', 'list'], 'CLIENT_NO_STORE'],
  [['backup', '-'], 'CLIENT_NO_STORE'],
  [['apikey', 'revoke', 'key-0123456789abcdef', '--yes'], 'CLIENT_COMMIT_UNKNOWN'],
] as const)("%j does not take a proxy's page for success", async ([words, code]) => {
  const page = 'HTTP/1.1 200 OK\r\ncontent-type: text/html\r\nconnection: close\r\n\r\n<html>';
  await using server = createServer((socket) => socket.once('data', () => socket.end(page)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const place = new URL(ADDRESS);
  place.port = String((server.address() as AddressInfo).port);
  expect(await runCommand([...words, '--url', place.origin])).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining(code),
  });
});

test('a server without a master key is said not to manage users', async () => {
  const store = await SingleNodeEngine.open({ dataDir: await storeOf([]) });
  const server = await serveStore({ store, port: 0, logLevel: 'silent' });
  onTestFinished(async () => {
    await server.close();
    await store.close();
  });
  for (const words of [
    ['user', 'list'],
    ['apikey', 'create', 'ada'],
  ])
    expect((await runCommand([...words, '--url', server.url])).stderr).toMatch(
      /start it with a master key.*\(SERVER_ROUTE_NOT_FOUND\)/,
    );
});
