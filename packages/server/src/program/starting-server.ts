/**
 * Responds on the port until the server can serve, which may take long while it restores a backup, waits for the log or
 * installs a snapshot. A supervisor sees that the process is alive, and clients fail over to another node.
 */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { SecureContextOptions } from 'node:tls';

import { DEFAULT_LIMITS } from '../access/limits.ts';
import { DEFAULT_HOST, DEFAULT_PORT, type ServerOptions } from '../base/server-options.ts';
import { isEventSource, RECONNECT_BODY, reconnectHeaders } from '../wire/event-source.ts';

export interface StartingServer extends AsyncDisposable {
  readonly port: number;
}

const NOT_READY = {
  error: 'this server is still starting; try again, or see the server log',
  code: 'SERVER_NOT_READY',
};

export async function listenWhileStarting(options: Omit<ServerOptions, 'store'>): Promise<StartingServer> {
  const { host = DEFAULT_HOST, port = DEFAULT_PORT, tls, version, limits, origins } = options;
  const respond: RequestListener = ({ url = '', headers }, response) => {
    // Close each connection, so that the handover to the real server breaks none.
    response.setHeader('connection', 'close');
    if (isEventSource(headers)) {
      response.writeHead(200, reconnectHeaders(headers, origins)).end(RECONNECT_BODY);
      return;
    }
    const isLive = url.split('?')[0] === '/health/live';
    response
      .writeHead(isLive ? 200 : 503, {
        'content-type': 'application/json; charset=utf-8',
        ...(!isLive && { 'retry-after': '1' }),
      })
      .end(JSON.stringify(isLive ? { status: 'healthy', version } : NOT_READY));
  };
  const server =
    tls === undefined ? createServer(respond) : createSecureServer(tls as SecureContextOptions, respond);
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
