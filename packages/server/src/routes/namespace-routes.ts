/** `/ns/<name>`: namespaces and their limits. Their data is below, at the same routes as that of the store. */
import { errorCode } from '@htkv/engine';
import type { NamespaceConfig, StorageManager } from '@htkv/namespaces';
import type { FastifyBaseLogger } from 'fastify';
import { Type } from 'typebox';

import { SMALL_BYTES } from '../access/request-memory.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { FailureSchema, NoBody } from './route-schemas.ts';

const limits = {
  maxKeys: Type.Integer({ minimum: 0, description: 'Maximum number of keys; 0 for no limit.' }),
  maxValueSize: Type.Integer({ minimum: 0, description: 'Maximum value size in bytes; 0 for no limit.' }),
  maxTotalSize: Type.Integer({
    minimum: 0,
    description: 'Maximum total size of all values in bytes; 0 for no limit.',
  }),
};
const LimitsBody = Type.Object(
  {
    maxKeys: Type.Optional(limits.maxKeys),
    maxValueSize: Type.Optional(limits.maxValueSize),
    maxTotalSize: Type.Optional(limits.maxTotalSize),
  },
  { title: 'NamespaceLimits' },
);
const NamespaceResponse = Type.Object(
  {
    name: Type.String(),
    ...limits,
    keyCount: Type.Integer(),
    totalSize: Type.Integer({ description: 'Total size of all values in bytes.' }),
  },
  { title: 'Namespace' },
);
const Params = Type.Object({ namespace: Type.String() });
const Unnamed = Type.Object(
  {
    id: Type.String(),
    keyCount: Type.Integer(),
    firstKeys: Type.Array(Type.String(), {
      description: 'The first ten keys as UTF-8, to help identify the namespace.',
    }),
  },
  { title: 'UnnamedNamespace' },
);
const NamingBody = Type.Object(
  { name: Type.String({ minLength: 1 }), ...LimitsBody.properties },
  { title: 'NamespaceNaming' },
);
const IdParams = Type.Object({ id: Type.String() });
const tags = ['namespaces'];
const failures = { '4xx': FailureSchema };

export function addNamespaceRoutes(server: HttpServer, storage: StorageManager): void {
  server.route({
    method: 'GET',
    url: '/ns',
    schema: {
      operationId: 'listNamespaces',
      tags,
      summary: 'List the namespaces',
      response: {
        200: Type.Object({ namespaces: Type.Array(Type.String()) }, { title: 'Namespaces' }),
        ...failures,
      },
    },
    handler: async (request) => {
      request.exchange.caller.requireRole('read');
      return { namespaces: storage.listNamespaces() };
    },
  });

  server.route({
    method: 'GET',
    url: '/ns/:namespace',
    schema: {
      operationId: 'getNamespace',
      tags,
      summary: 'Get the limits and usage of a namespace',
      params: Params,
      response: { 200: NamespaceResponse, ...failures },
    },
    handler: async (request) => {
      const { namespace: name } = request.params;
      request.exchange.caller.requireRole('read', name);
      const namespace = storage.namespace(name);
      const { maxKeys, maxValueSize, maxTotalSize = 0 } = namespace.config;
      return { name, maxKeys, maxValueSize, maxTotalSize, ...(await namespace.stats()) };
    },
  });

  server.route({
    method: 'PUT',
    url: '/ns/:namespace',
    bodyLimit: SMALL_BYTES,
    schema: {
      operationId: 'putNamespace',
      tags,
      summary: 'Create a namespace, or change its limits',
      needs: 'admin',
      params: Params,
      body: LimitsBody,
      response: { 201: NoBody, 204: NoBody, ...failures },
    },
    handler: async (request, reply) => {
      const { namespace: name } = request.params;
      const isNew = !storage.listNamespaces().includes(name) && (await create(storage, name, request.body));
      if (!isNew) await storage.namespace(name).updateConfig(request.body);
      return reply.code(isNew ? 201 : 204).send(undefined);
    },
  });

  server.route({
    method: 'DELETE',
    url: '/ns/:namespace',
    bodyLimit: SMALL_BYTES,
    schema: {
      operationId: 'deleteNamespace',
      tags,
      summary: 'Delete a namespace with all its keys',
      needs: 'admin',
      params: Params,
      response: { 204: NoBody, ...failures },
    },
    handler: async (request, reply) => {
      const { namespace: name } = request.params;
      await storage.deleteNamespace(name);
      return reply.code(204).send(undefined);
    },
  });

  addUnnamedRoutes(server, storage);
}

/** Logs the namespaces that have no name. Never rejects. */
export async function logUnnamed(
  storage: StorageManager,
  log: Pick<FastifyBaseLogger, 'warn'>,
): Promise<void> {
  const message =
    'the name of a namespace is lost or damaged, but its keys are kept; ' +
    'give it a new name or delete it at /admin/unnamed-namespaces';
  // Opening the storage has warned of them, and the route reports the failure.
  const unnamed = await storage.listUnnamedNamespaces().catch(() => []);
  for (const { id, keyCount } of unnamed) log.warn({ id, keyCount, code: 'NAMESPACES_UNNAMED' }, message);
}

function addUnnamedRoutes(server: HttpServer, storage: StorageManager): void {
  server.route({
    method: 'GET',
    url: '/admin/unnamed-namespaces',
    schema: {
      operationId: 'listUnnamedNamespaces',
      tags,
      summary: 'List the namespaces whose names are lost or damaged',
      needs: 'admin',
      response: {
        200: Type.Object({ namespaces: Type.Array(Unnamed) }, { title: 'UnnamedNamespaces' }),
        ...failures,
      },
    },
    handler: async () => ({
      namespaces: (await storage.listUnnamedNamespaces()).map(({ id, keyCount, firstKeys }) => {
        return { id, keyCount, firstKeys: firstKeys.map((key) => new TextDecoder().decode(key)) };
      }),
    }),
  });

  server.route({
    method: 'PUT',
    url: '/admin/unnamed-namespaces/:id',
    bodyLimit: SMALL_BYTES,
    schema: {
      operationId: 'nameNamespace',
      tags,
      summary: 'Give an unnamed namespace a name and limits',
      needs: 'admin',
      params: IdParams,
      body: NamingBody,
      response: { 204: NoBody, ...failures },
    },
    handler: async ({ params, body: { name, ...given } }, reply) => {
      await storage.nameNamespace(params.id, name, given);
      return reply.code(204).send(undefined);
    },
  });

  server.route({
    method: 'DELETE',
    url: '/admin/unnamed-namespaces/:id',
    bodyLimit: SMALL_BYTES,
    schema: {
      operationId: 'deleteUnnamedNamespace',
      tags,
      summary: 'Delete the keys of an unnamed namespace',
      needs: 'admin',
      params: IdParams,
      response: { 204: NoBody, ...failures },
    },
    handler: async ({ params }, reply) => {
      await storage.deleteUnnamedNamespace(params.id);
      return reply.code(204).send(undefined);
    },
  });
}

/** False if another request, perhaps at another node, was first. */
async function create(
  storage: StorageManager,
  name: string,
  config: Partial<NamespaceConfig>,
): Promise<boolean> {
  try {
    await storage.createNamespace(name, { shardCount: 1, ...config });
    return true;
  } catch (error) {
    if (errorCode(error) === 'NAMESPACES_EXISTS') return false;
    throw error;
  }
}
