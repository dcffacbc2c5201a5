/** `/kv/<key>`: text values in JSON, as TieredKV serves them. */
import { isUtf8 } from 'node:buffer';

import { Type } from 'typebox';

import { HttpFailure, keyNotFound } from '../http-failure.ts';
import type { HttpServer } from '../schema-types.ts';
import type { ServerContext } from '../server-context.ts';
import { bytesOfText, textOfBytes } from '../wire/byte-text.ts';
import { keyOf } from '../wire/path-key.ts';
import { FailureSchema, NoBody } from './route-schemas.ts';

const ValueBody = Type.Object({
  value: Type.String(),
  ttl: Type.Optional(
    Type.Unsafe<number | null>({
      type: ['integer', 'null'],
      minimum: 0,
      description: 'Seconds until the value is gone.',
    }),
  ),
});
const ValueAnswer = Type.Object({
  key: Type.String(),
  value: Type.String(),
  tier: Type.String({ description: 'Where the value was read from: `memory`, `disk` or `object`.' }),
});
const DeletedAnswer = Type.Object({ key: Type.String(), deleted: Type.Boolean() });
const tags = ['TieredKV'];

export function addKvRoutes(server: HttpServer, { dataFor, tiers }: ServerContext): void {
  server.route({
    method: 'GET',
    url: '/kv/*',
    schema: {
      tags,
      summary: 'Get a text value',
      response: { 200: ValueAnswer, '4xx': FailureSchema },
    },
    exposeHeadRoute: false,
    handler: async (request) => {
      const bytes = keyOf(request);
      const key = textOfBytes(bytes, 'utf8');
      const { found, tier } = await tiers.read(() => dataFor(request).getEntry(bytes));
      if (found === undefined) throw keyNotFound(key);
      if (isUtf8(found.value)) return { key, value: textOfBytes(found.value, 'utf8'), tier };
      throw new HttpFailure(406, 'SERVER_NOT_TEXT', `the value is no text; it is at /values/`);
    },
  });

  server.route({
    method: 'HEAD',
    url: '/kv/*',
    config: { swagger: { exposeHeadRoute: true } },
    schema: { tags, summary: 'Whether there is a value', response: { 200: NoBody, '4xx': NoBody } },
    handler: async (request, reply) =>
      reply.code((await dataFor(request).has(keyOf(request))) ? 200 : 404).send(undefined),
  });

  server.route({
    method: 'PUT',
    url: '/kv/*',
    schema: {
      tags,
      summary: 'Store a text value',
      body: ValueBody,
      response: { 201: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const key = keyOf(request);
      const { ttl } = request.body;
      const value = bytesOfText(request.body.value, 'utf8', 'value');
      const expiresAt = typeof ttl === 'number' ? Date.now() + ttl * 1000 : undefined;
      await dataFor(request).commit([{ type: 'set', key, value, expiresAt }]);
      return reply.code(201).send(undefined);
    },
  });

  server.route({
    method: 'DELETE',
    url: '/kv/*',
    schema: {
      tags,
      summary: 'Delete a value',
      response: { 200: DeletedAnswer, '4xx': FailureSchema },
    },
    handler: async (request) => {
      const key = keyOf(request);
      const { existed } = await dataFor(request).commitTyped({ type: 'delete', key }, undefined, {});
      return { key: textOfBytes(key, 'utf8'), deleted: existed[0] === true };
    },
  });
}
