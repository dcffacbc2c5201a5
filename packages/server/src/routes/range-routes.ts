/** `/entries` and `/count`: what has a prefix, or lies between two keys. */
import { Buffer } from 'node:buffer';

import { Type } from 'typebox';

import { invalidRequest } from '../http-failure.ts';
import type { HttpServer } from '../schema-types.ts';
import type { ServerContext } from '../server-context.ts';
import { JsonEntrySchema, jsonEntry, jsonKey } from '../wire/json-entry.ts';
import { DurabilitySchema, FailureSchema, rangeOf, rangeQuery } from './route-schemas.ts';

const PAGE_ENTRIES = 100;
const PAGE_ENTRIES_MAX = 10_000;
/** A page has at most this many bytes of values, or one entry. */
const PAGE_BYTES = 4 * 1024 * 1024;

const PageQuery = rangeQuery({
  limit: Type.Optional(
    Type.Integer({ minimum: 1, maximum: PAGE_ENTRIES_MAX, description: `${PAGE_ENTRIES} unless given.` }),
  ),
  reverse: Type.Optional(Type.Boolean({ description: 'From the last key to the first.' })),
  values: Type.Optional(Type.Boolean({ description: '`false` leaves them out, and is faster.' })),
  cursor: Type.Optional(Type.String({ description: 'That of the page before.' })),
});
const PageAnswer = Type.Object({
  entries: Type.Array(JsonEntrySchema),
  cursor: Type.Optional(Type.String({ description: 'For the next page; absent at the end.' })),
});
const ClearQuery = rangeQuery({ durability: Type.Optional(DurabilitySchema) });
const tags = ['ranges'];

export function addRangeRoutes(server: HttpServer, { dataFor, repeatable }: ServerContext): void {
  server.route({
    method: 'GET',
    url: '/entries',
    schema: {
      tags,
      summary: 'Read a range in key order, page by page',
      description: 'A cursor is a place among the keys, so it stays valid whatever is written.',
      querystring: PageQuery,
      response: { 200: PageAnswer, '4xx': FailureSchema },
    },
    handler: async (request) => {
      const { limit = PAGE_ENTRIES, reverse = false, values = true, cursor, ...query } = request.query;
      const behind = cursor === undefined ? {} : { [reverse ? 'lt' : 'gt']: keyOfCursor(cursor) };
      const range = { ...rangeOf(query), reverse, ...behind };
      const size = { limit, bytesMax: PAGE_BYTES };
      const data = dataFor(request);
      const { encoding } = query;
      if (!values) {
        const { items, next } = await data.keyPage(range, size);
        return { entries: items.map(([key, version]) => jsonKey(key, version, encoding)), ...cursorTo(next) };
      }
      const { items, next } = await data.page(range, size);
      return { entries: items.map(([key, entry]) => jsonEntry(key, entry, encoding)), ...cursorTo(next) };
    },
  });

  server.route({
    method: 'DELETE',
    url: '/entries',
    schema: {
      tags,
      summary: 'Delete a range',
      querystring: ClearQuery,
      response: { 200: Type.Object({ deleted: Type.Integer() }), '4xx': FailureSchema },
    },
    handler: async (request) => {
      const { durability, ...query } = request.query;
      const range = rangeOf(query);
      if (Object.keys(range).length === 0)
        throw invalidRequest('expected a prefix or a bound; prefix= is every key');
      const data = dataFor(request);
      const clear = (): Promise<number> => data.clear(range, { durability });
      return { deleted: await repeatable.count(request, clear, { durability }) };
    },
  });

  server.route({
    method: 'GET',
    url: '/count',
    schema: {
      tags,
      summary: 'Count the keys of a range',
      querystring: rangeQuery({}),
      response: { 200: Type.Object({ count: Type.Integer() }), '4xx': FailureSchema },
    },
    handler: async (request) => ({ count: await dataFor(request).count(rangeOf(request.query)) }),
  });
}

/** A cursor is the last key of a page, in the form that `htkvctl` has. */
function cursorTo(key: Uint8Array | undefined): { cursor?: string } {
  return key === undefined ? {} : { cursor: `k${Buffer.from(key).toString('base64url')}` };
}

function keyOfCursor(cursor: string): Uint8Array {
  if (/^k[A-Za-z0-9_-]*$/.test(cursor)) return Buffer.from(cursor.slice(1), 'base64url');
  throw invalidRequest('expected the cursor of a page');
}
