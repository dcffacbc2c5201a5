/** What all requests together may take of the server. Beyond it they are refused with `SERVER_BUSY`. */
import type { Socket } from 'node:net';
import { pipeline, Transform, type Readable, type TransformCallback } from 'node:stream';

import { VALUE_BYTES_MAX } from '@htkv/engine';

import { onConnection } from '../connections.ts';
import { HttpFailure } from '../http-failure.ts';
import type { HttpServer } from '../schema-types.ts';
import type { ServerLimits } from '../server-options.ts';
import type { SharedCounts } from '../observation/shared-counts.ts';
import { HeldMemory, SMALL_BYTES } from './held-memory.ts';
import { Quota } from './quota.ts';

export type CheckedLimits = Readonly<Record<keyof ServerLimits, number>>;

export const DEFAULT_LIMITS: CheckedLimits = {
  connections: 10_000,
  requests: 10_000,
  watches: 5000,
  bodyBytes: VALUE_BYTES_MAX,
  memoryBytes: 1024 ** 3,
};

/** Counts connections and requests. */
export function limitRequests(server: HttpServer, limits: CheckedLimits, counts: SharedCounts): void {
  const requests = new Quota(counts, 'requests', limits.requests);
  const isFull = limitConnections(server, limits.connections, counts);
  server.addHook('onRequest', (request, reply, done) => {
    if (isFull(request.raw.socket)) {
      reply.header('connection', 'close');
      throw new HttpFailure(503, 'SERVER_BUSY', 'the server has too many connections; try again', {
        'retry-after': '1',
      });
    }
    reply.raw.once('close', requests.take());
    done();
  });
}

/** Returns whether a connection came when there were too many. It is answered once, and closed. */
function limitConnections(
  server: HttpServer,
  most: number,
  counts: SharedCounts,
): (socket: Socket) => boolean {
  const late = new WeakSet<Socket>();
  onConnection(server, (socket) => {
    counts.add('connections', 1);
    if (counts.sum('connections') > most) late.add(socket);
    socket.once('close', () => counts.add('connections', -1));
  });
  // Connections that send nothing are not answered.
  server.server.maxConnections = most * 2;
  return (socket) => late.has(socket);
}

/** Counts the bytes of bodies until the answer is sent, so that slow clients cannot hold all memory. */
export function limitMemory(server: HttpServer, memory: Quota, { bodyBytes }: CheckedLimits): void {
  server.addHook('preParsing', ({ headers }, { raw }, payload, done) => {
    // What is too long is refused by the parser.
    const length = Number(headers['content-length'] ?? 0);
    if (length > SMALL_BYTES && length <= bodyBytes) new HeldMemory(memory, raw).hold(length);
    const isChunked = headers['transfer-encoding'] !== undefined;
    done(null, isChunked ? counted(payload as Readable, new HeldMemory(memory, raw)) : payload);
  });

  server.addHook('onSend', (_request, { raw }, payload, done) => {
    const length = typeof payload === 'string' || payload instanceof Uint8Array ? payload.length : 0;
    if (length > SMALL_BYTES) new HeldMemory(memory, raw).hold(length);
    done();
  });
}

/** A body that does not say how long it is takes memory as it comes. */
function counted(body: Readable, held: HeldMemory): Readable {
  let bytes = 0;
  const transform = (chunk: Uint8Array, _encoding: string, done: TransformCallback): void => {
    bytes += chunk.length;
    try {
      held.grow(bytes);
      done(null, chunk);
    } catch (error) {
      done(error as Error);
    }
  };
  // The parser hears of errors.
  return pipeline(body, new Transform({ transform }), () => undefined);
}
