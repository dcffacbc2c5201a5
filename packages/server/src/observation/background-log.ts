/** Logs the failures of the engines' background tasks, such as compaction. No request would report them. */
import type { EngineStats } from '@htkv/engine';
import type { FastifyBaseLogger } from 'fastify';

import type { StoreEngines } from '../base/store-engines.ts';
import type { Check } from './poll.ts';

export function backgroundCheck(engines: StoreEngines, log: Pick<FastifyBaseLogger, 'error'>): Check {
  let before: readonly EngineStats['background'][] = [];
  return async () => {
    const now = (await engines.stats()).map(({ background }) => background);
    for (const [index, { failures, lastFailure }] of now.entries()) {
      if (lastFailure === undefined || failures === before[index]?.failures) continue;
      const { task, code, message } = lastFailure;
      log.error({ task, code, reason: message, failures }, 'a background task failed');
    }
    before = now;
  };
}
