/**
 * Requests that only the main thread can answer: about namespaces, which keep their limits there, about figures of the whole
 * server, and to administrators. The other threads hand them on through a socket inside the machine, as they came, in both
 * directions as fast as the slower side takes them.
 */
import { Agent, createServer, request as sendRequest, type RequestListener, type Server } from 'node:http';
import { once } from 'node:events';
import { pipeline } from 'node:stream';

import type { ThreadPart } from '../counts/thread-part.ts';

/** Data outside of namespaces; every thread answers for it. */
const FOR_EVERY_THREAD =
  /^\/(?:kv|values|counters|entries|tree|count|batch|read|watch|export|import)(?:[/?]|$)/;

/** Says who sent a request to begin with, and that it comes from a thread of this server. */
const SENDER = 'htkv-sender';

/** Where the main thread takes them. */
export interface MainThread {
  /** The name of a socket without a file, which Linux has. */
  readonly socketPath: string;
  /** Other programs can find the name, and do not have this. */
  readonly secret: string;
}

export async function takeHandedOn(
  { socketPath, secret }: MainThread,
  answer: RequestListener,
): Promise<Server> {
  const server = createServer({ requestTimeout: 0, keepAliveTimeout: 0 }, (request, response) => {
    const [given, address, version, connection] = request.headers[SENDER]?.toString().split(' ') ?? [];
    if (given !== secret) {
      request.destroy();
      return;
    }
    delete request.headers[SENDER];
    // Which proxies are believed, and which requests are local, depends on how they came.
    request.httpVersion = version!;
    request.headers.connection = connection;
    Object.defineProperty(request.socket, 'remoteAddress', { value: address, configurable: true });
    answer(request, response);
  });
  server.listen(socketPath);
  await once(server, 'listening');
  return server;
}

/** The part of another thread. */
export function handOnTo({ socketPath, secret }: MainThread): NonNullable<ThreadPart['handOn']> {
  const agent = new Agent({ keepAlive: true });
  const answer: RequestListener = (request, response) => {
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
    further.once('response', (answered) => {
      const { connection: _close, 'keep-alive': _time, ...others } = answered.headers;
      response.writeHead(answered.statusCode ?? 500, others);
      pipeline(answered, response, () => undefined);
    });
    // The client sends it again.
    further.once('error', () => response.destroy());
    response.once('close', () => further.destroy());
    pipeline(request, further, () => undefined);
  };
  return { isNeeded: (url) => !FOR_EVERY_THREAD.test(url), answer };
}
