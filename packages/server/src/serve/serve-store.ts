/** Serves a store over HTTP. */
import type { KvServer, ServerOptions } from '../base/server-options.ts';
import { onlyThread } from '../counts/thread-part.ts';
import { startServer } from './start-server.ts';

/**
 * Resolves when the server listens. Rejects with `SERVER_CONFIG` if that would not be safe, with `AUTH_MASTER_KEY_WRONG`, and
 * with the error of the system if the port is taken.
 */
export async function serveStore(options: ServerOptions): Promise<KvServer> {
  return startServer(options, onlyThread());
}
