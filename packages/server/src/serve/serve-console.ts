/** Serves the console on loopback, to whoever has its link. */
import { randomBytes } from 'node:crypto';

import type { KvStore } from '@htkv/engine';

import type { PrivateConsole } from '../base/private-console.ts';
import type { KvServer } from '../base/server-options.ts';
import { onlyThread } from '../counts/thread-part.ts';
import { startServer } from './start-server.ts';

/** `url` of the result is the link. The token is in its fragment, which a browser never sends. */
export async function serveConsole(
  store: KvStore,
  port: number,
  mode: PrivateConsole['mode'],
): Promise<KvServer> {
  const token = randomBytes(32).toString('hex');
  const server = await startServer(
    { store, host: '127.0.0.1', port, logLevel: 'error' },
    onlyThread(),
    undefined,
    { token, mode },
  );
  return { ...server, url: `${server.url}/console#token=${token}` };
}
