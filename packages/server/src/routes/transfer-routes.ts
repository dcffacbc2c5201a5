/** `/export`, `/import` and `/admin/backup`: many entries as a stream of any length. */
import { Readable } from 'node:stream';

import { checkRange, isInside, TIER_KEYS } from '@htkv/store/internal';
import { isLostValue } from '@htkv/tiering/internal';
import {
  COUNTER_KEY,
  ImportNotes,
  LostValues,
  SOURCE_FORMS,
  withCounter,
  type SourceForm,
} from '@htkv/transfer/internal';
import type { FastifyReply } from 'fastify';
import { Type } from 'typebox';

import { encodingRefused } from '../access/declared-parts.ts';
import { namespaceOf } from '../access/exchange.ts';
import { RequestMemory } from '../access/request-memory.ts';
import { invalidRequest, notSupported } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { linesOf, PARAMETER_NAMES, readEntries } from '../transfer/entry-reader.ts';
import { MEDIA_TYPES, writtenEntries, type TransferFormat } from '../transfer/entry-writer.ts';
import { importEntries } from '../transfer/import-entries.ts';
import { writeCondition } from '../wire/entity-tag.ts';
import { expiryOf } from '../wire/expiry.ts';
import { EXPIRY, FailureSchema, rangeOf, rangeQuery } from './route-schemas.ts';

const Format = Type.Optional(
  Type.Unsafe<TransferFormat>({
    title: 'ExportFormat',
    type: 'string',
    enum: ['jsonl', 'cbor'],
    description: 'JSON lines (default) or a CBOR sequence, as written by `htkvctl export`.',
  }),
);
const ImportQuery = Type.Object(
  {
    format: Type.Optional(
      Type.Unsafe<SourceForm | 'jsonl'>({
        title: 'ImportFormat',
        type: 'string',
        enum: ['jsonl', ...SOURCE_FORMS],
        description: 'Input format. Default: detected from the body.',
      }),
    ),
    key: Type.Optional(Type.String({ description: 'Field or column to use as the key.' })),
    value: Type.Optional(Type.String({ description: 'Field or column to use as the value.' })),
    charset: Type.Optional(Type.String({ description: 'Text encoding, if it is not UTF-8 or UTF-16.' })),
    jsonValues: Type.Optional(Type.Boolean({ description: 'Store non-string values as JSON.' })),
    allowLoss: Type.Optional(
      Type.Boolean({ description: 'Drop the keys and fields that cannot be imported, instead of failing.' }),
    ),
    keepVersions: Type.Optional(
      Type.Boolean({
        description:
          'Keep the versions, timestamps and version counter in the body. Newer entries in the store are not replaced.',
      }),
    ),
    ...EXPIRY,
  },
  { additionalProperties: false },
);
const Imported = Type.Object(
  {
    imported: Type.Integer(),
    notes: Type.Optional(
      Type.Array(Type.String(), { description: 'The detected format, and anything that was skipped.' }),
    ),
  },
  { title: 'Imported' },
);
const stream = Type.Unsafe<Readable>({});
/** For generated clients, which know neither of the other types. */
const BYTES = 'application/octet-stream';
const RECHECK_BYTES = 1024 * 1024;
const Entries = {
  description: 'A stream of entries.',
  content: {
    [MEDIA_TYPES.jsonl]: { schema: stream },
    [MEDIA_TYPES.cbor]: { schema: stream },
    [BYTES]: { schema: stream },
  },
};
const BackupQuery = Type.Object({
  withValues: Type.Optional(
    Type.Boolean({
      description: 'Default: true. With false, offloaded values are saved as pointers, which expire.',
    }),
  ),
  skipDamaged: Type.Optional(
    Type.Boolean({
      description: 'Skip unreadable keys and list them in the backup. Not supported in a cluster.',
    }),
  ),
});
const Snapshot = {
  description: 'A backup file for `htkvctl restore`.',
  content: { [BYTES]: { schema: stream } },
};

