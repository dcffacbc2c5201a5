/** Connects to a NATS server, and distinguishes setup errors from those that waiting may cure. */
import type { PeerCertificate } from 'node:tls';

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
import { checkIdentity, probe, type Dialled } from './nats-tls.ts';

/** Codes of Node for a certificate or key that is wrong, and messages of the client for TLS that cannot be set up. */
const TLS_FAILURE = /CERT|^ERR_(TLS|SSL|OSSL)|UNABLE_TO_VERIFY|doesn't exist|support 'tls'/;

export interface Connected {
  readonly nats: NatsConnection;
  /** Why the server that was dialled last cannot be connected to, if that shows before authentication. */
  readonly diagnose: () => Promise<Error | undefined>;
}

/** Once connected, the client reconnects for ever. Rejects with `CLUSTER_CONFIG`, or with the reason why no server responds. */
export async function connectToNats(
  servers: readonly string[],
  cluster: string,
  node: string,
  options: NatsOptions,
): Promise<Connected> {
  // The client ignores the scheme. As in NATS's own tools, one such URL demands TLS of all servers.
  const tls = options.tls ?? (servers.some((url) => /^tls:/i.test(url)) ? {} : undefined);
  let dialled: Dialled | undefined;
  const diagnose = async (): Promise<Error | undefined> => dialled && probe(dialled, tls);
  const checkServerIdentity = (_name: string, certificate: PeerCertificate): Error | undefined =>
    checkIdentity(dialled!, certificate);
  const nats = await connect({
    ...credentialsOf(options),
    ...given({ tls: tls && { ...given(tls), checkServerIdentity } }),
    servers: [...servers],
    // Called before each attempt, with the server that the client has chosen in front.
    reconnectToServer: (pool) => (dialled = pool[0]!),
    name: `htkv ${cluster} ${node}`,
    inboxPrefix: `htkv.${cluster}.reply`,
    timeout: 2_000,
    maxReconnectAttempts: -1,
    reconnectTimeWait: 250,
    ignoreAuthErrorAbort: true,
    // The client would create two errors for each request, for their stack traces.
    noAsyncTraces: true,
  }).catch(async (error: unknown) => {
    const failure = setupFailure(error) ?? setupFailure(await diagnose());
    throw failure ?? new Error(`no log server responds: ${messageOf(error)}`, { cause: error });
  });
  try {
    checkServer(nats.info!);
    return { nats, diagnose };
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

function credentialsOf({ user, pass, authenticator: own, creds }: NatsOptions): NodeConnectionOptions {
  if (creds === undefined) return given({ user, pass, authenticator: own });
  const authenticator = credsAuthenticator(typeof creds === 'string' ? utf8(creds) : creds);
  try {
    authenticator('nonce');
  } catch {
    // The cause may quote the secret.
    throw clusterFailure('CLUSTER_CONFIG', 'the credentials must be the contents of a NATS .creds file');
  }
  return { authenticator };
}

function given(options: object): object {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}
