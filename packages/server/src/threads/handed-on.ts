/**
 * Forwards the requests that only the main thread can handle: those for namespaces, whose storage it has,
 * for snapshots, for server-wide statistics, and for administration. Other threads proxy them unchanged through a local
 * socket, with backpressure in both directions.
 */
import { Agent, createServer, request as sendRequest, type RequestListener, type Server } from 'node:http';
import { once } from 'node:events';
import { pipeline } from 'node:stream';

import type { ThreadPart } from '../counts/thread-part.ts';

/** The routes for data outside of namespaces, which every thread handles. */
const FOR_EVERY_THREAD =
  /^\/(?:kv|values|counters|entries|tree|count|batch|read|watch|export|import)(?:[/?]|$)/;

/** These routes read from a snapshot if their query names one. */
const MAY_HAVE_SNAPSHOT = /^\/(?:entries|count|read)\?/;

/**
 * The header that carries the original sender, and proves that a thread of this server forwarded the request.
 */
const SENDER = 'htkv-sender';

/** Where the main thread accepts forwarded requests. */
export interface MainThread {
  /** The name of a Linux abstract socket, which has no file. */
  readonly socketPath: string;
  /** Authenticates forwarded requests, since other programs can find the socket's name. */
  readonly secret: string;
}

export async function takeHandedOn(
  { socketPath, secret }: MainThread,
  respond: RequestListener,
): Promise<Server> {
  const server = createServer({ requestTimeout: 0, keepAliveTimeout: 0 }, (request, response) => {
    const [given, address, version, connection] = request.headers[SENDER]?.toString().split(' ') ?? [];
    if (given !== secret) {
      request.destroy();
      return;
    }
    delete request.headers[SENDER];
    // Restore the original connection's details: they decide which proxies are trusted and which requests are
    // local.
    request.httpVersion = version!;
    request.headers.connection = connection;
    Object.defineProperty(request.socket, 'remoteAddress', { value: address, configurable: true });
    respond(request, response);
  });
  server.listen(socketPath);
  await once(server, 'listening');
  return server;
}

/** The forwarding side, for a worker thread. */
export function handOnTo({ socketPath, secret }: MainThread): NonNullable<ThreadPart['handOn']> {
  const agent = new Agent({ keepAlive: true });
  const respond: RequestListener = (request, response) => {
    const { method, url: path, socket } = request;
    const { connection = '', expect: _expect, ...headers } = request.headers;
    const sender = `${secret} ${socket.remoteAddress ?? ''} ${request.httpVersion} ${connection}`;
    const further = sendRequest({
      agent,
      socketPath,
      method,
      path,
      headers: { ...headers, [SENDER]: sender },
    });
    further.once('response', (received) => {
      const { connection: _close, 'keep-alive': _time, ...others } = received.headers;
      const { statusCode = 500 } = received;
      response.writeHead(statusCode, statusCode === 421 ? { ...others, connection: 'close' } : others);
      pipeline(received, response, () => undefined);
    });
    // Drop the connection on failure, so that the client retries.
    further.once('error', () => response.destroy());
    response.once('close', () => further.destroy());
    pipeline(request, further, () => undefined);
  };
  return { isNeeded: (url) => !FOR_EVERY_THREAD.test(url) || hasSnapshot(url), respond };
}

function hasSnapshot(url: string): boolean {
  // The name of a parameter may be percent-encoded.
  if (!MAY_HAVE_SNAPSHOT.test(url) || !/snapshot|%[67]/.test(url)) return false;
  return new URLSearchParams(url.slice(url.indexOf('?'))).has('snapshot');
}
