/**
 * Answers on the port of a node until the node can serve: that may take long, as it waits for the log or copies a replica. Whatever
 * restarts processes sees that this one is alive, and clients go on at another node.
 */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { SecureContextOptions } from 'node:tls';

import { DEFAULT_LIMITS } from '../access/limits.ts';
import { DEFAULT_HOST, DEFAULT_PORT, type ServerOptions } from '../base/server-options.ts';

export interface StartingServer extends AsyncDisposable {
  readonly port: number;
}

const NOT_READY = {
  error: 'this node is starting; its log says what it waits for',
  code: 'SERVER_NOT_READY',
};

export async function listenWhileStarting(options: Omit<ServerOptions, 'store'>): Promise<StartingServer> {
  const { host = DEFAULT_HOST, port = DEFAULT_PORT, tls, version, limits } = options;
  const answer: RequestListener = ({ url = '' }, response) => {
    const isLive = url.split('?')[0] === '/health/live';
    response
      .writeHead(isLive ? 200 : 503, {
        'content-type': 'application/json; charset=utf-8',
        // No client keeps a connection that the start would break.
        connection: 'close',
        ...(!isLive && { 'retry-after': '1' }),
      })
      .end(JSON.stringify(isLive ? { status: 'healthy', version } : NOT_READY));
  };
  const server =
    tls === undefined ? createServer(answer) : createSecureServer(tls as SecureContextOptions, answer);
  server.maxConnections = limits?.connections ?? DEFAULT_LIMITS.connections;
  await once(server.listen({ host, port }), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    async [Symbol.asyncDispose]() {
      // The port is free when `close` returns.
      server.close();
      server.closeAllConnections();
    },
  };
}
