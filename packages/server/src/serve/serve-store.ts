/** Serves a store over HTTP. */
import { checkKnownOptions } from '@htkv/store';

import { DEFAULT_LIMITS } from '../access/limits.ts';
import type { KvServer, ServerOptions } from '../base/server-options.ts';
import { onlyThread } from '../counts/thread-part.ts';
import { startServer } from './start-server.ts';

const NAMES = [
  'store',
  'tiered',
  'backup',
  'auth',
  'namespaces',
  'isOpen',
  'trustsLocal',
  'host',
  'port',
  'tls',
  'trustedProxies',
  'origins',
  'limits',
  'version',
  'diskBytesMax',
  'logLevel',
] satisfies (keyof ServerOptions)[];

/**
 * Starts an HTTP server for a store, and resolves when it is listening. Rejects with `SERVER_CONFIG` if the
 * configuration is unsafe, `AUTH_MASTER_KEY_WRONG` if `auth` has the wrong master key, or a system error
 * such as `EADDRINUSE`.
 */
export async function serveStore(options: ServerOptions): Promise<KvServer> {
  checkKnownOptions(options, NAMES, 'options');
  checkKnownOptions(options.limits ?? {}, Object.keys(DEFAULT_LIMITS), 'limits');
  checkKnownOptions(options.tls ?? {}, ['cert', 'key', 'files'], 'tls');
  return startServer(options, onlyThread());
}
