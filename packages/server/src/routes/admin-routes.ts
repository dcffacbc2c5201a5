/** Maintenance. */
import { storesBelow } from '@htkv/store/internal';
import { Type } from 'typebox';

import { HttpFailure, notSupported } from '../base/http-failure.ts';
import { responseTo } from '../base/server-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { FailureSchema, NoBody } from './route-schemas.ts';

const MigrateResponse = Type.Object(
  { migrated: Type.Integer(), message: Type.String() },
  { title: 'Migration' },
);
const CompactResponse = Type.Object(
  {
    segmentsRemoved: Type.Integer(),
    segmentsRetained: Type.Integer({ description: 'Segments kept because readers still use them.' }),
    bytesReclaimed: Type.Integer(),
    recordsRelocated: Type.Integer(),
    bytesRelocated: Type.Integer(),
    keysDropped: Type.Integer({ description: 'Deleted or expired keys removed from the index.' }),
    damages: Type.Array(FailureSchema, { description: 'Damaged regions, which were left unchanged.' }),
  },
  { title: 'Compaction' },
);
const CheckpointResponse = Type.Object(
  {
    checkpointId: Type.Integer(),
    keys: Type.Integer(),
    bytes: Type.Integer(),
  },
  { title: 'Checkpoint' },
);
const tags = ['admin'];

export function addAdminRoutes(server: HttpServer, { store }: ServerContext): void {
  server.route({
    method: 'POST',
    url: '/admin/flush',
    schema: {
      operationId: 'flush',
      tags,
      summary: 'Sync all writes to disk',
      response: { 200: NoBody, '5xx': FailureSchema },
    },
    handler: async (_request, reply) => {
      await flush(store).catch(failAs('FLUSH_ERROR'));
      return reply.send(undefined);
    },
  });

  server.route({
    method: 'POST',
    url: '/admin/migrate',
    schema: {
      operationId: 'migrate',
      tags,
      summary: 'Move cold entries to object storage',
      response: { 200: MigrateResponse, '5xx': FailureSchema },
    },
    handler: async () => {
      const migrated = (await store.tier?.migrate().catch(failAs('MIGRATION_ERROR')))?.values ?? 0;
      return { migrated, message: `Migrated ${migrated} entries to object storage` };
    },
  });

  server.route({
    method: 'POST',
    url: '/admin/compact',
    schema: {
      operationId: 'compact',
      tags,
      summary: 'Reclaim space from overwritten and deleted entries',
      response: { 200: CompactResponse, '5xx': FailureSchema },
    },
    handler: async () => {
      const report = (await store.runCompactionNow?.()) ?? refuse('compaction');
      return { ...report, damages: report.damages.map(({ code, message }) => ({ code, error: message })) };
    },
  });

  server.route({
    method: 'POST',
    url: '/admin/checkpoint',
    schema: {
      operationId: 'checkpoint',
      tags,
      summary: 'Save the index to speed up the next start',
      response: { 200: CheckpointResponse, '5xx': FailureSchema },
    },
    handler: async () => (await store.checkpoint?.()) ?? refuse('checkpoints'),
  });
}

async function flush(store: ServerContext['store']): Promise<void> {
  if (store.flush !== undefined) return store.flush();
  const below = storesBelow(store);
  if (below.length > 0) await Promise.all(below.map(flush));
  // A durable commit also makes all earlier writes durable.
  else if (store.supports.writes) await store.commit([], { durability: 'disk' });
}

/** TieredKV has one code for every failure of a route; the message names the cause. */
function failAs(code: string): (error: unknown) => never {
  return (error) => {
    const cause = responseTo(error);
    throw Object.assign(new HttpFailure(500, code, `${cause.message} (${cause.code})`), { cause: error });
  };
}

function refuse(what: string): never {
  throw notSupported(what);
}
