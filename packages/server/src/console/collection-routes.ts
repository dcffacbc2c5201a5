/** The read-only routes behind the console's Collections page. They are not part of the HTTP API. */
import { Buffer } from 'node:buffer';

import { COLLECTIONS, StoredCollection } from '@htkv/documents/internal';
import { Type } from 'typebox';

import { namespaceOf } from '../access/exchange.ts';
import { invalidRequest } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import { RequestStore } from '../data/request-store.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { pageSize, rangePage } from './range-page.ts';
import { COUNT_MAX, FolderQuery, readableFolders } from './readable-folders.ts';

const ROW_BYTES_MAX = 64 * 1024;
const DOCUMENT_BYTES_MAX = 2 ** 20;

const PageQuery = Type.Object(
  {
    name: Type.String(),
    index: Type.Optional(Type.String()),
    /** A key or an indexed value, or its start. */
    match: Type.Optional(Type.String()),
    order: Type.Optional(Type.Union([Type.Literal('ascending'), Type.Literal('descending')])),
    cursor: Type.Optional(Type.String()),
  },
  { additionalProperties: false },
);
const KeyQuery = Type.Object({ name: Type.String(), key: Type.String() }, { additionalProperties: false });
const SizeQuery = Type.Object(
  {
    name: Type.String(),
    part: Type.Union([Type.Literal('documents'), Type.Literal('indexes')]),
    cursor: Type.Optional(Type.String()),
  },
  { additionalProperties: false },
);

export function addCollectionRoutes(server: HttpServer, { dataFor, tasks }: ServerContext): void {
  server.addHook('onRequest', async (_request, reply) => void reply.header('cache-control', 'no-store'));

  server.route({
    method: 'GET',
    url: '/console/collections',
    schema: { hide: true, querystring: FolderQuery },
    handler: async (request) => {
      const [data, namespace, { caller }] = [dataFor(request), namespaceOf(request), request.exchange];
      const store = new RequestStore(data, 'read');
      const { folders, cursor } = await readableFolders(request, data, COLLECTIONS, request.query.cursor);
      const items: object[] = [];
      for (const collection of folders.flatMap((folder) => StoredCollection.inFolder(folder) ?? [])) {
        const { prefix, catalogKey } = collection;
        if (!caller.mayUseRange('read', namespace, { prefix })) continue;
        const withIndexes = caller.mayUseKey('read', namespace, catalogKey);
        const summary = await collection.summary(store, { countMax: COUNT_MAX + 1, withIndexes });
        if (summary === undefined) continue;
        items.push({
          ...summary,
          documents: Math.min(summary.documents, COUNT_MAX),
          hasMore: summary.documents > COUNT_MAX,
          prefix: Buffer.from(prefix).toString('hex'),
        });
      }
      return { items, cursor };
    },
  });

  server.route({
    method: 'GET',
    url: '/console/size',
    schema: { hide: true, querystring: SizeQuery },
    handler: async (request) => {
      const { name, part, cursor } = request.query;
      const { prefix, indexPrefix } = new StoredCollection(name);
      return pageSize(dataFor(request), part === 'documents' ? prefix : indexPrefix, cursor);
    },
  });

  server.route({
    method: 'GET',
    url: '/console/tasks',
    schema: { hide: true },
    handler: async (request) => ({
      items: await tasks.readableBy(request.exchange.caller, namespaceOf(request)),
    }),
  });

  server.route({
    method: 'GET',
    url: '/console/documents',
    schema: { hide: true, querystring: PageQuery },
    handler: async (request) =>
      dataFor(request).inOneState(async (data) => {
        const { name, index: indexName, match, order, cursor } = request.query;
        const collection = new StoredCollection(name);
        data.requireRange('read', { prefix: collection.prefix });
        const store = new RequestStore(data, 'read');
        const index = indexName === undefined ? undefined : await collection.index(store, indexName);
        if (indexName !== undefined && index === undefined)
          throw invalidRequest(
            `the collection ${JSON.stringify(name)} has no index ${JSON.stringify(indexName)}; reload the page to see its indexes`,
          );
        const prefix =
          match === undefined
            ? (index ?? collection).prefix
            : await collection.prefixFor(store, match, index);
        if (prefix === undefined) return { items: [] };
        return rangePage(data, { prefix, reverse: order === 'descending' }, cursor, async (key, entry) => {
          if (index === undefined) return collection.decode(key, entry, ROW_BYTES_MAX);
          const documentKey = Buffer.concat([collection.prefix, entry.value]);
          const document = await store.getEntry(documentKey);
          const term = collection.termOf(index, key, entry.value);
          return document && { ...collection.decode(documentKey, document, ROW_BYTES_MAX), term };
        });
      }),
  });

  server.route({
    method: 'GET',
    url: '/console/document',
    schema: { hide: true, querystring: KeyQuery },
    handler: async (request) => {
      const { name, key } = request.query;
      const store = new RequestStore(dataFor(request), 'read');
      return { document: await new StoredCollection(name).find(store, key, DOCUMENT_BYTES_MAX) };
    },
  });
}
