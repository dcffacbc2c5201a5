/** `/batch`, `/read` and `/read/links`: several keys in one request, which may be any bytes of any length. */
import { Buffer } from 'node:buffer';

import type { Commit, RangeContent } from '@htkv/engine';
import type { Link } from '@htkv/store/internal';
import { Type } from 'typebox';

import { NeedsBarrier } from '../access/assumed-callers.ts';
import { invalidRequest } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import { hasCondition, hasStamp } from '../data/given-stamps.ts';
import type { KeyCommand } from '../data/media-types.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { bytesOfText, EncodingSchema, type ByteEncoding } from '../wire/byte-text.ts';
import { expiryOf, type Clock } from '../wire/expiry.ts';
import { entryPieces, JsonEntrySchema } from '../wire/json-entry.ts';
import { listPieces } from '../wire/json-pieces.ts';
import { DurabilitySchema, FailureSchema, sendPieces } from './route-schemas.ts';

const COMMANDS_MAX = 10_000;
const LINKS_MAX = 1_024;

const strict = { additionalProperties: false };
const Version = Type.Integer({ minimum: 1 });
const Time = Type.Integer({ minimum: 0, description: 'Unix time in milliseconds.' });
const common = {
  key: Type.String(),
  encoding: Type.Optional(EncodingSchema),
  version: Type.Optional(Version),
  timestamp: Type.Optional(Time),
  ifVersion: Type.Optional(Version),
  ifPresent: Type.Optional(Type.Boolean()),
};
const SetSchema = Type.Object(
  {
    type: Type.Literal('set'),
    ...common,
    value: Type.String(),
    ifAbsent: Type.Optional(Type.Boolean()),
    expiresAt: Type.Optional(Time),
    ttl: Type.Optional(Type.Number({ minimum: 0, description: 'Time to live in seconds.' })),
  },
  { title: 'SetCommand', ...strict },
);
const DeleteSchema = Type.Object(
  { type: Type.Literal('delete'), ...common },
  { title: 'DeleteCommand', ...strict },
);
type JsonCommand = Type.Static<typeof SetSchema> | Type.Static<typeof DeleteSchema>;
const CommandSchema = Type.Unsafe<JsonCommand>({
  type: 'object',
  required: ['type'],
  discriminator: { propertyName: 'type' },
  oneOf: [SetSchema, DeleteSchema],
});
const bound = Type.Optional(Type.String());
const RangeSchema = Type.Object(
  {
    prefix: bound,
    gt: bound,
    gte: bound,
    lt: bound,
    lte: bound,
    encoding: Type.Optional(EncodingSchema),
    versions: Type.Array(Type.Tuple([Type.String(), Version])),
  },
  { title: 'RangeCondition', ...strict },
);
const BatchBody = Type.Object(
  {
    commands: Type.Array(CommandSchema, { maxItems: COMMANDS_MAX }),
    atomic: Type.Optional(
      Type.Unsafe<'perItem' | 'allOrNothing'>({
        title: 'Atomicity',
        type: 'string',
        enum: ['perItem', 'allOrNothing'],
        description:
          'What happens if a command is rejected: `perItem` (default) applies ' +
          'the others, and `allOrNothing` applies none.',
      }),
    ),
    conditions: Type.Optional(
      Type.Array(
        Type.Object(
          { key: Type.String(), encoding: Type.Optional(EncodingSchema), version: Type.Optional(Version) },
          { title: 'KeyCondition', ...strict },
        ),
        {
          description:
            'Apply the batch only if these keys have these versions. Omit ' +
            '`version` to require that a key does not exist.',
        },
      ),
    ),
    ranges: Type.Optional(
      Type.Array(RangeSchema, {
        description: 'Apply the batch only if these ranges contain exactly these keys and versions.',
      }),
    ),
    durability: Type.Optional(DurabilitySchema),
    freesRoom: Type.Optional(
      Type.Boolean({
        description:
          'The batch is needed to free space, and may use the reserve of a full store. Its values have at most 64 KiB.',
      }),
    ),
  },
  { title: 'Batch', ...strict },
);
const FREEING_BYTES_MAX = 64 * 1024;
const BatchQuery = Type.Object({ durability: Type.Optional(DurabilitySchema) }, strict);
const BatchResponse = Type.Object(
  {
    applied: Type.Boolean({ description: 'False if nothing was changed.' }),
    outcomes: Type.Array(Type.String()),
    existed: Type.Array(Type.Boolean(), { description: 'Whether each key existed before.' }),
    versions: Type.Array(Type.Union([Version, Type.Null()]), {
      description: 'The versions that were written.',
    }),
    sequence: Type.Union([Type.Integer(), Type.String()], {
      description: 'Position of this commit, for use as `since` in `/watch`.',
    }),
  },
  { title: 'BatchResult' },
);
const ReadBody = Type.Object(
  {
    keys: Type.Array(Type.String(), { maxItems: COMMANDS_MAX }),
    encoding: Type.Optional(EncodingSchema),
  },
  { title: 'Keys', ...strict },
);
const ReadResponse = Type.Object(
  {
    entries: Type.Array(Type.Union([JsonEntrySchema, Type.Null()]), {
      description: '`null` for an absent key.',
    }),
  },
  { title: 'FoundEntries' },
);
const LinksBody = Type.Object(
  {
    gt: bound,
    gte: bound,
    lt: bound,
    lte: bound,
    reverse: Type.Optional(Type.Boolean()),
    limit: Type.Integer({ minimum: 1, maximum: LINKS_MAX }),
    targetPrefix: Type.String({
      description: "A target's key is this prefix, followed by the link's value.",
    }),
    encoding: Type.Optional(EncodingSchema),
  },
  { title: 'LinkRange', ...strict },
);
const LinksResponse = Type.Object(
  {
    links: Type.Array(
      Type.Object(
        {
          entry: JsonEntrySchema,
          target: Type.Union([JsonEntrySchema, Type.Null()], { description: '`null` for an absent key.' }),
          confirmed: Type.Boolean({
            description: 'False if the entry may have changed before its target was read.',
          }),
        },
        { title: 'Link' },
      ),
    ),
  },
  { title: 'FoundLinks' },
);
const tags = ['batches'];

