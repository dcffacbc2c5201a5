/** The connections of a server, encrypted or not. */
import { Server as SecureServer } from 'node:https';
import type { Socket } from 'node:net';

import type { HttpServer } from './schema-types.ts';

/** Calls `begin` with each new connection, once it can carry requests. */
export function onConnection({ server }: HttpServer, begin: (socket: Socket) => void): void {
  server.on(server instanceof SecureServer ? 'secureConnection' : 'connection', begin);
}

/** Connections without a request so far, which browsers open in advance. Node does not count them as idle. */
export function unusedConnections(server: HttpServer): ReadonlySet<Socket> {
  const unused = new Set<Socket>();
  onConnection(server, (socket) => {
    unused.add(socket);
    socket.once('close', () => unused.delete(socket));
  });
  server.server.on('request', ({ socket }) => unused.size > 0 && unused.delete(socket));
  return unused;
}

/** All sockets. Node's `closeAllConnections` misses those whose TLS handshake has not ended. */
export function openSockets({ server }: HttpServer): ReadonlySet<Socket> {
  const open = new Set<Socket>();
  server.on('connection', (socket) => {
    open.add(socket);
    socket.once('close', () => open.delete(socket));
  });
  return open;
}
