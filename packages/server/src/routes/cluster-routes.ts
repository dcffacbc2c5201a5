/** `/cluster`: the nodes of the cluster that the server belongs to. */
import type { ClusterStore } from '@htkv/cluster';
import { Type } from 'typebox';

import { HttpFailure } from '../base/http-failure.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { FailureSchema, NoBody } from './route-schemas.ts';

const NodeStatus = Type.Object(
  {
    node: Type.String(),
    state: Type.Enum(['running', 'fetching', 'removed'], {
      description: 'A member is `fetching` until it holds all values of its shards.',
    }),
    position: Type.Integer({ description: 'The position of the last commit that it has applied.' }),
    valuesElsewhere: Type.Integer({ description: 'The number of large values stored only on other nodes.' }),
  },
  { title: 'ClusterNode' },
);
const ClusterResponse = Type.Object(
  {
    nodes: Type.Array(NodeStatus, { description: 'The nodes that responded.' }),
    absent: Type.Array(Type.String(), { description: 'The members that did not respond.' }),
  },
  { title: 'Cluster' },
);
const tags = ['cluster'];

export function addClusterRoutes(server: HttpServer, cluster: ClusterStore): void {
  server.route({
    method: 'GET',
    url: '/cluster',
    schema: {
      operationId: 'getCluster',
      tags,
      summary: 'List the nodes of the cluster',
      response: { 200: ClusterResponse },
    },
    handler: async ({ exchange }) => {
      exchange.caller.requireRole('read');
      const nodes = await cluster.nodes();
      const absent = cluster.members.filter((member) => !nodes.some(({ node }) => node === member));
      return { nodes: [...nodes], absent };
    },
  });

  server.route({
    method: 'POST',
    url: '/cluster/reset-clock',
    schema: {
      operationId: 'resetClusterClock',
      tags,
      summary: "Reset cluster time to the log's clock",
      description: 'The nodes do this by themselves if the difference exceeds ten seconds.',
      needs: 'admin',
      response: {
        200: Type.Object({ setBackMs: Type.Integer() }, { title: 'ClockReset' }),
        '4xx': FailureSchema,
      },
    },
    handler: async () => ({ setBackMs: await cluster.resetClock() }),
  });

  server.route({
    method: 'DELETE',
    url: '/cluster/nodes/:node',
    schema: {
      operationId: 'removeNode',
      tags,
      summary: 'Remove a node from the cluster',
      description: 'The others take over its values. It rejoins if restarted.',
      needs: 'admin',
      response: { 204: NoBody, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { node } = request.params as { readonly node: string };
      request.exchange.details = { node };
      if (!(await cluster.removeNode(node)))
        throw new HttpFailure(
          404,
          'SERVER_NOT_FOUND',
          `the cluster has no such member as ${JSON.stringify(node)}; list the nodes with htkvctl cluster status or GET /cluster`,
        );
      return reply.code(204).send(undefined);
    },
  });
}