export function addBatchRoutes(server: HttpServer, { dataFor, clock, asyncWrites }: ServerContext): void {
  server.route({
    method: 'POST',
    url: '/batch',
    schema: {
      operationId: 'commit',
      tags,
      summary: 'Apply sets and deletes in one commit',
      needs: 'commit',
      isOneCommit: true,
      heeds: ['Idempotency-Key'],
      querystring: BatchQuery,
      body: BatchBody,
      response: { 200: BatchResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const {
        commands,
        conditions = [],
        ranges = [],
        atomic,
        freesRoom,
        durability = request.query.durability,
      } = request.body;
      if (durability !== (request.query.durability ?? durability)) {
        throw invalidRequest('durability differs between the query and the body; specify it only once');
      }
      const given = commands.map((command) => commandOf(command, clock));
      if (freesRoom === true && valueBytesOf(given) > FREEING_BYTES_MAX)
        throw invalidRequest('the values of a batch with freesRoom must not exceed 64 KiB; omit it');
      // A client's versions and timestamps are checked against the replica.
      if (request.exchange.assumed !== undefined && given.some(hasStamp)) throw new NeedsBarrier();
      const write = (): Promise<Commit> =>
        dataFor(request).commit(given, {
          atomic,
          durability,
          ...(freesRoom === true && { freesRoom }),
          conditions: conditions.map(({ key, encoding, version }) => ({
            key: bytesOfText(key, encoding),
            version,
          })),
          ranges: ranges.map(contentOf),
        });
      const isConditional = conditions.length + ranges.length > 0 || given.some(hasCondition);
      const commit = await (isConditional || given.length === 0
        ? write()
        : asyncWrites.commit(request, reply, write));
      if (commit === undefined) return reply;
      const { versions, ...result } = commit;
      return {
        applied: result.applied,
        outcomes: [...result.outcomes],
        existed: [...result.existed],
        versions: versions.map((version) => version ?? null),
        sequence: result.sequence,
      };
    },
  });

  server.route({
    method: 'POST',
    url: '/read',
    schema: {
      operationId: 'getEntries',
      tags,
      summary: 'Get the entries of several keys',
      needs: 'read',
      body: ReadBody,
      response: { 200: ReadResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { encoding } = request.body;
      const keys = request.body.keys.map((key) => bytesOfText(key, encoding));
      const entries = await dataFor(request).getEntries(keys);
      return sendPieces(
        reply,
        listPieces('entries', entries, (entry, index) =>
          entry === undefined ? ['null'] : entryPieces(keys[index]!, entry, encoding),
        ),
      );
    },
  });

  server.route({
    method: 'POST',
    url: '/read/links',
    schema: {
      operationId: 'getLinks',
      tags,
      summary: 'Get the entries of a range, and those that their values refer to',
      needs: 'read',
      body: LinksBody,
      response: { 200: LinksResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { encoding, targetPrefix, limit, reverse, ...bounds } = request.body;
      const prefix = bytesOfText(targetPrefix, encoding, 'targetPrefix');
      const links = await dataFor(request).links(boundsOf(bounds, encoding), prefix, { limit, reverse });
      return sendPieces(
        reply,
        listPieces('links', links, (link) => linkPieces(link, prefix, encoding)),
      );
    },
  });
}

function* linkPieces(
  { key, entry, target, isConfirmed }: Link,
  prefix: Uint8Array,
  encoding: ByteEncoding | undefined,
): Generator<string, void, undefined> {
  yield '{"entry":';
  yield* entryPieces(key, entry, encoding);
  yield ',"target":';
  yield* target === undefined
    ? ['null']
    : entryPieces(Buffer.concat([prefix, entry.value]), target, encoding);
  yield `,"confirmed":${isConfirmed}}`;
}

function commandOf(command: JsonCommand, clock: Clock): KeyCommand {
  const key = bytesOfText(command.key, command.encoding);
  const { encoding, ...rest } = command;
  if (rest.type === 'delete') return { ...rest, key };
  const { ttl, ...set } = rest;
  const expiresAt = expiryOf(clock, ttl, set.expiresAt, 'expiresAt');
  return { ...set, key, value: bytesOfText(set.value, encoding, 'value'), expiresAt };
}

function contentOf(range: Type.Static<typeof RangeSchema>): RangeContent {
  const { encoding, versions, ...bounds } = range;
  return {
    ...boundsOf(bounds, encoding),
    versions: versions.map(([key, version]) => [bytesOfText(key, encoding, 'versions'), version] as const),
  };
}

function boundsOf(
  texts: Record<string, string>,
  encoding: ByteEncoding | undefined,
): Record<string, Uint8Array> {
  return Object.fromEntries(
    Object.entries(texts).map(([name, text]) => [name, bytesOfText(text, encoding, name)]),
  );
}

function valueBytesOf(commands: readonly KeyCommand[]): number {
  return commands.reduce((sum, command) => sum + (command.type === 'set' ? command.value.length : 0), 0);
}
