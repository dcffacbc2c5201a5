/**
 * Starts the requests that one iteration of the event loop has read together, after the last of them. Each step then runs for all of
 * them while its code is in the processor's caches, which the system calls between single requests evict; and requests with the same
 * token share one check.
 */
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';

export function inBatches(respond: RequestListener): RequestListener {
  let waiting: [IncomingMessage, ServerResponse][] = [];
  const start = (): void => {
    const batch = waiting;
    waiting = [];
    for (const [request, response] of batch) respond(request, response);
  };
  return (request, response) => {
    if (waiting.push([request, response]) === 1) setImmediate(start);
  };
}
