/** `/batch`, `/batch/group`, `/read` and `/read/links`: several keys in one request, which may be any bytes of any length. */
import { Buffer } from 'node:buffer';

import type { ApplyOutcome, Commit, RangeContent } from '@htkv/engine';
import { holdState } from '@htkv/store/internal';
import { Type } from 'typebox';

import { NeedsBarrier } from '../access/assumed-callers.ts';
import type { GuardedRequest } from '../access/exchange.ts';
import { HttpFailure, invalidRequest } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import { hasCondition, hasStamp } from '../data/given-stamps.ts';
import type { KeyCommand } from '../data/media-types.ts';
import type { FoundLinks } from '../data/read-keys.ts';
import { schemaFailure } from '../http/schema-failure.ts';
import { compileBody, compileCheck, type BodyCheck, type HttpServer } from '../http/schema-types.ts';
import { bytesOfText, EncodingSchema, type ByteEncoding } from '../wire/byte-text.ts';
import { expiryOf, type Clock } from '../wire/expiry.ts';
import { entryPieces, JsonEntrySchema } from '../wire/json-entry.ts';
import { listPieces } from '../wire/json-pieces.ts';
import { RESULT_LINES, sendLines } from '../wire/result-lines.ts';
import { DurabilitySchema, FailureSchema, sendPieces, type Durability } from './route-schemas.ts';
import { dataAt, SnapshotParameter } from './snapshot-routes.ts';

const COMMANDS_MAX = 10_000;
const BATCHES_MAX = 1_000;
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
          'What happens if a command is rejected: `perItem` applies the others, and `allOrNothing` applies none. ' +
          'By default, a command with an outdated `version` is skipped, and a failed condition applies none; ' +
          'if that cancels other commands, the status is 409.',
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
type Batch = Type.Static<typeof BatchBody>;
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
const groupOf = <Schema extends Type.TSchema>(batch: Schema) =>
  Type.Object(
    {
      batches: Type.Array(
        Type.Object(
          {
            idempotencyKey: Type.String({ description: 'As the header `Idempotency-Key` of `/batch`.' }),
            batch,
          },
          { title: 'GroupedBatch', ...strict },
        ),
        { minItems: 1, maxItems: BATCHES_MAX },
      ),
    },
    { title: 'BatchGroup', ...strict },
  );
const UncheckedGroup = groupOf(Type.Unknown());
const GroupResponse = {
  description:
    'A line for each batch, as it finishes. The response ends a second after its first line at the latest; ' +
    'a batch without a line may still be applied, so send it again.',
  content: {
    [RESULT_LINES]: {
      schema: Type.Object(
        {
          index: Type.Integer({ description: 'The place of the batch in the request, from 0.' }),
          status: Type.Integer({ description: 'The status that `/batch` would have sent.' }),
          body: Type.Union([BatchResponse, FailureSchema]),
          position: Type.Optional(Type.Integer({ description: 'At a cluster node, as `Htkv-Position`.' })),
        },
        { title: 'GroupedBatchResult' },
      ),
    },
  },
};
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
    targetKeys: Type.Optional(
      Type.Boolean({ description: 'With `false`, the keys of targets are left empty.' }),
    ),
    key: Type.Optional(Type.String({ description: 'One more key to read.' })),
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
            description: 'Always true: the response shows one state.',
          }),
        },
        { title: 'Link' },
      ),
    ),
    entry: Type.Optional(
      Type.Union([JsonEntrySchema, Type.Null()], { description: 'That of `key`; `null` if it is absent.' }),
    ),
  },
  { title: 'FoundLinks' },
);
const tags = ['batches'];
const sends = ['Htkv-Features'] as const;

