/** Logs what the jobs of a cold tier do. They run in the background, so no request would report their failures. */
import type { TierJobs } from '@htkv/tiering';
import type { FastifyBaseLogger } from 'fastify';

import type { Check } from './poll.ts';

export function tierCheck(
  tier: Pick<TierJobs, 'stats'>,
  log: Pick<FastifyBaseLogger, 'error' | 'info'>,
): Check {
  // A job may have failed before the server listened.
  let before = { failures: 0, hasFailed: false, moved: 0 };
  return () => {
    const { failures, failure, moved, lastSuccessAt, values, valueBytes, objects, objectBytes } =
      tier.stats();
    const figures = { failures, lastSuccessAt, values, valueBytes, objects, objectBytes };
    if (failures > before.failures) {
      log.error(
        { ...figures, code: failure?.code, reason: failure?.message },
        'a job of the cold tier failed',
      );
    }
    if (before.hasFailed && failure === undefined) log.info(figures, 'the cold tier works again');
    if (moved.values > before.moved) {
      log.info({ ...figures, moved: moved.values - before.moved }, 'values moved to the bucket');
    }
    before = { failures, hasFailed: failure !== undefined, moved: moved.values };
  };
}
