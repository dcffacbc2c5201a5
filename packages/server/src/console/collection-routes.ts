/** The read-only routes behind the console's Collections page. They are not part of the HTTP API. */
import { Buffer } from 'node:buffer';

import { COLLECTIONS, StoredCollection } from '@htkv/documents/internal';
import { Type } from 'typebox';

import { namespaceOf } from '../access/exchange.ts';
import type { ServerContext } from '../context/server-context.ts';
import { RequestStore } from '../data/request-store.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { cursorOf, keyOfCursor } from '../wire/cursor.ts';
import { COUNT_MAX, FolderQuery, readableFolders } from './readable-folders.ts';

const PAGE = { limit: 50, bytesMax: 4 * 2 ** 20 };
const ROW_BYTES_MAX = 64 * 1024;
const DOCUMENT_BYTES_MAX = 2 ** 20;

const PageQuery = Type.Object(
  { name: Type.String(), cursor: Type.Optional(Type.String()) },
  { additionalProperties: false },
);
const KeyQuery = Type.Object({ name: Type.String(), key: Type.String() }, { additionalProperties: false });

export function addCollectionRoutes(server: HttpServer, { dataFor }: ServerContext): void {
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
    url: '/console/documents',
    schema: { hide: true, querystring: PageQuery },
    handler: async (request) => {
      const { name, cursor } = request.query;
      const data = dataFor(request);
      const collection = new StoredCollection(name);
      const range = { prefix: collection.prefix };
      data.requireRange('read', range);
      const gt =
        cursor === undefined
          ? undefined
          : await keyOfCursor('k', cursor, range, (part) => data.keyPage(part, PAGE));
      const { items, next } = await data.page({ ...range, gt }, PAGE);
      return {
        items: items.map(([key, entry]) => collection.decode(key, entry, ROW_BYTES_MAX)),
        cursor: cursorOf('k', next, true),
      };
    },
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
