/**
 * The routes for which it matters who asks: counted, limited, traced, and permitted. What a request may do with data is judged by
 * key and range, in {@link UserData}; what concerns the store as a whole takes a role.
 */
import { AUTH_RANGES } from '@htkv/auth';
import type { FastifyRequest } from 'fastify';

import type { AccessControl } from './access/access-control.ts';
import { limitMemory, limitRequests, type CheckedLimits } from './access/limits.ts';
import { Quota } from './access/quota.ts';
import { HiddenKeys } from './data/hidden-keys.ts';
import { LoneWrites } from './data/lone-writes.ts';
import { MEDIA_TYPES } from './data/own-records.ts';
import { UserData } from './data/user-data.ts';
import { traceRequests } from './observation/tracing.ts';
import { RepeatableRequests } from './repetition/repeatable-requests.ts';
import { addAdminRoutes } from './routes/admin-routes.ts';
import { addBatchRoutes } from './routes/batch-routes.ts';
import { addCounterRoutes } from './routes/counter-routes.ts';
import { addKvRoutes } from './routes/kv-routes.ts';
import { addNamespaceRoutes } from './routes/namespace-routes.ts';
import { addRangeRoutes } from './routes/range-routes.ts';
import { addStatsRoutes } from './routes/stats-routes.ts';
import { addBackupRoute, addTransferRoutes } from './routes/transfer-routes.ts';
import { addTreeRoutes } from './routes/tree-routes.ts';
import { addUserRoutes } from './routes/user-routes.ts';
import { addValueRoutes } from './routes/value-routes.ts';
import { addWatchRoutes } from './routes/watch-routes.ts';
import type { HttpServer } from './schema-types.ts';
import { settleReads, type ServedStore } from './served-store.ts';
import type { ServerContext } from './server-context.ts';
import type { ServerOptions } from './server-options.ts';
import { SharedCounts } from './observation/shared-counts.ts';
import type { ThreadPart } from './thread-part.ts';
import { TierCount } from './tier-count.ts';

const DATA_ROUTES = [
  addKvRoutes,
  addValueRoutes,
  addCounterRoutes,
  addRangeRoutes,
  addTreeRoutes,
  addBatchRoutes,
  addWatchRoutes,
] as const;

/** Records of users and API keys. */
const HIDDEN = new HiddenKeys(AUTH_RANGES);
const NOTHING_HIDDEN = new HiddenKeys([]);
const DISK_BYTES_MAX = 50 * 1024 ** 3;

export async function addGuardedRoutes(
  server: HttpServer,
  options: ServerOptions,
  access: AccessControl,
  limits: CheckedLimits,
  thread: ThreadPart,
): Promise<void> {
  const { store, auth, namespaces, version = '0.0.0', diskBytesMax = DISK_BYTES_MAX } = options;
  const settle = (): Promise<void> => settleReads(store);
  const { counts } = thread;
  const repeatable = new RepeatableRequests(store, new LoneWrites(store, counts), thread.run);
  const types = store.supports.systemKeys ? store.system(MEDIA_TYPES) : undefined;
  const context: ServerContext = {
    store,
    thread,
    version,
    diskBytesMax,
    repeatable,
    tiers: new TierCount(store, counts),
    watches: new Quota(counts, 'watches', limits.watches),
    memory: new Quota(counts, 'bodyBytes', limits.memoryBytes),
    dataFor: (request) => {
      const permission = access.permissionOf(request);
      const writer = repeatable.writerFor(request);
      return new UserData({ store, writer, types, settle, hidden: HIDDEN, permission });
    },
  };

  limitRequests(server, limits, counts);
  server.addHook('onResponse', ({ method, routeOptions }, { statusCode, elapsedTime }, done) => {
    thread.durations.observe(method, routeOptions.url ?? 'none', statusCode, elapsedTime);
    done();
  });
  traceRequests(server, version);
  server.addHook('onRequest', (request) => access.identify(request));
  repeatable.heedIn(server);
  const contexts: Record<string, ServerContext> = { '': context };
  if (namespaces !== undefined) {
    addNamespaceRoutes(server, namespaces, access);
    const dataFor = (request: FastifyRequest): UserData => {
      const { namespace } = request.params as { readonly namespace: string };
      const permission = access.permissionOf(request, namespace);
      const { store: own } = namespaces.namespace(namespace);
      return new UserData({
        store: own,
        writer: repeatable.writerFor(request, own),
        types: undefined,
        settle,
        hidden: NOTHING_HIDDEN,
        permission,
      });
    };
    // Their reads may go through several stores, so it is not known where the values were.
    contexts['/ns/:namespace'] = { ...context, dataFor, tiers: new TierCount({}, new SharedCounts()) };
  }
  // Streams count the part that they hold, however long they are.
  for (const [prefix, each] of Object.entries(contexts)) {
    const leavesNamespacesOut = async (): Promise<boolean> =>
      each === context && (await holdsNamespaces(store));
    await server.register(
      async (scope) => addTransferRoutes(scope as HttpServer, each, leavesNamespacesOut),
      { prefix },
    );
  }
  // In a scope of its own, because a hook of `server` would reach the routes above as well.
  await server.register(async (scope) => {
    limitMemory(scope, context.memory, limits);
    for (const [prefix, each] of Object.entries(contexts)) await addDataRoutes(scope, each, prefix);
  });

  // The main thread answers the rest.
  if (thread.handOn !== undefined) return;
  await server.register(async (scope) => {
    scope.addHook('onRequest', async (request) => access.requireRole(request, 'read'));
    addStatsRoutes(scope, context);
  });
  await server.register(async (scope) => {
    scope.addHook('onRequest', async (request) => access.requireRole(request, 'admin'));
    addAdminRoutes(scope, context);
    addBackupRoute(scope, context);
    if (auth !== undefined) addUserRoutes(scope, auth);
  });
}

async function holdsNamespaces(store: ServedStore): Promise<boolean> {
  return (
    store.supports.systemKeys && (await store.system('namespaces').count({ prefix: 'names/', limit: 1 })) > 0
  );
}

/** Each in a scope of its own, because content types are parsed in different ways. */
async function addDataRoutes(server: HttpServer, context: ServerContext, prefix: string): Promise<void> {
  for (const addRoutes of DATA_ROUTES) {
    await server.register(async (scope) => addRoutes(scope as HttpServer, context), { prefix });
  }
}
