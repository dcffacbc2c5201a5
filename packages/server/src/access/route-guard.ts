/** What comes before the body of each request is read: it is counted, its caller is identified, and its declaration is enforced. */
import type { FastifyRequest, FastifySchema, onRequestAsyncHookHandler } from 'fastify';

import { HttpFailure, invalidRequest } from '../http-failure.ts';
import type { HttpServer } from '../schema-types.ts';
import type { ThreadPart } from '../thread-part.ts';
import { keyOf } from '../wire/path-key.ts';
import type { AccessControl } from './access-control.ts';
import { AuditLog } from './audit-log.ts';
import { isWrite, requireDeclaredParts } from './declared-parts.ts';
import { Exchange, namespaceOf } from './exchange.ts';
import { SMALL_BYTES } from './held-memory.ts';
import { limitRequests, type CheckedLimits } from './limits.ts';
import { declaredBytes } from './request-bodies.ts';

/** Of a commit whose caller may only read, and so checks what a transaction has read. */
const CONDITIONS_BYTES_MAX = 8 * 1024 * 1024;

/** Guards the routes that are added to `server` from now on. */
export function guardRoutes(
  server: HttpServer,
  access: AccessControl,
  limits: CheckedLimits,
  { counts, durations }: ThreadPart,
): void {
  const admit = limitRequests(server, limits, counts);
  const audit = new AuditLog();
  server.decorateRequest('exchange');
  server.addHook('onRoute', (route) => {
    const { url, method, schema } = route;
    const needs = url.startsWith('/admin/') ? 'admin' : schema?.needs;
    const writes = isWrite(method, schema);
    const isAdministration = needs === 'admin' && (writes || url === '/admin/backup');
    const checkHeaders = writes ? requireDeclaredParts(route) : undefined;
    const takesQueryToken = hasParameter(schema, 'access_token');

    const guard: onRequestAsyncHookHandler = async (request, reply) => {
      const exchange = (request.exchange = new Exchange(request.raw, reply.raw));
      exchange.authorization =
        request.headers.authorization ?? (takesQueryToken ? queryToken(request) : undefined);
      exchange.onEnd(() => {
        const { statusCode, headersSent } = exchange.response;
        if (headersSent)
          durations.observe(request.method, url, statusCode, performance.now() - exchange.beganAt);
        audit.note(request, url, isAdministration);
      });
      // Its line of the audit log would not name the caller.
      if (isAdministration && exchange.hasEnded) throw invalidRequest('the client has left');
      admit(exchange, request.raw.socket);
      await access.identify(request);
      if (needs === 'admin') exchange.caller.requireRole('admin', namespaceOf(request));
      else if (needs !== undefined) requireScopeForBody(request, needs);
      checkHeaders?.(request);
    };
    route.onRequest = [guard, ...[route.onRequest ?? []].flat()];
  });
}

function hasParameter(schema: FastifySchema | undefined, name: string): boolean {
  return name in ((schema?.querystring as { readonly properties?: object } | undefined)?.properties ?? {});
}

function queryToken({ query }: FastifyRequest): string | undefined {
  const { access_token: token } = query as Readonly<Record<string, unknown>>;
  return typeof token === 'string' ? `Bearer ${token}` : undefined;
}

/** Keys are checked one by one once the body is read. This keeps a caller who would fail that from taking memory and time. */
function requireScopeForBody(request: FastifyRequest, needs: 'read' | 'write' | 'commit'): void {
  const bytes = declaredBytes(request);
  if (bytes !== undefined && bytes <= SMALL_BYTES) return;
  const { caller } = request.exchange;
  const namespace = namespaceOf(request);
  const isModerate = bytes !== undefined && bytes <= CONDITIONS_BYTES_MAX;
  const role = needs === 'read' || (needs === 'commit' && isModerate) ? 'read' : 'write';
  const { encoding } = request.query as Readonly<Record<string, unknown>>;
  const isAllowed =
    '*' in (request.params as object)
      ? caller.mayUseKey(
          role,
          namespace,
          keyOf(request, encoding === 'hex' || encoding === 'base64' ? encoding : 'utf8'),
        )
      : caller.prefixesFor(role, namespace).length > 0;
  if (!isAllowed) throw new HttpFailure(403, 'SERVER_FORBIDDEN', `not permitted to ${role} these keys`);
}
