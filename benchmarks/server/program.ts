/**
 * The process of a server: `htkv DIRECTORY`, or `bare` for `node:http` with a `Map`, which checks nothing and writes no
 * file. It prints its {@link Address}, and ends when its standard input does.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

import { createArgon2AesGcmAuth } from '@htkv/auth';
import { SingleNodeEngine } from '@htkv/engine';
import { serveStore } from '@htkv/server';

export interface Address {
  readonly url: string;
  readonly token: string;
}

const [kind, dataDir] = process.argv.slice(2);
await (kind === 'htkv' ? serveHtkv() : serveBare());

async function serveHtkv(): Promise<void> {
  await using store = await SingleNodeEngine.open({ dataDir: dataDir! });
  const auth = createArgon2AesGcmAuth(store, new Uint8Array(32).fill(1));
  const { userId } = await auth.createUser('benchmark', 'a password for the benchmark');
  const [, token] = await auth.createApiKey(userId, 'benchmark', { scopes: ['write'] });
  await using server = await serveStore({ store, auth, port: 0, logLevel: 'silent' });
  await announce({ url: server.url, token });
}

async function serveBare(): Promise<void> {
  const values = new Map<string | undefined, Buffer>();
  await using server = createServer((request, response) => {
    if (request.method === 'GET') {
      response.end(values.get(request.url));
      return;
    }
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      values.set(request.url, Buffer.concat(chunks));
      response.writeHead(204).end();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { address, port } = server.address() as AddressInfo;
  await announce({ url: `http://${address}:${port}`, token: '' });
}

async function announce(address: Address): Promise<void> {
  console.log(JSON.stringify(address));
  await once(process.stdin.resume(), 'end');
}
