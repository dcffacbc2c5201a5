/** Serves a store over HTTP. */
import type { KvServer, ServerOptions } from '../base/server-options.ts';
import { onlyThread } from '../counts/thread-part.ts';
import { startServer } from './start-server.ts';

/**
 * Starts an HTTP server for a store, and resolves when it is listening. Rejects with `SERVER_CONFIG` if the
 * configuration is unsafe, `AUTH_MASTER_KEY_WRONG` if `auth` has the wrong master key, or a system error
 * such as `EADDRINUSE`.
 */
export async function serveStore(options: ServerOptions): Promise<KvServer> {
  return startServer(options, onlyThread());
}
