/** Logs when the continuous backup fails, and when it works again. No request would report that. */
import type { ContinuousBackup } from '@htkv/backup';
import type { FastifyBaseLogger } from 'fastify';

const INTERVAL_MS = 1000;

/** Starts logging, and returns a function that stops it. */
export function logBackup(
  backup: Pick<ContinuousBackup, 'stats'>,
  log: Pick<FastifyBaseLogger, 'warn' | 'info'>,
): () => void {
  let before = { failures: 0, hasFailed: false };
  const look = (): void => {
    const { failures, failure, lagMs, lastSuccessAt } = backup.stats();
    const figures = { failures, lagMs, lastSuccessAt };
    if (failure !== undefined && (failures !== before.failures || !before.hasFailed))
      log.warn({ ...figures, code: failure.code, reason: failure.message }, 'the continuous backup fails');
    if (failure === undefined && before.hasFailed) log.info(figures, 'the continuous backup works again');
    before = { failures, hasFailed: failure !== undefined };
  };
  const timer = setInterval(look, INTERVAL_MS).unref();
  return () => clearInterval(timer);
}
