/**
 * Proves that a server which stops completes running requests, and refuses later ones with the usual error
 * body.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect as connectSecurely } from 'node:tls';

import { MemoryLog } from '@htkv/cluster/testing';
import { until } from '@htkv/development/real-time';
import { expect, onTestFinished, test, vi } from 'vitest';

import { servedNode } from './cluster/served-cluster.ts';
import { served } from './served.ts';

test.for([
  ['a server', () => served()],
  [
    'a node',
    () => servedNode(new MemoryLog(), 'a').then(({ url, stop }) => ({ url, [Symbol.asyncDispose]: stop })),
  ],
] as const)(
  '%s answers a request that is under way, and refuses the next one of its connection',
  async ([, start]) => {
    const server = await start();
    const port = Number(new URL(server.url).port);
    const socket = connect(port, '127.0.0.1');
    const answers = text(socket);
    socket.write('PUT /values/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 5\r\n\r\nhe');
    await expect
      .poll(async () => await (await fetch(`${server.url}/metrics`)).text())
      .toMatch(/_in_flight 2\n/);

    const stopped = server[Symbol.asyncDispose]();
    const isRefused = async (): Promise<boolean> => {
      const other = connect(port, '127.0.0.1');
      try {
        await once(other, 'connect');
        return false;
      } catch {
        return true;
      } finally {
        other.destroy();
      }
    };
    await expect.poll(isRefused).toBe(true);
    socket.write('llo');
    socket.write('GET /values/a HTTP/1.1\r\nHost: localhost\r\n\r\n');
    await stopped;
    expect(await answers).toMatch(/^HTTP\/1\.1 201 .*\r\n\r\nHTTP\/1\.1 503 .*"code":"SERVER_STOPPING"\}$/s);
  },
);

test('a connection that has sent nothing, as browsers open some in advance, delays nothing', async () => {
  const server = await served();
  const socket = connect(Number(new URL(server.url).port), '127.0.0.1');
  const answer = text(socket);
  await once(socket, 'connect');
  // The time after which the server cuts connections never comes.
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  await server[Symbol.asyncDispose]();
  expect(await answer).toBe('');
});

test('a stalled request and a stalled handshake are cut off after five seconds', async () => {
  const file = (name: string): Uint8Array =>
    readFileSync(new URL(`fixtures/localhost.${name}`, import.meta.url));
  const server = await served({ tls: { cert: file('crt'), key: file('key') }, trustsLocal: true });
  const address = { host: '127.0.0.1', port: Number(new URL(server.url).port) };
  const handshake = connect(address);
  await once(handshake, 'connect');
  const upload = connectSecurely({ ...address, rejectUnauthorized: false });
  upload.write(
    'PUT /values/a HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: 5\r\n\r\n',
  );
  await once(upload, 'data');
  const sockets = [handshake, upload].map((socket) => socket.on('error', () => undefined).resume());

  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const stopped = server[Symbol.asyncDispose]();
  vi.advanceTimersByTime(5000);
  vi.useRealTimers();
  await stopped;
  await until(() => sockets.every((socket) => socket.closed));
  expect(upload.bytesRead).toBe('HTTP/1.1 100 Continue\r\n\r\n'.length);
});
