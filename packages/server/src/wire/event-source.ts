/**
 * A browser's `EventSource` gives up at any status but 200, and reconnects after a stream that ends. So it gets a temporary refusal
 * as an empty stream. Other clients get the status, by which they fail over.
 */
import type { IncomingHttpHeaders } from 'node:http';

/** Without a blank line, at which the standard would reset the last event id. */
export const RECONNECT_BODY = ': temporarily unavailable\n';

/** The headers that the standard prescribes. `HttpStore` sends neither. */
export function isEventSource(headers: IncomingHttpHeaders): boolean {
  return headers.accept === 'text/event-stream' && headers['cache-control'] === 'no-cache';
}

/** Includes the CORS header, because a server that starts or stops responds without its CORS plugin. */
export function reconnectHeaders(
  { origin }: IncomingHttpHeaders,
  origins: readonly string[] = [],
): Record<string, string> {
  const allowed = origins.find((each) => each === '*' || each === origin);
  return {
    'content-type': 'text/event-stream; charset=utf-8',
    'cache-control': 'no-store',
    ...(allowed !== undefined && { 'access-control-allow-origin': allowed }),
  };
}