/** `leavesNamespacesOut` says whether the exported store holds namespaces, which no range reaches. */
export function addTransferRoutes(
  server: HttpServer,
  { dataFor, memory, access, clock, uncertainUpToVersion }: ServerContext,
  leavesNamespacesOut: () => Promise<boolean>,
): void {
  // The body is streamed, so its length does not matter.
  server.removeAllContentTypeParsers();
  server.addContentTypeParser('*', (_request, body, done) => done(null, body));

  server.route({
    method: 'GET',
    url: '/export',
    schema: {
      operationId: 'exportEntries',
      tags: ['ranges'],
      summary: 'Export a range as a stream',
      description:
        'The export shows one state; if that is lost, the response is aborted. Namespaces are excluded, as the header ' +
        '`Htkv-Left-Out` indicates. If values are unreadable, a final record contains `error`, ' +
        '`code` and their `keys`, and the response is then aborted.',
      sends: ['Htkv-Sequence', 'Htkv-Left-Out', 'Htkv-Version-Counter'],
      querystring: rangeQuery({ format: Format }),
      response: { 200: Entries, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { format = 'jsonl', ...query } = request.query;
      const range = rangeOf(query);
      const data = dataFor(request);
      const check = (): void => data.requireRange('read', range);
      check();
      if (data.sequence !== undefined) void reply.header('htkv-sequence', data.sequence);
      if (await leavesNamespacesOut()) void reply.header('htkv-left-out', 'namespaces');
      const counter = await data.versionCounter();
      void reply.header('htkv-version-counter', counter);
      void reply.type(request.headers.accept === BYTES ? BYTES : MEDIA_TYPES[format]);
      // Fastify would read all of a stream that it does not send.
      if (request.method === 'HEAD') return reply.send(Readable.from([]));
      const lost = new LostValues(isLostValue);
      const stored = data.entries(range, () => access.recheck(request, check), lost);
      // An import refuses an empty body, so a store that was never written has a counter too.
      const entries = withCounter(
        stored,
        Math.max(counter, 1),
        isInside(COUNTER_KEY, checkRange(range).keys),
      );
      const isUncertain = uncertainUpToVersion !== undefined;
      const body = Readable.from(writtenEntries(entries, format, lost, isUncertain), { objectMode: false });
      body.once('end', () => {
        if (lost.count === 0 && !isUncertain) return;
        request.log.error(
          { reqId: request.id, lost: lost.count, err: lost.cause },
          'an export skipped unreadable values',
        );
        // All of the body is sent, but not the chunk that ends it: the status has gone, and clients must still see a failure.
        request.raw.socket.destroySoon();
      });
      return sendWhilePermitted(reply, body, access, check);
    },
  });

  server.route({
    method: 'POST',
    url: '/import',
    schema: {
      operationId: 'importEntries',
      tags: ['ranges'],
      summary: 'Import a stream of entries',
      description:
        'Entries are written in order, and an error reports how many were imported. ' +
        '`If-None-Match: *` skips existing keys; `If-Match: *` skips new keys. `ttl` and ' +
        '`expires` apply to entries without `expiresAt`.',
      needs: 'write',
      heeds: ['If-Match', 'If-None-Match', 'Content-Encoding'],
      querystring: ImportQuery,
      body: Entries,
      response: { 200: Imported, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { keepVersions: keepsVersions = false, allowLoss = false, ttl, expires } = request.query;
      const { exchange, headers } = request;
      // The reader knows gzip by its first bytes.
      if (!/^(?:identity|(?:x-)?gzip)$/i.test(headers['content-encoding'] ?? 'identity'))
        throw encodingRefused('gzip');
      // Without a boundary the type is only a wrong label, and the body is the file.
      if (/^multipart\/.*\bboundary=/i.test(headers['content-type'] ?? '')) {
        throw invalidRequest(
          'multipart uploads are not supported; send the file as the request body, as with curl --data-binary @FILE',
        );
      }
      const condition = writeCondition(headers);
      if (condition?.ifVersion !== undefined) throw invalidRequest('If-Match must be * for an import');
      const expiresAt = expiryOf(clock, ttl, expires, 'expires');
      const data = dataFor(request);
      const notes = new ImportNotes(PARAMETER_NAMES, allowLoss ? undefined : '?allowLoss=true');
      const chunks: AsyncIterator<Uint8Array> = request.raw.iterator({ destroyOnReturn: false });
      // The remaining keys are unknown, so the import ends if the caller loses write access to any prefix.
      const prefixes = exchange.caller.prefixesFor('write', namespaceOf(request));
      const check = (): void => prefixes.forEach((prefix) => data.requireRange('write', { prefix }));
      const { body, fail } = interruptible(chunks);
      access.follow(request, { check, fail });
      const held = new RequestMemory(memory, exchange);
      const limits = { held, memoryBytes: memory.most, keepsTypes: data.hasTypes };
      try {
        const imported = await importEntries(data, readEntries(body, request.query, limits, notes), {
          keepsVersions,
          allowsLoss: allowLoss,
          expiresAt,
          condition,
          notes,
          recheck: () => access.recheck(request, check),
        });
        const lines = linesOf(notes);
        return lines.length === 0 ? { imported } : { imported, notes: lines };
      } finally {
        // Most clients send all of a body before they read the response, even an error, so the body is
        // drained. A client without permission is disconnected.
        if (exchange.hasLostPermission) void reply.header('connection', 'close');
        drain(chunks).catch(() => request.raw.destroy());
      }
    },
  });
}

/** A body that `fail` ends with an error, also while it waits for its client. It has no `return`, so the rest can be drained. */
function interruptible(chunks: AsyncIterator<Uint8Array>): {
  readonly body: AsyncIterable<Uint8Array>;
  readonly fail: (error: unknown) => void;
} {
  let failure: unknown;
  let interrupt: ((error: unknown) => void) | undefined;
  const next = (): Promise<IteratorResult<Uint8Array>> =>
    new Promise((resolve, reject) => {
      interrupt = reject;
      if (failure === undefined) chunks.next().then(resolve, reject);
      else interrupt(failure);
    });
  return {
    body: { [Symbol.asyncIterator]: () => ({ next }) },
    fail: (error) => {
      failure = error;
      interrupt?.(error);
    },
  };
}

/** Breaks the response off if `check` throws, since its status is sent by then. */
function sendWhilePermitted<Reply extends FastifyReply>(
  reply: Reply,
  body: Readable,
  access: ServerContext['access'],
  check: () => void,
): Reply {
  const { request, raw } = reply;
  request.exchange.onEnd(() => body.destroy());
  access.follow(request, { check, fail: () => raw.destroy() });
  void (reply as FastifyReply).send(body);
  return reply;
}

/** Calls `recheck` once for each mebibyte, because at a node it takes a round trip. */
async function* rechecked(
  chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  recheck: () => Promise<void>,
): AsyncGenerator<Uint8Array, void, undefined> {
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes >= RECHECK_BYTES) {
      await recheck();
      bytes = 0;
    }
    yield chunk;
  }
}

