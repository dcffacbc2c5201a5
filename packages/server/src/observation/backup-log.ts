/** Logs when the continuous backup fails, and when it works again. No request would report that. */
import type { ContinuousBackup } from '@htkv/backup';
import type { FastifyBaseLogger } from 'fastify';

import type { Check } from './poll.ts';

export function backupCheck(
  backup: Pick<ContinuousBackup, 'stats'>,
  log: Pick<FastifyBaseLogger, 'warn' | 'info'>,
): Check {
  let before = { failures: 0, hasFailed: false };
  return () => {
    const { failures, failure, lagMs, lastSuccessAt } = backup.stats();
    const figures = { failures, lagMs, lastSuccessAt };
    if (failure !== undefined && (failures !== before.failures || !before.hasFailed))
      log.warn({ ...figures, code: failure.code, reason: failure.message }, 'the continuous backup fails');
    if (failure === undefined && before.hasFailed) log.info(figures, 'the continuous backup works again');
    before = { failures, hasFailed: failure !== undefined };
  };
}
