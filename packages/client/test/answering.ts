/** Servers on free loopback ports that respond as a test says. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';

import { onTestFinished } from 'vitest';

/** A server's response to a put. */
export const ANSWER = { applied: true, outcomes: ['applied'], existed: [false], versions: [1], sequence: 1 };

/** Resolves with the address of a server that responds as `listener` does. */
export async function answering(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const { address, port } = server.address() as AddressInfo;
  return `http://${address}:${port}`;
}

export function json(body: object, status = 200): RequestListener {
  return (_request, response) => response.writeHead(status).end(JSON.stringify(body));
}
