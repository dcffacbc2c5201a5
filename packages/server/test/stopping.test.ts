/** Proves that a server which stops answers what has begun, and refuses what comes after that in the way of all refusals. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

import { expect, onTestFinished, test, vi } from 'vitest';

import { served } from './served.ts';

test('a request that is under way is answered, and the next one of its connection refused', async () => {
  const server = await served();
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
});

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
