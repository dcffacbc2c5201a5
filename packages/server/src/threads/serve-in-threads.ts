/**
 * Serves a store from several threads. Each listens on the same port, and the system gives it its share of
 * the connections. The main thread is one of them; it starts the others, and handles what concerns the whole
 * server.
 */
import { randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

import type { MasterKeys } from '@htkv/auth';
import type { SingleNodeEngine } from '@htkv/engine';

import type { KvServer, ServerOptions } from '../base/server-options.ts';
import { RequestDurations } from '../counts/request-durations.ts';
import { SharedCounts } from '../counts/shared-counts.ts';
import type { TierSettings } from '../serve/open-tier.ts';
import { startServer } from '../serve/start-server.ts';
import { takeHandedOn, type MainThread } from './handed-on.ts';
import { OtherThread, type ThreadStart } from './other-thread.ts';

export interface Threads extends Pick<ThreadStart, 'program' | 'warn'> {
  /** The store's engine, which the main thread has opened. */
  readonly engine: SingleNodeEngine;
  /** The bucket of the store. */
  readonly tier: TierSettings | undefined;
  /** The number of threads, including the main one. */
  readonly count: number;
  readonly masterKey: MasterKeys | undefined;
}

/**
 * Resolves when all threads listen. Rejects with `SERVER_CONFIG` if serving would be unsafe, with
 * `AUTH_MASTER_KEY_WRONG`, and with the system's error if the port is taken.
 */
export async function serveInThreads(
  { store, auth, namespaces, backup, ...plain }: ServerOptions,
  { engine, tier, count, program, masterKey, warn }: Threads,
): Promise<KvServer> {
  const counts = new SharedCounts(0, SharedCounts.memoryFor(count));
  const run = randomUUID();
  const others: OtherThread[] = [];
  await requireFreePort(plain);
  const server = await startServer(
    { ...plain, store, auth, namespaces, backup },
    {
      counts,
      durations: new RequestDurations(),
      otherDurations: () => Promise.all(others.map((each) => each.durations())),
      run,
      sharesPort: true,
    },
  );
  const main: MainThread = { socketPath: `\0htkv-${run}`, secret: randomBytes(16).toString('hex') };
  const inner = await takeHandedOn(main, server.respond);
  const close = async (): Promise<void> => {
    await Promise.all([server.close(), ...others.map((each) => each.stop())]);
    inner.close();
    inner.closeAllConnections();
  };

  const options = { ...plain, port: Number(new URL(server.url).port) };
  const data = {
    isHttpThread: true,
    engine: engine.share(),
    masterKey,
    tier,
    options,
    counts: counts.memory,
    run,
    main,
  } as const;
  for (let thread = 1; thread < count; thread += 1) {
    others.push(new OtherThread({ program, data: { ...data, thread }, counts, warn }));
  }
  try {
    await Promise.all(others.map((each) => each.listening));
  } catch (error) {
    await close();
    throw error;
  }
  return { url: server.url, close, [Symbol.asyncDispose]: close };
}

/** Without this, another server of the same user could share the port by accident, since both allow it. */
async function requireFreePort({
  host = '127.0.0.1',
  port = 8080,
}: Pick<ServerOptions, 'host' | 'port'>): Promise<void> {
  if (port === 0) return;
  const trial = createServer().listen(port, host);
  await once(trial, 'listening');
  trial.close();
  await once(trial, 'close');
}
