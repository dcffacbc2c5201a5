/** `/values/<key>`: values as the bytes that they are. */
import type { IncomingHttpHeaders } from 'node:http';
import { Readable } from 'node:stream';

import type { Entry } from '@htkv/engine';
import type { ColdHead } from '@htkv/tiering';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Type } from 'typebox';

import { conditionFailed, keyNotFound } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { UserData } from '../data/user-data.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { partOf } from '../wire/byte-range.ts';
import { EncodingSchema } from '../wire/byte-text.ts';
import { evaluateRead, tagOf, writeCondition } from '../wire/entity-tag.ts';
import { expiryOf } from '../wire/expiry.ts';
import { KEY_WRITE_HEADERS } from '../wire/headers.ts';
import { keyOf, pathKey } from '../wire/path-key.ts';
import { awaitChange } from './blocking-read.ts';
import { DurabilitySchema, EXPIRY, FailureSchema, NoBody } from './route-schemas.ts';

const ReadQuery = Type.Object(
  {
    encoding: Type.Optional(EncodingSchema),
    wait: Type.Optional(
      Type.Number({
        minimum: 0,
        maximum: 600,
        description:
          'Seconds to wait until the value no longer matches `If-None-Match`; without that header, until it exists.',
      }),
    ),
  },
  { additionalProperties: false },
);
const DeleteQuery = Type.Object(
  { encoding: Type.Optional(EncodingSchema), durability: Type.Optional(DurabilitySchema) },
  { additionalProperties: false },
);
const PutQuery = Type.Object(
  {
    encoding: Type.Optional(EncodingSchema),
    durability: Type.Optional(DurabilitySchema),
    ...EXPIRY,
  },
  { additionalProperties: false },
);
/** Values have any type; what is declared is how they are described. */
const Bytes = {
  description: 'The value.',
  content: { 'application/octet-stream': { schema: Type.Unsafe<Uint8Array | Readable>({}) } },
};
const tags = ['values'];

export function addValueRoutes(server: HttpServer, context: ServerContext): void {
  const { dataFor, tiers, bodies, clock, asyncWrites } = context;
  // Whatever its type is, a value is stored as it comes.
  bodies.keepBytesIn(server);

  server.route({
    method: 'GET',
    url: '/values/*',
    schema: {
      operationId: 'getValue',
      tags,
      summary: 'Get the bytes of a value',
      description: 'The ETag is the version of the entry. Supports conditional and range requests.',
      heeds: ['If-Match', 'If-None-Match', 'Range', 'If-Range'],
      sends: ['ETag', 'Htkv-Timestamp', 'Htkv-Expires-At', 'Content-Range'],
      querystring: ReadQuery,
      response: { 200: Bytes, 206: Bytes, 304: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { encoding, wait } = request.query;
      const key = keyOf(request, encoding);
      if (wait !== undefined) await awaitChange(request, key, wait, context);
      const data = dataFor(request);
      const { headers, method } = request;
      const mayNeedNoValue = method === 'HEAD' || 'if-none-match' in headers || 'if-match' in headers;
      const header = mayNeedNoValue ? await sufficientHeader(data, key, request) : undefined;
      const read = header ?? (await tiers.read(key, () => data.getEntry(key))).found;
      const [found, type] = await data.withType(key, read);
      const verdict = evaluateRead(headers, found?.version);
      if (verdict === 'failed') throw conditionFailed();
      if (found === undefined) throw keyNotFound(pathKey(request));
      describe(reply, found, type);
      if (verdict === 'notModified') return reply.code(304).send(undefined);
      // Fastify takes the length from any body but a stream.
      if (!('value' in found))
        return reply.header('content-length', found.valueBytes).send(Readable.from([]));
      const { value, version } = found;
      const part = method === 'GET' ? partOf(headers, tagOf(version), value.length) : undefined;
      if (part === undefined) return reply.send(value);
      const { start, end } = part;
      reply.code(206).header('content-range', `bytes ${start}-${end - 1}/${value.length}`);
      return reply.send(value.subarray(start, end));
    },
  });

  server.route({
    method: 'PUT',
    url: '/values/*',
    schema: {
      operationId: 'putValue',
      tags,
      summary: 'Store the body as a value',
      description: 'Returns 201 for a new key and 204 for an existing one. The ETag is the new version.',
      needs: 'write',
      isOneCommit: true,
      heeds: KEY_WRITE_HEADERS,
      sends: ['ETag'],
      querystring: PutQuery,
      body: Bytes,
      response: { 201: NoBody, 204: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { encoding, durability, ttl, expires } = request.query;
      const command = {
        type: 'set',
        key: keyOf(request, encoding),
        value: (request.body as Uint8Array | undefined) ?? new Uint8Array(),
        expiresAt: expiryOf(clock, ttl, expires, 'expires'),
        ...writeCondition(request.headers),
      } as const;
      const commit = await asyncWrites.commit(request, reply, () =>
        dataFor(request).commitOne(command, typeOf(request.headers), { durability }),
      );
      if (commit === undefined) return reply;
      const { outcomes, existed, versions } = commit;
      if (outcomes[0] === 'conflict') throw conditionFailed();
      return reply
        .code(existed[0] === true ? 204 : 201)
        .header('etag', tagOf(versions[0]!))
        .send(undefined);
    },
  });

  server.route({
    method: 'DELETE',
    url: '/values/*',
    schema: {
      operationId: 'deleteValue',
      tags,
      summary: 'Delete a value',
      needs: 'write',
      isOneCommit: true,
      heeds: ['If-Match', 'Idempotency-Key'],
      querystring: DeleteQuery,
      response: { 204: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { encoding, durability } = request.query;
      const key = keyOf(request, encoding);
      const command = { type: 'delete', key, ...writeCondition(request.headers) } as const;
      const commit = await asyncWrites.commit(request, reply, () =>
        dataFor(request).commitOne(command, undefined, { durability }),
      );
      if (commit === undefined) return reply;
      const { outcomes, existed } = commit;
      if (outcomes[0] === 'conflict') throw conditionFailed();
      if (existed[0] !== true) throw keyNotFound(pathKey(request));
      return reply.code(204).send(undefined);
    },
  });
}

/**
 * The header of an offloaded value, if the response needs no more: for `HEAD`, or if conditions rule the
 * value out.
 */
async function sufficientHeader(
  data: UserData,
  key: Uint8Array,
  { method, headers }: FastifyRequest,
): Promise<ColdHead | undefined> {
  const header = await data.coldHead(key);
  return header !== undefined && (method === 'HEAD' || evaluateRead(headers, header.version) !== 'value')
    ? header
    : undefined;
}

function describe(
  reply: FastifyReply,
  { version, timestamp, expiresAt }: Omit<Entry, 'value'>,
  type?: string,
): void {
  reply.headers({
    etag: tagOf(version),
    // Makes caches revalidate the version on each use.
    'cache-control': 'no-cache',
    'content-type': type ?? 'application/octet-stream',
    // A value that is a page runs no scripts, which could use the server in the name of its reader.
    'content-security-policy': 'sandbox',
    'x-content-type-options': 'nosniff',
    'htkv-timestamp': timestamp,
    'accept-ranges': 'bytes',
  });
  if (expiresAt !== undefined) reply.header('htkv-expires-at', expiresAt);
}

/** `curl -d` says that a body is a form, which no value is. */
function typeOf({ 'content-type': type }: IncomingHttpHeaders): string | undefined {
  return type === 'application/x-www-form-urlencoded' || type === 'application/octet-stream'
    ? undefined
    : type;
}
