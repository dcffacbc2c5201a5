/** `/export`, `/import` and `/admin/backup`: many entries as a stream of any length. */
import { Readable } from 'node:stream';

import { ImportNotes, SOURCE_FORMS, type SourceForm } from '@htkv/client/internal';
import { Type } from 'typebox';

import { HeldMemory } from '../access/held-memory.ts';
import { notSupported } from '../http-failure.ts';
import type { HttpServer } from '../schema-types.ts';
import type { ServerContext } from '../server-context.ts';
import { linesOf, readEntries } from '../transfer/entry-reader.ts';
import { MEDIA_TYPES, writtenEntries, type TransferFormat } from '../transfer/entry-writer.ts';
import { importEntries } from '../transfer/import-entries.ts';
import { FailureSchema, rangeOf, rangeQuery } from './route-schemas.ts';

const Format = Type.Optional(
  Type.Unsafe<TransferFormat>({
    type: 'string',
    enum: ['jsonl', 'cbor'],
    description: 'Lines of JSON unless given, or a sequence of CBOR maps: the formats of `htkvctl export`.',
  }),
);
const ImportQuery = Type.Object(
  {
    format: Type.Optional(
      Type.Unsafe<SourceForm | 'jsonl'>({
        type: 'string',
        enum: ['jsonl', ...SOURCE_FORMS],
        description: 'Recognised unless given, as by `htkvctl import`.',
      }),
    ),
    key: Type.Optional(Type.String({ description: 'The member or column that is the key of a record.' })),
    value: Type.Optional(Type.String({ description: 'The member or column that is the value.' })),
    charset: Type.Optional(Type.String({ description: 'Of a text that is neither UTF-8 nor UTF-16.' })),
    jsonValues: Type.Optional(Type.Boolean({ description: 'Takes values that are no text as their JSON.' })),
    keepVersions: Type.Optional(
      Type.Boolean({ description: 'With the versions and times that are sent; newer entries stay.' }),
    ),
  },
  { additionalProperties: false },
);
const Imported = Type.Object({
  imported: Type.Integer(),
  notes: Type.Optional(
    Type.Array(Type.String(), { description: 'How the body was read, and what was left out.' }),
  ),
});
const stream = Type.Unsafe<Readable>({});
const Entries = {
  description: 'The entries, one after the other.',
  content: { [MEDIA_TYPES.jsonl]: { schema: stream }, [MEDIA_TYPES.cbor]: { schema: stream } },
};
const Snapshot = {
  description: 'The whole store, as `htkvctl restore` takes it.',
  content: { 'application/octet-stream': { schema: stream } },
};

/** `leavesNamespacesOut` says whether the exported store holds namespaces, which no range reaches. */
export function addTransferRoutes(
  server: HttpServer,
  { dataFor, memory }: ServerContext,
  leavesNamespacesOut: () => Promise<boolean>,
): void {
  // Read as it arrives, so that its length does not matter.
  server.removeAllContentTypeParsers();
  server.addContentTypeParser('*', (_request, body, done) => done(null, body));

  server.route({
    method: 'GET',
    url: '/export',
    schema: {
      tags: ['ranges'],
      summary: 'Read a range of any length',
      description:
        'Each entry is as it is when its turn comes. Namespaces are left out, which the header `htkv-left-out` says.',
      querystring: rangeQuery({ format: Format }),
      response: { 200: Entries, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { format = 'jsonl', ...query } = request.query;
      const held = new HeldMemory(memory, reply.raw);
      const entries = dataFor(request).entries(rangeOf(query), (bytes) => held.hold(bytes));
      if (await leavesNamespacesOut()) void reply.header('htkv-left-out', 'namespaces');
      return reply
        .type(MEDIA_TYPES[format])
        .send(Readable.from(writtenEntries(entries, format), { objectMode: false }));
    },
  });

  server.route({
    method: 'POST',
    url: '/import',
    schema: {
      tags: ['ranges'],
      summary: 'Store any number of entries',
      description: 'They are on disk in their order. An error says how many are.',
      querystring: ImportQuery,
      body: Entries,
      response: { 200: Imported, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { keepVersions = false } = request.query;
      const notes = new ImportNotes();
      const chunks: AsyncIterator<Uint8Array> = request.raw.iterator({ destroyOnReturn: false });
      // Without `return`, so that the rest can be drained wherever the reader has stopped.
      const body = { [Symbol.asyncIterator]: () => ({ next: () => chunks.next() }) };
      const entries = readEntries(body, request.query, new HeldMemory(memory, reply.raw), notes);
      try {
        const imported = await importEntries(dataFor(request), entries, keepVersions);
        const lines = linesOf(notes);
        return lines.length === 0 ? { imported } : { imported, notes: lines };
      } finally {
        // Most clients send all of a body before they read the answer, an error too.
        drain(chunks).catch(() => request.raw.destroy());
      }
    },
  });
}

async function drain(chunks: AsyncIterator<Uint8Array>): Promise<void> {
  while ((await chunks.next()).done !== true);
}

export function addBackupRoute(server: HttpServer, { store }: ServerContext): void {
  server.route({
    method: 'GET',
    url: '/admin/backup',
    schema: {
      tags: ['admin'],
      summary: 'Back up the whole store while it is in use',
      description: 'A snapshot of one moment, with users and API keys.',
      response: { 200: Snapshot, '5xx': FailureSchema },
    },
    exposeHeadRoute: false,
    handler: async (_request, reply) => {
      const snapshot = await store.takeSnapshot?.();
      if (snapshot === undefined) throw notSupported('snapshots');
      // Until then it keeps the space of what is replaced meanwhile.
      reply.raw.once('close', () => snapshot[Symbol.dispose]());
      return reply.type('application/octet-stream').send(Readable.from(snapshot, { objectMode: false }));
    },
  });
}
