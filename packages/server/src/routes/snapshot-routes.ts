/** `/snapshots`: one state of the store for a read of several requests. */
import { Type } from 'typebox';

import { requireDeclaredParts } from '../access/declared-parts.ts';
import { namespaceOf, type GuardedRequest } from '../access/exchange.ts';
import { HttpFailure, notSupported } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { SnapshotOwner } from '../data/held-snapshots.ts';
import type { UserData } from '../data/user-data.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { FailureSchema, NoBody, SequenceSchema } from './route-schemas.ts';

export const SnapshotParameter: Type.TOptional<Type.TString> = Type.Optional(
  Type.String({ description: 'The `id` from `POST /snapshots`. Default: read the present state.' }),
);

const Snapshot = Type.Object({ id: Type.String(), sequence: SequenceSchema }, { title: 'Snapshot' });
const tags = ['ranges'];

export function addSnapshotRoutes(server: HttpServer, { dataFor, snapshots }: ServerContext): void {
  // They count as reads, but ignore no part of a request either.
  server.addHook('onRoute', (route) => {
    const checkHeaders = requireDeclaredParts(route);
    route.preHandler = async (request) => checkHeaders(request);
  });

  server.route({
    method: 'POST',
    url: '/snapshots',
    schema: {
      operationId: 'takeSnapshot',
      tags,
      summary: 'Hold the present state for several reads',
      description:
        'Pass the `id` as `snapshot` to `/entries`, `/count` and `/read`. ' +
        'The server may release a snapshot after a minute without a request.',
      needs: 'read',
      response: { 201: Snapshot, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const data = dataFor(request);
      if (request.exchange.caller.prefixesFor('read', namespaceOf(request)).length === 0)
        throw new HttpFailure(403, 'SERVER_FORBIDDEN', 'the scopes of the API key do not cover any keys');
      const { sequence } = data;
      const state = await data.holdState();
      if (state === undefined) throw notSupported('snapshots');
      const owner = ownerOf(request, data);
      const id = snapshots.add(state, owner);
      // Its client has left, or the server has stopped.
      if (request.exchange.hasEnded) snapshots.release(id, owner);
      return reply.code(201).send({ id, ...(sequence !== undefined && { sequence }) });
    },
  });

  server.route({
    method: 'DELETE',
    url: '/snapshots/:id',
    schema: {
      operationId: 'releaseSnapshot',
      tags,
      summary: 'Release a snapshot',
      needs: 'read',
      params: Type.Object({ id: Type.String() }),
      response: { 204: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      snapshots.release(request.params.id, ownerOf(request, dataFor(request)));
      return reply.code(204).send(undefined);
    },
  });
}

/** The data that a request reads: those of the snapshot `id`, or without one the present data. */
export function dataAt(
  { dataFor, snapshots }: ServerContext,
  request: GuardedRequest,
  id: string | undefined,
): UserData {
  const data = dataFor(request);
  return id === undefined ? data : data.at(snapshots.use(id, ownerOf(request, data)));
}

function ownerOf({ exchange }: GuardedRequest, { identity }: UserData): SnapshotOwner {
  return { keyId: exchange.caller.keyId, store: identity };
}
