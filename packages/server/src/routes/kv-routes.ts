/** `/kv/<key>`: text values in JSON, as TieredKV serves them. */
import { isUtf8 } from 'node:buffer';

import { objectPieces, textOfBytes } from '@htkv/transfer/internal';
import { Type } from 'typebox';

import { conditionFailed, HttpFailure, invalidRequest, keyNotFound } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { bytesOfText } from '../wire/byte-text.ts';
import { evaluateRead, tagOf, writeCondition } from '../wire/entity-tag.ts';
import { expiryOf } from '../wire/expiry.ts';
import { KEY_WRITE_HEADERS } from '../wire/headers.ts';
import { keyOf } from '../wire/path-key.ts';
import { DurabilitySchema, EXPIRY, FailureSchema, NoBody, sendPieces } from './route-schemas.ts';

/** TieredKV ignores unknown members, and so does this route, except those that would change the write on other routes. */
const MISPLACED = /^(?:if(?:Version|Absent|Present)|expires|encoding|durability)$/;

const strict = { additionalProperties: false };
const DeleteQuery = Type.Object({ durability: Type.Optional(DurabilitySchema) }, strict);
const PutQuery = Type.Object({ durability: Type.Optional(DurabilitySchema), ...EXPIRY }, strict);
const ValueBody = Type.Object(
  {
    value: Type.String(),
    ttl: Type.Optional(
      Type.Unsafe<number | null>({
        type: ['integer', 'null'],
        minimum: 0,
        description: 'Time to live in seconds.',
      }),
    ),
    expiresAt: EXPIRY.expires,
  },
  { title: 'NewText' },
);
const ValueResponse = Type.Object(
  {
    key: Type.String(),
    value: Type.String(),
    tier: Type.String({ description: 'Where the value was read from: `memory`, `disk` or `object`.' }),
  },
  { title: 'Text' },
);
const DeletedResponse = Type.Object(
  { key: Type.String(), deleted: Type.Boolean() },
  { title: 'DeletedText' },
);
const tags = ['TieredKV'];
const conditionalRead = { tags, heeds: ['If-Match', 'If-None-Match'], sends: ['ETag'] } as const;

/** TieredKV ignores parameters, but ignoring this one would give the value of another time. */
async function refuseSnapshot({ query }: { readonly query: unknown }): Promise<void> {
  if ('snapshot' in (query as object))
    throw invalidRequest('this route does not support the parameter snapshot; use /read or /entries');
}

export function addKvRoutes(server: HttpServer, { dataFor, tiers, clock, asyncWrites }: ServerContext): void {
  server.route({
    method: 'GET',
    url: '/kv/*',
    schema: {
      operationId: 'getText',
      summary: 'Get a text value',
      ...conditionalRead,
      response: { 200: ValueResponse, 304: NoBody, '4xx': FailureSchema },
    },
    exposeHeadRoute: false,
    preHandler: refuseSnapshot,
    handler: async (request, reply) => {
      const bytes = keyOf(request);
      const key = textOfBytes(bytes, 'utf8');
      const { found, tier } = await tiers.read(bytes, () => dataFor(request).getEntry(bytes));
      const verdict = evaluateRead(request.headers, found?.version);
      if (verdict === 'failed') throw conditionFailed();
      if (found === undefined) throw keyNotFound(key);
      if (!isUtf8(found.value))
        throw new HttpFailure(
          406,
          'SERVER_NOT_TEXT',
          'the value is not valid UTF-8; read it from /values/ instead',
        );
      reply.header('etag', tagOf(found.version));
      if (verdict === 'notModified') return reply.code(304).send(undefined);
      return sendPieces(reply, objectPieces(key, found.value, 'utf8', { tier }));
    },
  });

  server.route({
    method: 'HEAD',
    url: '/kv/*',
    config: { swagger: { exposeHeadRoute: true } },
    schema: {
      operationId: 'hasText',
      summary: 'Check whether a key exists',
      ...conditionalRead,
      response: { 200: NoBody, 304: NoBody, '4xx': NoBody },
    },
    preHandler: refuseSnapshot,
    handler: async (request, reply) => {
      const version = await dataFor(request).version(keyOf(request));
      const verdict = evaluateRead(request.headers, version);
      if (verdict === 'failed') throw conditionFailed();
      if (version === undefined) return reply.code(404).send(undefined);
      return reply
        .code(verdict === 'value' ? 200 : 304)
        .header('etag', tagOf(version))
        .send(undefined);
    },
  });

  server.route({
    method: 'PUT',
    url: '/kv/*',
    schema: {
      operationId: 'putText',
      tags,
      summary: 'Store a text value',
      needs: 'write',
      isOneCommit: true,
      heeds: KEY_WRITE_HEADERS,
      sends: ['ETag'],
      querystring: PutQuery,
      body: ValueBody,
      response: { 201: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { query, body } = request;
      const misplaced = Object.keys(body).find((name) => MISPLACED.test(name));
      if (misplaced !== undefined)
        throw invalidRequest(`this route does not support the body field ${misplaced}; see /openapi.json`);
      const inQuery = expiryOf(clock, query.ttl, query.expires, 'expires');
      const inBody = expiryOf(clock, body.ttl ?? undefined, body.expiresAt, 'expiresAt');
      if (inQuery !== undefined && inBody !== undefined)
        throw invalidRequest('the expiry cannot be in both the query and the body');
      const set = {
        key: keyOf(request),
        value: bytesOfText(body.value, 'utf8', 'value'),
        expiresAt: inQuery ?? inBody,
      };
      const command = { type: 'set', ...set, ...writeCondition(request.headers) } as const;
      const commit = await asyncWrites.commit(request, reply, () =>
        dataFor(request).commitOne(command, undefined, { durability: query.durability }),
      );
      if (commit === undefined) return reply;
      const { outcomes, versions } = commit;
      if (outcomes[0] === 'conflict') throw conditionFailed();
      return reply.code(201).header('etag', tagOf(versions[0]!)).send(undefined);
    },
  });

  server.route({
    method: 'DELETE',
    url: '/kv/*',
    schema: {
      operationId: 'deleteText',
      tags,
      summary: 'Delete a value',
      needs: 'write',
      isOneCommit: true,
      heeds: ['If-Match', 'Idempotency-Key'],
      querystring: DeleteQuery,
      response: { 200: DeletedResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const key = keyOf(request);
      const command = { type: 'delete', key, ...writeCondition(request.headers) } as const;
      const commit = await asyncWrites.commit(request, reply, () =>
        dataFor(request).commitOne(command, undefined, request.query),
      );
      if (commit === undefined) return reply;
      const { outcomes, existed } = commit;
      if (outcomes[0] === 'conflict') throw conditionFailed();
      return { key: textOfBytes(key, 'utf8'), deleted: existed[0] === true };
    },
  });
}