export function addBatchRoutes(server: HttpServer, context: ServerContext): void {
  const { store, dataFor, asyncWrites, parts, cluster } = context;
  const isBatch = compileBody(BatchBody);
  const state = holdState(store);
  state?.release();
  // The writes of a group need an `Idempotency-Key`.
  const features = [
    ...(store.supports.systemKeys ? ['groups'] : []),
    ...(state === undefined ? [] : ['link-key']),
  ].join(', ');
  server.addHook('onRequest', (_request, reply, done) => {
    void reply.header('htkv-features', features);
    done();
  });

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
      sends,
      querystring: BatchQuery,
      body: BatchBody,
      response: { 200: BatchResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { body, query } = request;
      const { conditions = [], ranges = [], durability = query.durability } = body;
      if (durability !== (query.durability ?? durability)) {
        throw invalidRequest('durability differs between the query and the body; specify it only once');
      }
      const { commands, write } = decoded(context, request, body, durability);
      const isConditional = conditions.length + ranges.length > 0 || commands.some(hasCondition);
      const commit = await (isConditional || commands.length === 0
        ? write()
        : asyncWrites.commit(request, reply, write));
      return commit === undefined ? reply : resultOf(body, commit);
    },
  });

  server.route({
    method: 'POST',
    url: '/batch/group',
    schema: {
      operationId: 'commitEach',
      tags,
      summary: 'Apply several independent batches',
      needs: 'commit',
      isCommitGroup: true,
      sends,
      body: groupOf(BatchBody),
      response: { 200: GroupResponse, '4xx': FailureSchema },
    },
    // An invalid batch fails alone.
    validatorCompiler: (part) =>
      compileCheck(part.httpPart === 'body' ? { ...part, schema: UncheckedGroup } : part),
    handler: (request, reply) => {
      const run = parts.of(request, {
        check: checkerOfBatches(isBatch),
        handle: async (part, batch) =>
          resultOf(batch, await decoded(context, part, batch, batch.durability).write()),
      });
      const lines = request.body.batches.map(async ({ idempotencyKey, batch }, index) => {
        const { status, body } = await run({ index, idempotencyKey, body: batch });
        return { index, status, body, position: cluster?.position };
      });
      sendLines(reply, lines);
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
      sends,
      querystring: Type.Object({ snapshot: SnapshotParameter }),
      body: ReadBody,
      response: { 200: ReadResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { encoding } = request.body;
      const keys = request.body.keys.map((key) => bytesOfText(key, encoding));
      const entries = await dataAt(context, request, request.query.snapshot).getEntries(keys);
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
      sends,
      body: LinksBody,
      response: { 200: LinksResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { encoding, targetPrefix, targetKeys, key: keyText, limit, reverse, ...bounds } = request.body;
      const prefix = bytesOfText(targetPrefix, encoding, 'targetPrefix');
      const key = keyText === undefined ? undefined : bytesOfText(keyText, encoding);
      const found = await dataFor(request).links(boundsOf(bounds, encoding), prefix, { limit, reverse }, key);
      return sendPieces(reply, linksPieces(found, key, targetKeys === false ? undefined : prefix, encoding));
    },
  });
}

/** The commands of a batch, and the function that commits it. */
function decoded(
  { dataFor, clock }: ServerContext,
  request: GuardedRequest,
  batch: Batch,
  durability: Durability | undefined,
): { readonly commands: readonly KeyCommand[]; readonly write: () => Promise<Commit> } {
  const { commands, conditions = [], ranges = [], atomic, freesRoom } = batch;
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
  return { commands: given, write };
}

function resultOf(
  { atomic }: Batch,
  { applied, outcomes, existed, versions, sequence }: Commit,
): Type.Static<typeof BatchResponse> {
  // A caller who has not chosen a mode could take `['conflict', 'applied']` for a partial success.
  if (atomic === undefined && !applied && outcomes.includes('conflict') && outcomes.some(isChange)) {
    throw new HttpFailure(
      409,
      'SERVER_BATCH_CANCELLED',
      `the condition of commands[${outcomes.indexOf('conflict')}] failed, so nothing was applied; ` +
        'set atomic to "allOrNothing" to get the outcomes, or to "perItem" to apply the other commands',
    );
  }
  return {
    applied,
    outcomes: [...outcomes],
    existed: [...existed],
    versions: versions.map((version) => version ?? null),
    sequence,
  };
}

function isChange(outcome: ApplyOutcome): boolean {
  return outcome === 'applied' || outcome === 'removed';
}

/** Checks the batches of one group, which together may have no more commands than one alone. */
function checkerOfBatches(isValid: BodyCheck<Batch>): (body: unknown) => Batch {
  let left = COMMANDS_MAX;
  return (body) => {
    if (!isValid(body)) throw schemaFailure(isValid.errors!, 'body');
    if (body.commands.length > left) {
      const message = `a group is limited to ${COMMANDS_MAX} commands; send this batch in another request`;
      throw new HttpFailure(413, 'SERVER_BODY_TOO_LARGE', message);
    }
    left -= body.commands.length;
    return body;
  };
}

/** Without `prefix`, the keys of the targets are empty. */
function* linksPieces(
  { links, entry: extra }: FoundLinks,
  extraKey: Uint8Array | undefined,
  prefix: Uint8Array | undefined,
  encoding: ByteEncoding | undefined,
): Generator<string, void, undefined> {
  yield '{"links":[';
  for (const [index, { key, entry, target }] of links.entries()) {
    yield index === 0 ? '{"entry":' : ',{"entry":';
    yield* entryPieces(key, entry, encoding);
    yield ',"target":';
    const targetKey = Buffer.concat(prefix === undefined ? [] : [prefix, entry.value]);
    yield* target === undefined ? ['null'] : entryPieces(targetKey, target, encoding);
    yield ',"confirmed":true}';
  }
  yield ']';
  if (extraKey !== undefined) {
    yield ',"entry":';
    yield* extra === undefined ? ['null'] : entryPieces(extraKey, extra, encoding);
  }
  yield '}';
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
