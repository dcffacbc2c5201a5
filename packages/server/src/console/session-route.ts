/** `/console/session`: what the caller's token allows, so that the console offers only that. */
import type { PrivateConsole } from '../base/private-console.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { findingsOf } from '../observation/store-damage.ts';

/** `server` has to identify callers. The response is the `Session` of the page. */
export function addSessionRoute(
  server: HttpServer,
  context: ServerContext,
  privateConsole: PrivateConsole | undefined,
): void {
  const { engines, namespaces, cluster } = context;
  server.route({
    method: 'GET',
    url: '/console/session',
    schema: { hide: true },
    handler: async ({ exchange: { caller } }, reply) => {
      const mode = await privateConsole?.mode();
      const grants = [undefined, ...(namespaces?.listNamespaces() ?? [])].map((namespace) => ({
        namespace,
        read: outermost(caller.prefixesFor('read', namespace)),
        write: mode === 'read-only' ? [] : outermost(caller.prefixesFor('write', namespace)),
      }));
      const findings = findingsOf(await engines.stats(), namespaces);
      return reply.header('cache-control', 'no-store').send({
        keyId: caller.keyId,
        scopes: caller.scopes,
        mode,
        hasNamespaces: namespaces !== undefined,
        isNode: cluster !== undefined,
        ...(findings.length > 0 && { isDamaged: true }),
        grants: grants.filter(({ read }) => read.length > 0),
      });
    },
  });
}

/** Sorted, and without the prefixes that another one includes. */
function outermost(prefixes: readonly string[]): string[] {
  const sorted = [...new Set(prefixes)].toSorted();
  return sorted.filter((prefix) => !sorted.some((other) => other !== prefix && prefix.startsWith(other)));
}