async function drain(chunks: AsyncIterator<Uint8Array>): Promise<void> {
  while ((await chunks.next()).done !== true);
}

/**
 * Whether the store has offloaded values. Both checks are needed: a node also has stubs, and a backup
 * restored with its values still has object records.
 */
async function hasTierPointers({ store, engines }: ServerContext): Promise<boolean> {
  return (
    (await engines.stats()).some(({ hasValuesOutside }) => hasValuesOutside) &&
    (await store.system(TIER_KEYS.system).count({ prefix: TIER_KEYS.objects, limit: 1 })) > 0
  );
}

export function addBackupRoute(server: HttpServer, context: ServerContext): void {
  const { store, access, cluster } = context;
  server.route({
    method: 'GET',
    url: '/admin/backup',
    schema: {
      operationId: 'backUp',
      tags: ['admin'],
      summary: 'Back up the whole store while it is in use',
      description: 'A point-in-time snapshot, including users, API keys and offloaded values.',
      querystring: BackupQuery,
      response: { 200: Snapshot, '5xx': FailureSchema },
    },
    exposeHeadRoute: false,
    handler: async ({ exchange, query: { withValues = true, skipDamaged = false, ...others } }, reply) => {
      // Other parameters are ignored, but this mistake would give another backup than the one wanted.
      if (Object.keys(others).some((name) => /value/i.test(name)))
        throw invalidRequest('unknown query parameter; did you mean withValues?');
      if (skipDamaged && cluster !== undefined)
        throw invalidRequest('skipDamaged is not supported in a cluster; back up from an undamaged node');
      const isFull = withValues && store.takeFullSnapshot !== undefined;
      if (withValues && !isFull && (await hasTierPointers(context)))
        throw notSupported(
          'a complete backup, because some values were offloaded to a bucket that is not configured; ' +
            'configure the cold tier on the server, or save only pointers with withValues=false (--pointers)',
        );
      const snapshot = await (isFull
        ? store.takeFullSnapshot?.({ skipDamaged })
        : store.takeSnapshot?.({ skipDamaged }));
      if (snapshot === undefined) throw notSupported('snapshots');
      // Release the snapshot when the request ends: it keeps replaced values from being reclaimed.
      exchange.onEnd(() => snapshot[Symbol.dispose]());
      const check = (): void => exchange.caller.requireRole('admin');
      return sendWhilePermitted(
        reply.type(BYTES),
        Readable.from(
          rechecked(snapshot, () => access.recheck(reply.request, check)),
          { objectMode: false },
        ),
        access,
        check,
      );
    },
  });
}
