/** Connects to a NATS server, and distinguishes setup errors from those that waiting may cure. */
import { errorCode, utf8 } from '@htkv/state';
import {
  AuthorizationError,
  connect,
  credsAuthenticator,
  InvalidArgumentError,
  PermissionViolationError,
  UserAuthenticationExpiredError,
  type NatsConnection,
  type NodeConnectionOptions,
} from '@nats-io/transport-node';

import { clusterFailure, messageOf } from '../base/failure.ts';
import type { NatsOptions } from './nats-options.ts';
import { checkServer } from './nats-stream.ts';

/** Codes of Node for a certificate or key that is wrong, and messages of the client for TLS that cannot be set up. */
const TLS_FAILURE = /CERT|^ERR_(TLS|SSL|OSSL)|UNABLE_TO_VERIFY|doesn't exist|support 'tls'/;

/** Once connected, the client reconnects for ever. Rejects with `CLUSTER_CONFIG`, or with the reason why no server responds. */
export async function connectToNats(
  servers: readonly string[],
  cluster: string,
  node: string,
  options: NatsOptions,
): Promise<NatsConnection> {
  const nats = await connect({
    ...credentialsOf(options),
    servers: [...servers],
    name: `htkv ${cluster} ${node}`,
    inboxPrefix: `htkv.${cluster}.reply`,
    timeout: 2_000,
    maxReconnectAttempts: -1,
    reconnectTimeWait: 250,
    ignoreAuthErrorAbort: true,
    pingInterval: 1_000,
    maxPingOut: 3,
    // The client would create two errors for each request, for their stack traces.
    noAsyncTraces: true,
  }).catch((error: unknown) => {
    throw setupFailure(error) ?? new Error(`no log server responds: ${messageOf(error)}`, { cause: error });
  });
  try {
    checkServer(nats.info!);
    return nats;
  } catch (error) {
    nats.close().catch(() => {});
    throw error;
  }
}

/** `CLUSTER_CONFIG` if the error, or one of its causes, comes from credentials, permissions or certificates. */
export function setupFailure(error: unknown): Error | undefined {
  const kinds = [
    AuthorizationError,
    UserAuthenticationExpiredError,
    PermissionViolationError,
    InvalidArgumentError,
  ];
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    const isTls = TLS_FAILURE.test(errorCode(cause) ?? cause.message);
    if (isTls || kinds.some((kind) => cause instanceof kind)) return clusterFailure('CLUSTER_CONFIG', cause);
  }
  return undefined;
}

function credentialsOf({ creds, tls, ...others }: NatsOptions): NodeConnectionOptions {
  const given = (options: object): object =>
    Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  if (creds === undefined) return given({ ...others, tls: tls && given(tls) });
  const authenticator = credsAuthenticator(typeof creds === 'string' ? utf8(creds) : creds);
  try {
    authenticator('nonce');
  } catch {
    // The cause may quote the secret.
    throw clusterFailure('CLUSTER_CONFIG', 'expected creds to be the content of a .creds file');
  }
  return given({ authenticator, tls: tls && given(tls) });
}
