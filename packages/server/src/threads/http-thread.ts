/**
 * A worker thread that handles requests beside the main one: it attaches to the store, and listens on the
 * same port.
 */
import { isMainThread, parentPort, workerData } from 'node:worker_threads';

import { createArgon2AesGcmAuth, type MasterKeys } from '@htkv/auth';
import { SingleNodeEngine } from '@htkv/engine';

import type { ServerOptions } from '../base/server-options.ts';
import { RequestDurations, type DurationFigures } from '../counts/request-durations.ts';
import { SharedCounts } from '../counts/shared-counts.ts';
import { openTier, type TierSettings } from '../serve/open-tier.ts';
import { startServer } from '../serve/start-server.ts';
import { handOnTo, type MainThread } from './handed-on.ts';

export interface ThreadData {
  readonly isHttpThread: true;
  readonly engine: ReturnType<SingleNodeEngine['share']>;
  readonly masterKey: MasterKeys | undefined;
  readonly tier: TierSettings | undefined;
  /** The server options that can be cloned to a worker. */
  readonly options: Omit<ServerOptions, 'store' | 'auth' | 'namespaces' | 'backup'>;
  /** The number of this thread, from 1. */
  readonly thread: number;
  readonly counts: SharedArrayBuffer;
  readonly run: string;
  readonly main: MainThread;
}

/** What the main thread asks for. */
export type Order = 'stop' | 'reportDurations';
/** What a worker reports: `ready` once it listens, or its request durations. */
export type Message = 'ready' | DurationFigures;

/** What this thread was started with; undefined if it is for something else. */
export function httpThreadData(): ThreadData | undefined {
  const data = workerData as Partial<ThreadData> | null;
  return !isMainThread && data?.isHttpThread === true ? (data as ThreadData) : undefined;
}

/** Resolves when the thread listens. The thread ends on the order `stop`. */
export async function runHttpThread(data: ThreadData): Promise<void> {
  const { masterKey, tier, options, thread, run, main } = data;
  const port = parentPort!;
  const report = (message: Message): void => port.postMessage(message);
  const engine = SingleNodeEngine.attach(data.engine);
  // Only the main thread moves values to the bucket.
  const store = tier === undefined ? engine : await openTier(engine, { ...tier, intervalMs: 0 });
  const auth = masterKey === undefined ? undefined : createArgon2AesGcmAuth(engine, masterKey);
  const durations = new RequestDurations();
  const server = await startServer(
    { ...options, store, auth },
    {
      counts: new SharedCounts(thread, data.counts),
      durations,
      otherDurations: async () => [],
      run,
      sharesPort: true,
      handOn: handOnTo(main),
    },
  );
  const stop = async (): Promise<void> => {
    await server.close();
    await auth?.settled();
    if (store !== engine) await store.close();
    await engine.close();
    port.close();
  };
  port.on('message', (order: Order) => {
    if (order === 'stop') void stop();
    else void durations.figures().then(report);
  });
  report('ready');
}
