/**
 * Distinguishes requests of programs on this machine from those that a proxy forwards, and from those of web
 * pages that its user visits. A page of another site shows in `Origin` or `Sec-Fetch-Site`, or, if the name
 * of its site was made to resolve to this machine (DNS rebinding), in the `Host` that it asks for.
 */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';

const LOOPBACK = /^(?:localhost|(?:[a-z0-9-]+\.)+localhost|127(?:\.\d{1,3}){3}|\[::1\])$/i;
const PROXY_HEADER = /^(?:forwarded|via|x-real-ip|x-forwarded-.*|(?:cf-connecting|true-client|x-client)-ip)$/;

/** Whether the request comes straight from this machine, and asks for it by a name that always means it. */
export function isLocal(request: IncomingMessage, origins: readonly string[]): boolean {
  const { headers, socket } = request;
  const address = socket.remoteAddress?.replace(/^::ffff:/, '') ?? '';
  if (!isLoopback(address) || !isLoopback(headers.host?.replace(/:\d+$/, '') ?? '')) return false;
  return !isForwarded(request) && !isCrossSite(headers, origins);
}

function isForwarded({ headers, httpVersion }: IncomingMessage): boolean {
  // A bare `proxy_pass` of nginx adds no header, but sends HTTP/1.0 with `Connection: close`.
  if (httpVersion === '1.0' && headers.connection === 'close') return true;
  return Object.keys(headers).some((name) => PROXY_HEADER.test(name));
}

/** `<script>` and `<img>` send no `Origin`. */
function isCrossSite(headers: IncomingHttpHeaders, origins: readonly string[]): boolean {
  const site = headers['sec-fetch-site'];
  if (site === undefined || site === 'same-origin' || site === 'none') return false;
  return !origins.includes(headers.origin ?? URL.parse(headers.referer ?? '')?.origin ?? '');
}

export function isLoopback(host: string): boolean {
  return LOOPBACK.test(host) || host === '::1';
}

/** Whether the request comes from no page, from one of this server, whose name is `host`, or from one of `origins`. */
export function isOwnPage(origin: string | undefined, host: string, origins: readonly string[]): boolean {
  if (origin === undefined || origins.includes(origin)) return true;
  return origin === `http://${host}` || origin === `https://${host}`;
}
