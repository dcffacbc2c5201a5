/** Decides, when a server starts, whether it may serve at all and whether requests need a token. */
import { mayHaveHadUsers } from '@htkv/auth/internal';
import { CodedError, errorCode } from '@htkv/engine';
import { isDamage } from '@htkv/engine/internal';

import { DEFAULT_HOST, type ResolvedOptions } from '../base/server-options.ts';
import type { AccessControl } from './access-control.ts';
import { masterKeyNeeded } from './master-key-check.ts';
import { isLoopback } from './request-source.ts';

/**
 * Closes `access` unless this machine is trusted. Throws unless only this machine can reach the server, or it checks who sends a
 * request. Resolves with a message for the log if a token is needed although there is no API key.
 */
export async function decideAccess(
  access: AccessControl,
  options: ResolvedOptions,
): Promise<string | undefined> {
  const { auth, isOpen = false, trustsLocal = false, host = DEFAULT_HOST } = options;
  const hasKeys = await access.hasKeys().catch((cause: unknown) => {
    if (errorCode(cause) !== 'SERVER_FORBIDDEN') throw cause;
    const message =
      'cannot serve this HttpStore, because the remote server does not allow reading its API keys; ' +
      'put a reverse proxy in front of that server instead';
    throw new CodedError('SERVER_FORBIDDEN', message, { cause });
  });
  if (hasKeys) {
    if (auth === undefined && !isOpen) throw masterKeyNeeded();
    access.close();
    return undefined;
  }
  if (isOpen) return undefined;
  if (!isLoopback(host)) {
    throw new CodedError(
      'SERVER_CONFIG',
      `cannot listen on ${host} because the store has no API key; create one ` +
        'with htkv-server init, or listen on 127.0.0.1',
    );
  }
  const reason = trustsLocal ? undefined : await reasonForTokens(options);
  if (reason === undefined) return undefined;
  access.close();
  return (
    `clients cannot authenticate: the store has no API key, but a token is required because ${reason}; ` +
    'create a key with htkv-server init (add --another-key if there are users), ' +
    'or start with --trust-local (with serveStore, pass trustsLocal)'
  );
}

/** A tunnel or a TCP proxy makes any client look local, so every sign that others use the server ends the trust. */
async function reasonForTokens({
  store,
  auth,
  tls,
  trustedProxies,
}: ResolvedOptions): Promise<string | undefined> {
  if (auth !== undefined) return 'the server has a master key';
  if (tls !== undefined) return 'the server uses TLS';
  if (trustedProxies !== undefined) return 'the server has trusted proxies';
  const likelihood = await mayHaveHadUsers(store).catch((error: unknown) => {
    if (!isDamage(error)) throw error;
    return 'certainly';
  });
  // `perhaps` is not enough: a server that had API keys would have a master key.
  return likelihood === 'certainly' ? 'the store has had users' : undefined;
}
