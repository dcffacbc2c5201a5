/** Runs the server's periodic checks. A check that fails or hangs affects neither the process nor the other checks. */
import { errorCode, type Awaitable } from '@htkv/engine';
import type { FastifyBaseLogger } from 'fastify';

export type Check = () => Awaitable<void>;

const INTERVAL_MS = 1000;

/** Runs `check` now and every second, one call at a time. Logs the first of consecutive failures. Returns a function that stops it. */
export function poll(subject: string, check: Check, log: Pick<FastifyBaseLogger, 'warn'>): () => void {
  let [isRunning, isFailing] = [false, false];
  const run = async (): Promise<void> => {
    if (isRunning) return;
    isRunning = true;
    try {
      await check();
      isFailing = false;
    } catch (error) {
      const code = errorCode(error);
      // Every request already reports a store that was closed before the server.
      if (!isFailing && code?.endsWith('_CLOSED') !== true)
        log.warn({ code, reason: String(error) }, `could not check ${subject}; retrying every second`);
      isFailing = true;
    }
    isRunning = false;
  };
  const timer = setInterval(() => void run(), INTERVAL_MS).unref();
  void run();
  return () => clearInterval(timer);
}
