/** Logs what no request would report: the failures of the engines' background tasks, such as compaction, and a lack of memory. */
import { errorCode, type EngineStats } from '@htkv/engine';
import type { FastifyBaseLogger } from 'fastify';

import type { StoreEngines } from '../base/store-engines.ts';
import type { Check } from './poll.ts';

/** The process's latest warning `HTKV_LOW_MEMORY`. One listener serves all servers, so none has to be removed. */
let lowMemory: Error | undefined;

export function backgroundCheck(
  engines: StoreEngines,
  log: Pick<FastifyBaseLogger, 'error' | 'warn'>,
): Check {
  if (!process.listeners('warning').includes(noteWarning)) process.on('warning', noteWarning);
  let logged = lowMemory;
  let before: readonly EngineStats['background'][] = [];
  return async () => {
    if (lowMemory !== logged)
      log.warn({ code: 'HTKV_LOW_MEMORY', reason: lowMemory!.message }, 'memory is short');
    logged = lowMemory;
    const now = (await engines.stats()).map(({ background }) => background);
    for (const [index, { failures, lastFailure }] of now.entries()) {
      if (lastFailure === undefined || failures === before[index]?.failures) continue;
      const { task, code, message } = lastFailure;
      log.error({ task, code, reason: message, failures }, 'a background task failed');
    }
    before = now;
  };
}

function noteWarning(warning: Error): void {
  if (errorCode(warning) === 'HTKV_LOW_MEMORY') lowMemory = warning;
}
