/** `/values/<key>`: values as the bytes that they are. */
import type { IncomingHttpHeaders } from 'node:http';
import { Readable } from 'node:stream';

import type { Entry } from '@htkv/engine';
import type { ColdHead } from '@htkv/tiering';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Type } from 'typebox';

import type { KeyCommand, UserData } from '../data/user-data.ts';
import { conditionFailed, invalidRequest, keyNotFound } from '../http-failure.ts';
import type { HttpServer } from '../schema-types.ts';
import type { ServerContext } from '../server-context.ts';
import { partOf } from '../wire/byte-range.ts';
import { EncodingSchema } from '../wire/byte-text.ts';
import { judgeRead, tagOf, writeCondition } from '../wire/entity-tag.ts';
import { keyOf, pathKey } from '../wire/path-key.ts';
import { DurabilitySchema, FailureSchema, NoBody, type Durability } from './route-schemas.ts';

const ReadQuery = Type.Object({ encoding: Type.Optional(EncodingSchema) }, { additionalProperties: false });
const DeleteQuery = Type.Object(
  { encoding: Type.Optional(EncodingSchema), durability: Type.Optional(DurabilitySchema) },
  { additionalProperties: false },
);
const PutQuery = Type.Object(
  {
    encoding: Type.Optional(EncodingSchema),
    durability: Type.Optional(DurabilitySchema),
    ttl: Type.Optional(Type.Number({ minimum: 0, description: 'Seconds until the value is gone.' })),
    expires: Type.Optional(
      Type.Integer({ minimum: 0, description: 'When the value is gone, in milliseconds since the epoch.' }),
    ),
  },
  { additionalProperties: false },
);
/** Values have any type; what is declared is how they are described. */
const Bytes = {
  description: 'The value.',
  content: { 'application/octet-stream': { schema: Type.Unsafe<Uint8Array | Readable>({}) } },
};
const tags = ['values'];

export function addValueRoutes(server: HttpServer, { dataFor, tiers }: ServerContext): void {
  // Whatever its type is, a value is stored as it comes.
  server.removeAllContentTypeParsers();
  server.addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, done) => done(null, body));

  server.route({
    method: 'GET',
    url: '/values/*',
    schema: {
      tags,
      summary: 'Get the bytes of a value',
      description:
        'The entity tag is the version; `If-Match` and `If-None-Match` are conditions. `Range` asks for a part.',
      querystring: ReadQuery,
      response: { 200: Bytes, 206: Bytes, 304: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const key = keyOf(request, request.query.encoding);
      const data = dataFor(request);
      const { headers, method } = request;
      const mayNeedNoValue = method === 'HEAD' || 'if-none-match' in headers || 'if-match' in headers;
      const head = mayNeedNoValue ? await sufficientHead(data, key, request) : undefined;
      const found = head ?? (await tiers.read(() => data.getEntry(key))).found;
      const verdict = judgeRead(headers, found?.version);
      if (verdict === 'failed') throw conditionFailed();
      if (found === undefined) throw keyNotFound(pathKey(request));
      describe(reply, found, await data.typeOf(key, found));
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
      tags,
      summary: 'Store the body as a value',
      description:
        'Answers 201 for a new key and 204 for one that was there, with the version as entity tag.',
      querystring: PutQuery,
      body: Bytes,
      response: { 201: NoBody, 204: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { encoding, durability, ttl, expires } = request.query;
      if (ttl !== undefined && expires !== undefined)
        throw invalidRequest('expected ttl or expires, got both');
      // An upload that is resumed would put its last part in the place of the value.
      if (request.headers['content-range'] !== undefined)
        throw invalidRequest('expected a whole value, got Content-Range');
      const expiresAt = ttl === undefined ? expires : Date.now() + Math.ceil(ttl * 1000);
      const { existed, version } = await commitOne(
        dataFor(request),
        {
          type: 'set',
          key: keyOf(request, encoding),
          value: (request.body as Uint8Array | undefined) ?? new Uint8Array(),
          expiresAt,
          ...writeCondition(request.headers),
        },
        typeOf(request.headers),
        durability,
      );
      if (version !== undefined) reply.header('etag', tagOf(version));
      return reply.code(existed ? 204 : 201).send(undefined);
    },
  });

  server.route({
    method: 'DELETE',
    url: '/values/*',
    schema: {
      tags,
      summary: 'Delete a value',
      querystring: DeleteQuery,
      response: { 204: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { encoding, durability } = request.query;
      const key = keyOf(request, encoding);
      const { ifAbsent, ...condition } = writeCondition(request.headers);
      if (ifAbsent === true) throw invalidRequest('expected If-Match, got If-None-Match');
      const { existed } = await commitOne(
        dataFor(request),
        { type: 'delete', key, ...condition },
        undefined,
        durability,
      );
      if (!existed) throw keyNotFound(pathKey(request));
      return reply.code(204).send(undefined);
    },
  });
}

/** The head of a value in object storage, if the answer needs no more: for `HEAD`, or if conditions rule the value out. */
async function sufficientHead(
  data: UserData,
  key: Uint8Array,
  { method, headers }: FastifyRequest,
): Promise<ColdHead | undefined> {
  const head = await data.coldHead(key);
  return head !== undefined && (method === 'HEAD' || judgeRead(headers, head.version) !== 'value')
    ? head
    : undefined;
}

function describe(
  reply: FastifyReply,
  { version, timestamp, expiresAt }: Omit<Entry, 'value'>,
  type?: string,
): void {
  reply.headers({
    etag: tagOf(version),
    // Caches ask whether the version is still the same.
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

/** Throws `SERVER_CONDITION` if the command was refused. */
async function commitOne(
  data: UserData,
  command: KeyCommand,
  type: string | undefined,
  durability: Durability | undefined,
): Promise<{ existed: boolean; version: number | undefined }> {
  const { outcomes, existed, versions } = await data.commitTyped(command, type, { durability });
  if (outcomes[0] === 'conflict') throw conditionFailed();
  return { existed: existed[0] === true, version: versions[0] };
}

/** `curl -d` says that a body is a form, which no value is. */
function typeOf({ 'content-type': type }: IncomingHttpHeaders): string | undefined {
  return type === 'application/x-www-form-urlencoded' || type === 'application/octet-stream'
    ? undefined
    : type;
}
