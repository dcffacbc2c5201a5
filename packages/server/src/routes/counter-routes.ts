/** `/counters/<key>`: numbers that several clients add to. */
import { Type } from 'typebox';

import { invalidRequest } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { EncodingSchema } from '../wire/byte-text.ts';
import { writeCondition } from '../wire/entity-tag.ts';
import { expiryOf } from '../wire/expiry.ts';
import { KEY_WRITE_HEADERS } from '../wire/headers.ts';
import { keyOf } from '../wire/path-key.ts';
import { DurabilitySchema, EXPIRY, FailureSchema } from './route-schemas.ts';

const strict = { additionalProperties: false };
const By = Type.Optional(Type.Integer({ description: 'Amount to add. Default: 1.' }));
const CounterQuery = Type.Object(
  { by: By, encoding: Type.Optional(EncodingSchema), durability: Type.Optional(DurabilitySchema), ...EXPIRY },
  strict,
);
const CounterBody = Type.Object({ by: By }, { title: 'Increment', ...strict });
const CounterResponse = Type.Object({ value: Type.Integer() }, { title: 'Counter' });

export function addCounterRoutes(server: HttpServer, { dataFor, clock }: ServerContext): void {
  server.route({
    method: 'POST',
    url: '/counters/*',
    schema: {
      operationId: 'increment',
      tags: ['values'],
      summary: 'Add to a counter',
      description:
        'A counter is stored as a decimal integer, and starts at 0. Its ' +
        'expiry is unchanged unless you specify one.',
      needs: 'write',
      heeds: KEY_WRITE_HEADERS,
      querystring: CounterQuery,
      body: CounterBody,
      isBodyOptional: true,
      response: { 200: CounterResponse, '4xx': FailureSchema },
    },
    handler: async (request) => {
      const { query, body } = request;
      if (query.by !== undefined && body.by !== undefined)
        throw invalidRequest('"by" cannot be in both the query and the body');
      const value = await dataFor(request).increment({
        key: keyOf(request, query.encoding),
        by: query.by ?? body.by ?? 1,
        expiresAt: expiryOf(clock, query.ttl, query.expires, 'expires'),
        condition: writeCondition(request.headers),
        durability: query.durability,
      });
      return { value };
    },
  });
}
