/** The jobs of the cold tier, for administrators. */
import { errorCode } from '@htkv/engine';
import type { TierJobs } from '@htkv/tiering';
import { textOfBytes } from '@htkv/transfer/internal';
import type { FastifyReply } from 'fastify';
import { Type } from 'typebox';

import { notSupported } from '../base/http-failure.ts';
import { responseTo } from '../base/server-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { sendWhenDone, type JobResponse } from './long-response.ts';
import { FailureSchema } from './route-schemas.ts';

const Count = Type.Integer();
const Status = Type.Object(
  {
    objects: Count,
    objectBytes: Count,
    garbageBytes: Count,
    values: Count,
    valueBytes: Count,
    lastSuccessAt: Type.Optional(Type.Integer({ description: 'Unix time in milliseconds.' })),
    failures: Type.Integer({ description: 'Failed jobs since the server started.' }),
    failure: Type.Optional(Type.Object({ code: Type.Optional(Type.String()), message: Type.String() })),
  },
  { title: 'TierStatus' },
);
const Damage = Type.Object(
  { message: Type.String(), keys: Type.Array(Type.String(), { description: 'Affected keys in base64.' }) },
  { title: 'TierDamage' },
);
const Check = Type.Object(
  { objects: Count, values: Count, damages: Type.Array(Damage) },
  { title: 'TierCheck' },
);
const Moved = Type.Object({ values: Count, bytes: Count, objects: Count }, { title: 'TierMove' });
const Collected = Type.Object(
  { objectsRemoved: Count, bytesRemoved: Count, objectsEmptied: Count },
  { title: 'TierGarbage' },
);
const TakenOver = Type.Object({ orphans: Count }, { title: 'TierTakeOver' });
const VerifyQuery = Type.Object(
  {
    quick: Type.Optional(
      Type.Boolean({ description: 'Only check that each object exists and has the right size.' }),
    ),
  },
  { additionalProperties: false },
);

const COMMON = {
  tags: ['admin'],
  description:
    'If the job takes more than 10 seconds, the server sends status 200 early, followed by spaces to ' +
    'keep the connection open. Always check the body for `error` and `code`.',
};
const FAILURES = { '4xx': FailureSchema, '5xx': FailureSchema };
/** Any other failure of the tier is 502. */
const STATUS_OF_CODE: Readonly<Record<string, number>> = {
  TIERING_CLOSED: 503,
  TIERING_OTHER_MOVER: 409,
  TIERING_PREFIX_TAKEN: 409,
  TIERING_UNAVAILABLE: 503,
  TIERING_WRONG_LOCATION: 409,
};

export function addTierRoutes(server: HttpServer, { store, access }: ServerContext): void {
  const run = <Reply extends FastifyReply>(
    reply: Reply,
    job: (tier: TierJobs) => Promise<object>,
  ): Promise<Reply> => {
    if (store.tier === undefined) throw notSupported('cold tier operations, because no bucket is configured');
    const { request, raw } = reply;
    // Keep checking the permission while the job runs, because the result may name keys.
    const check = (): void => request.exchange.caller.requireRole('admin');
    access.follow(request, { check, fail: () => raw.destroy() });
    const result = job(store.tier).then(async (body) => {
      await access.recheck(request, check);
      return body;
    });
    const response = result.then(
      (body) => ({ status: 200, body }),
      (error: Error) => {
        const failure = failureOf(error);
        if (failure.status >= 500) request.log.error({ reqId: request.id, err: error }, 'request failed');
        return failure;
      },
    );
    return sendWhenDone(reply, response);
  };

  server.route({
    method: 'GET',
    url: '/admin/tier',
    schema: {
      ...COMMON,
      operationId: 'getTierStatus',
      summary: 'Get cold tier statistics and the last failure',
      response: { 200: Status, ...FAILURES },
    },
    handler: async (_request, reply) =>
      run(reply, async (tier) => {
        const { objects, objectBytes, values, valueBytes } = await tier.status();
        const { garbageBytes, lastSuccessAt, failures, failure } = tier.stats();
        return { objects, objectBytes, garbageBytes, values, valueBytes, lastSuccessAt, failures, failure };
      }),
  });

  server.route({
    method: 'POST',
    url: '/admin/tier/verify',
    schema: {
      ...COMMON,
      operationId: 'verifyTier',
      summary: 'Check every value in the bucket',
      querystring: VerifyQuery,
      response: { 200: Check, ...FAILURES },
    },
    handler: async ({ query: { quick = false } }, reply) =>
      run(reply, async (tier) => {
        const { objects, values, damages } = await tier.verify({ quick });
        return {
          objects,
          values,
          damages: damages.map((each) => ({ message: each.message, keys: keysOf(each) ?? [] })),
        };
      }),
  });

  server.route({
    method: 'POST',
    url: '/admin/tier/migrate',
    schema: {
      ...COMMON,
      operationId: 'migrateTier',
      summary: 'Offload eligible values to the bucket',
      response: { 200: Moved, ...FAILURES },
    },
    handler: async (_request, reply) => run(reply, (tier) => tier.migrate()),
  });

  server.route({
    method: 'POST',
    url: '/admin/tier/collect',
    schema: {
      ...COMMON,
      operationId: 'collectTier',
      summary: 'Remove the objects that neither the store nor a recent backup needs',
      response: { 200: Collected, ...FAILURES },
    },
    handler: async (_request, reply) => run(reply, (tier) => tier.collectGarbage()),
  });

  server.route({
    method: 'POST',
    url: '/admin/tier/erase',
    schema: {
      ...COMMON,
      operationId: 'eraseTier',
      summary: 'Erase deleted values from the bucket now, even if earlier backups refer to them',
      response: { 200: Collected, ...FAILURES },
    },
    handler: async (_request, reply) => run(reply, (tier) => tier.erase()),
  });

  server.route({
    method: 'POST',
    url: '/admin/tier/take-over',
    schema: {
      ...COMMON,
      operationId: 'takeOverTier',
      summary: 'Make this store the owner of its prefix in the bucket',
      response: { 200: TakenOver, ...FAILURES },
    },
    handler: async (_request, reply) => run(reply, async (tier) => ({ orphans: await tier.takeOver() })),
  });
}

/** An administrator may see the provider's text, which other callers do not. */
function failureOf(error: Error): JobResponse {
  const code = errorCode(error);
  if (code?.startsWith('TIERING_') === true) {
    return { status: STATUS_OF_CODE[code] ?? 502, body: { error: error.message, code, keys: keysOf(error) } };
  }
  const response = responseTo(error);
  return {
    status: response.status,
    body: { error: response.message, code: response.code, keys: keysOf(error) },
  };
}

function keysOf({ keys }: Error & { readonly keys?: readonly Uint8Array[] }): string[] | undefined {
  return keys?.map((key) => textOfBytes(key, 'base64'));
}
