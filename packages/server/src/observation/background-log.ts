/** Logs the failures of the engines' background tasks, such as compaction. No request would report them. */
import type { EngineStats } from '@htkv/engine';
import type { FastifyBaseLogger } from 'fastify';

import type { ServedStore } from '../base/served-store.ts';
import { engineStatsOf } from './store-damage.ts';

const INTERVAL_MS = 1000;

/** Starts logging, and returns a function that stops it. */
export function logBackground(store: ServedStore, log: Pick<FastifyBaseLogger, 'error'>): () => void {
  let before: readonly EngineStats['background'][] = [];
  const look = (): void => {
    let now: typeof before;
    try {
      now = engineStatsOf(store).map(({ background }) => background);
    } catch {
      // The store was closed before the server, which every request reports.
      return;
    }
    for (const [index, { failures, lastFailure }] of now.entries()) {
      if (lastFailure === undefined || failures === before[index]?.failures) continue;
      const { task, code, message } = lastFailure;
      log.error({ task, code, reason: message, failures }, 'a background task failed');
    }
    before = now;
  };
  const timer = setInterval(look, INTERVAL_MS).unref();
  return () => clearInterval(timer);
}
