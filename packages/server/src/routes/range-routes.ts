/** `/entries` and `/count`: the keys with a prefix, or between two bounds. */
import { Type } from 'typebox';

import { invalidRequest } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { UserData } from '../data/user-data.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { cursorOf, keyOfCursor } from '../wire/cursor.ts';
import { entryPieces, JsonEntrySchema, keyPieces } from '../wire/json-entry.ts';
import { listPieces } from '../wire/json-pieces.ts';
import {
  DurabilitySchema,
  FailureSchema,
  rangeOf,
  rangeQuery,
  sendPieces,
  SequenceSchema,
} from './route-schemas.ts';
import { dataAt, SnapshotParameter } from './snapshot-routes.ts';

const PAGE_ENTRIES = 100;
const PAGE_ENTRIES_MAX = 10_000;
/** A page has at most this many bytes of values, or one entry. */
const PAGE_BYTES = 4 * 1024 * 1024;

const PAGE_PARAMETERS = {
  limit: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: PAGE_ENTRIES_MAX,
      description: `Maximum entries per page. Default: ${PAGE_ENTRIES}.`,
    }),
  ),
  offset: Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: Number.MAX_SAFE_INTEGER,
      description: 'The number of keys to skip. Ignored with a `cursor`. Default: 0.',
    }),
  ),
  reverse: Type.Optional(Type.Boolean({ description: 'Use descending key order.' })),
  values: Type.Optional(
    Type.Boolean({
      description:
        'Set to `false` to omit values, which is faster. Damaged records are then listed with version 0.',
    }),
  ),
  cursor: Type.Optional(Type.String({ description: 'The `cursor` from the previous page.' })),
};
const PageQuery = rangeQuery({ ...PAGE_PARAMETERS, snapshot: SnapshotParameter });
const PageRequest = rangeQuery(PAGE_PARAMETERS);
const PageResponse = Type.Object(
  {
    entries: Type.Array(JsonEntrySchema),
    cursor: Type.Optional(Type.String({ description: 'Cursor for the next page; absent on the last page.' })),
    sequence: SequenceSchema,
  },
  { title: 'Page' },
);
const PageBody = Type.Unsafe<Type.Static<typeof PageRequest>>({ ...PageRequest, title: 'PageRequest' });
const CountQuery = rangeQuery({
  limit: Type.Optional(Type.Integer({ minimum: 1, description: 'Counting stops at this number.' })),
  snapshot: SnapshotParameter,
});
const CountResponse = Type.Object({ count: Type.Integer() }, { title: 'Count' });
const DeletedResponse = Type.Object({ deleted: Type.Integer() }, { title: 'DeletedRange' });
const ClearQuery = rangeQuery({ durability: Type.Optional(DurabilitySchema) });
const tags = ['ranges'];

export function addRangeRoutes(server: HttpServer, context: ServerContext): void {
  server.route({
    method: 'GET',
    url: '/entries',
    schema: {
      operationId: 'listEntries',
      tags,
      summary: 'Read a range in key order, page by page',
      description:
        'Each page shows one state, and cursors stay valid across writes. To follow later changes, watch ' +
        'from the `sequence` of the first page, or of the snapshot.',
      querystring: PageQuery,
      response: { 200: PageResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { snapshot, ...query } = request.query;
      return sendPieces(reply, await pageOf(dataAt(context, request, snapshot), query, true));
    },
  });

  server.route({
    method: 'POST',
    url: '/entries',
    schema: {
      operationId: 'queryEntries',
      tags,
      summary: 'Read a page of a range whose bounds or cursor are too long for a URL',
      needs: 'read',
      querystring: Type.Object({ snapshot: SnapshotParameter }, { additionalProperties: false }),
      body: PageBody,
      response: { 200: PageResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) =>
      sendPieces(reply, await pageOf(dataAt(context, request, request.query.snapshot), request.body, false)),
  });

  server.route({
    method: 'DELETE',
    url: '/entries',
    schema: {
      operationId: 'deleteRange',
      tags,
      summary: 'Delete a range',
      needs: 'write',
      heeds: ['Idempotency-Key'],
      querystring: ClearQuery,
      response: { 200: DeletedResponse, '4xx': FailureSchema },
    },
    handler: async (request) => {
      const { durability, ...query } = request.query;
      const range = rangeOf(query);
      if (Object.keys(range).length === 0)
        throw invalidRequest('a prefix or range bound is required; use an empty prefix= to delete all keys');
      return { deleted: await context.dataFor(request).clear(range, { durability }) };
    },
  });

  server.route({
    method: 'GET',
    url: '/count',
    schema: {
      operationId: 'countKeys',
      tags,
      summary: 'Count the keys of a range',
      sends: ['Htkv-Sequence'],
      querystring: CountQuery,
      response: { 200: CountResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { limit, snapshot, ...query } = request.query;
      const data = dataAt(context, request, snapshot);
      if (data.sequence !== undefined) void reply.header('htkv-sequence', data.sequence);
      const count = await data.count({ ...rangeOf(query), ...(limit === undefined ? {} : { limit }) });
      // The limit holds for each part between hidden keys.
      return { count: Math.min(count, limit ?? count) };
    },
  });
}

async function pageOf(
  data: UserData,
  asked: Type.Static<typeof PageRequest>,
  isForUrl: boolean,
): Promise<Iterable<string>> {
  const { limit = PAGE_ENTRIES, reverse = false, values = true, offset, cursor, ...query } = asked;
  const { encoding } = query;
  const { sequence } = data;
  const bounds = rangeOf(query);
  const size = { limit, offset: cursor === undefined ? offset : 0, bytesMax: PAGE_BYTES };
  // A cursor is the last key of the page before.
  const last =
    cursor === undefined
      ? undefined
      : await keyOfCursor('k', cursor, bounds, (part) => data.keyPage(part, size));
  const range = { ...bounds, reverse, ...(last === undefined ? {} : { [reverse ? 'lt' : 'gt']: last }) };
  const othersOf = (next: Uint8Array | undefined): object => ({
    cursor: cursorOf('k', next, isForUrl),
    sequence,
  });
  if (!values) {
    const { items, next } = await data.keyPage(range, size);
    return listPieces(
      'entries',
      items,
      ([key, version]) => keyPieces(key, version, encoding),
      othersOf(next),
    );
  }
  const { items, next } = await data.page(range, size);
  return listPieces('entries', items, ([key, entry]) => entryPieces(key, entry, encoding), othersOf(next));
}
