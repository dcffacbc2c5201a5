/** How current the replica of a node has to be for a request: `Htkv-Consistency`, `Htkv-After` and `Htkv-Position`. */
import type { ClusterStore } from '@htkv/cluster';
import type { FastifyRequest, RouteOptions } from 'fastify';

import { HttpFailure, invalidRequest } from '../base/http-failure.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { isWrite } from './declared-parts.ts';
import { UNIDENTIFIED, type Exchange } from './exchange.ts';

/** A node that reaches the log gets a record every second, and an election among the log servers takes up to nine. */
const SILENCE_MS_MAX = 10_000;

/**
 * Routes that default to local reads: they describe the node, and are needed most when it cannot reach the
 * log.
 */
const LOCAL_ROUTES: ReadonlySet<string> = new Set(['/metrics', '/cluster']);

export const CUT_OFF: string = `this node has not heard from the log for ${SILENCE_MS_MAX / 1000} seconds`;

export function isCutOff(cluster: ClusterStore): boolean {
  return cluster.silenceMs > SILENCE_MS_MAX;
}

/**
 * What the requests of a route wait for before their token is checked, so that a key which was revoked at another node is refused.
 * A write always passes the barrier: `local` must not let a revoked key write.
 */
export function barrierOf(
  cluster: ClusterStore,
  { method, schema, url }: RouteOptions,
): (request: FastifyRequest) => Promise<void> {
  const writes = isWrite(method, schema);
  const unlessGiven = LOCAL_ROUTES.has(url) ? 'local' : 'linearizable';
  return async ({ headers }) => {
    const { 'htkv-consistency': consistency = unlessGiven, 'htkv-after': after } = headers;
    if (consistency !== 'linearizable' && consistency !== 'local')
      throw invalidRequest('expected Htkv-Consistency to be linearizable or local');
    if (after !== undefined && !/^\d{1,15}$/.test(String(after)))
      throw invalidRequest('expected Htkv-After to be the Htkv-Position of a response');
    if (writes || consistency === 'linearizable' || Number(after ?? 0) > cluster.position)
      await cluster.reach();
  };
}

/**
 * Refuses a position that the cluster has not reached. Runs after authentication, because the refusal reveals
 * how much has been written.
 */
export async function requireReached(cluster: ClusterStore, { headers }: FastifyRequest): Promise<void> {
  const after = headers['htkv-after'];
  if (after !== undefined) await cluster.reach(Number(after));
}

/** Ends a long request, such as a watch, that would miss changes and revocations without having asked for local reads. */
export function requireContact(cluster: ClusterStore, { headers }: FastifyRequest): void {
  if (headers['htkv-consistency'] !== 'local' && isCutOff(cluster))
    throw new HttpFailure(503, 'CLUSTER_UNAVAILABLE', CUT_OFF);
}

/**
 * Adds `Htkv-Position` to responses. It is read at send time, so it covers all that the request has read or
 * written. Unidentified callers get none.
 */
export function sendPositions(server: HttpServer, cluster: ClusterStore): void {
  server.addHook('onSend', (request, reply, payload, done) => {
    // A server that stops refuses requests before they have an exchange.
    const caller = (request.exchange as Exchange | undefined)?.caller ?? UNIDENTIFIED;
    if (caller !== UNIDENTIFIED) void reply.header('htkv-position', cluster.position);
    done(null, payload);
  });
}
