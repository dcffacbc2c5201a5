/** The check of a token without a round trip to a cluster's log, for the server, which passes its own barrier first. */
import type { ApiKeyRecord } from '../records/api-key-record.ts';

export const REPLICA_CHECK: unique symbol = Symbol.for('htkv.auth.replica-check');

export type ReplicaCheck = (token: string) => ApiKeyRecord | undefined;

/** Like `authenticateApiKey`, but as of the replica's position. `service` is an `AuthService`. */
export function authenticateAtReplica(service: object, token: string): ApiKeyRecord | undefined {
  return (service as { readonly [REPLICA_CHECK]: ReplicaCheck })[REPLICA_CHECK](token);
}
