/** Server-wide resource limits. Requests beyond them are refused with `SERVER_BUSY`. */
import type { Socket } from 'node:net';

import { VALUE_BYTES_MAX } from '@htkv/engine';
import { processMemory } from '@htkv/engine/internal';

import { HttpFailure } from '../base/http-failure.ts';
import type { ServerLimits } from '../base/server-options.ts';
import type { SharedCounts } from '../counts/shared-counts.ts';
import { onConnection } from '../http/connections.ts';
import type { HttpServer } from '../http/schema-types.ts';
import type { Exchange } from './exchange.ts';
import { Quota, type QuotaSize } from './quota.ts';

export type CheckedLimits = Readonly<Record<Exclude<keyof ServerLimits, 'memoryBytes'>, number>> & {
  readonly memoryBytes: number | QuotaSize;
};

const BODIES_BYTES_MAX = 1024 ** 3;
/** Garbage collection lags, so bodies take up to twice this share: the quarter of the memory that caches leave free. */
const BODIES_SHARE = 1 / 8;

export const DEFAULT_LIMITS: CheckedLimits = {
  connections: 10_000,
  requests: 10_000,
  watches: 5000,
  bodyBytes: VALUE_BYTES_MAX,
  get memoryBytes(): QuotaSize {
    const share = Math.floor(processMemory.meter.memoryLimit() * BODIES_SHARE);
    return { together: Math.min(share, BODIES_BYTES_MAX), alone: BODIES_BYTES_MAX };
  },
};

/** Counts connections. Returns a function that counts a request until it ends, or throws `SERVER_BUSY`. */
export function limitRequests(
  server: HttpServer,
  limits: CheckedLimits,
  counts: SharedCounts,
): (exchange: Exchange, socket: Socket) => void {
  const requests = new Quota(counts, 'requests', limits.requests);
  // Connections accepted over the limit. Each gets one 503 response, and is closed.
  const late = new WeakSet<Socket>();
  onConnection(server, (socket) => {
    // Node keeps the address once it was read, and the audit log needs it after the connection is gone.
    void socket.remoteAddress;
    counts.add('connections', 1);
    if (counts.sum('connections') > limits.connections) late.add(socket);
    socket.once('close', () => counts.add('connections', -1));
  });
  // A hard cap, because a connection that sends no request never gets the 503 that closes it.
  server.server.maxConnections = limits.connections * 2;
  return (exchange, socket) => {
    if (late.has(socket)) {
      throw new HttpFailure(503, 'SERVER_BUSY', 'the server has too many connections; try again', {
        'retry-after': '1',
        connection: 'close',
      });
    }
    exchange.onEnd(requests.take());
  };
}
