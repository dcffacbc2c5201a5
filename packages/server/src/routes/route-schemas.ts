/** What several routes have in common. */
import type { RangeOptions } from '@htkv/engine';
import type { FastifyReply } from 'fastify';
import { Type } from 'typebox';

import { bytesOfQuery, EncodingSchema, type ByteEncoding } from '../wire/byte-text.ts';
import { bodyOf } from '../wire/json-pieces.ts';

export interface Failure {
  readonly error: string;
  readonly code: string;
}
export const FailureSchema: Type.TUnsafe<Failure> = Type.Unsafe<Failure>(
  Type.Object(
    {
      error: Type.String({ description: 'Human-readable message, which may change between releases.' }),
      code: Type.String({ description: 'Stable error code.' }),
    },
    { title: 'Failure', description: 'The request was refused, or failed.' },
  ),
);

/** A response that has only a status and headers. */
export const NoBody: Type.TUnsafe<undefined> = Type.Unsafe<undefined>({
  type: 'null',
  description: 'No body.',
});

export type Durability = 'memory' | 'os' | 'disk';
export const DurabilitySchema: Type.TUnsafe<Durability> = Type.Unsafe<Durability>({
  title: 'Durability',
  type: 'string',
  enum: ['memory', 'os', 'disk'],
  description: 'How durable the write must be before it is acknowledged. Default: `disk`.',
});

/** The parameters by which a write says when its value is gone. */
export const EXPIRY: {
  readonly ttl: Type.TOptional<Type.TNumber>;
  readonly expires: Type.TOptional<Type.TInteger>;
} = {
  ttl: Type.Optional(Type.Number({ minimum: 0, description: 'Time to live in seconds.' })),
  expires: Type.Optional(Type.Integer({ minimum: 0, description: 'Expiry as Unix time in milliseconds.' })),
};

export const SequenceSchema: Type.TOptional<Type.TInteger> = Type.Optional(
  Type.Integer({
    description: 'Pass this as `since` to `/watch` to receive all later changes. Absent in a namespace.',
  }),
);

/** Sends JSON that is encoded as the client reads it. */
export function sendPieces<Reply extends FastifyReply>(reply: Reply, pieces: Iterable<string>): Reply {
  void (reply as FastifyReply).type('application/json; charset=utf-8').send(bodyOf(pieces));
  return reply;
}

export interface RangeQuery {
  readonly prefix?: string;
  readonly gt?: string;
  readonly gte?: string;
  readonly lt?: string;
  readonly lte?: string;
  readonly encoding?: ByteEncoding | undefined;
}

/** The query of a route that works on a range, with `more` parameters of its own. */
export function rangeQuery<More extends Type.TProperties>(
  more: More,
): Type.TUnsafe<RangeQuery & Type.Static<Type.TObject<More>>> {
  const bound = Type.Optional(Type.String());
  return Type.Unsafe<RangeQuery & Type.Static<Type.TObject<More>>>(
    Type.Object(
      {
        prefix: Type.Optional(
          Type.String({ description: 'Only keys with this prefix. Can be combined with bounds.' }),
        ),
        gt: bound,
        gte: bound,
        lt: bound,
        lte: bound,
        encoding: Type.Optional(EncodingSchema),
        ...more,
      },
      { additionalProperties: false },
    ),
  );
}

export function rangeOf({ encoding, ...query }: RangeQuery): RangeOptions {
  const bound = (name: 'prefix' | 'gt' | 'gte' | 'lt' | 'lte'): object =>
    query[name] === undefined ? {} : { [name]: bytesOfQuery(query[name], encoding, name) };
  return { ...bound('prefix'), ...bound('gt'), ...bound('gte'), ...bound('lt'), ...bound('lte') };
}
