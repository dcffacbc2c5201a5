/** Repeats the requests of a restore while the bucket is unavailable. */
import type { Environment } from '@htkv/engine';
import { errorCode } from '@htkv/state';
import { backOff, untilAborted } from '@htkv/store/internal';

const PAUSE_MS_FIRST = 100;
const PAUSE_MS_MAX = 5000;
/** Counted from the first failure of each request. */
const PATIENCE_MS = 30_000;

/** Rejects as soon as `signal` aborts, even if the request hangs. */
export async function withRetries<Result>(
  request: () => Promise<Result>,
  signal: AbortSignal,
  { later, monotonicTime }: Pick<Environment, 'later' | 'monotonicTime'>,
): Promise<Result> {
  let deadline: number | undefined;
  for (let pauseMs = PAUSE_MS_FIRST; ; pauseMs = backOff(pauseMs, PAUSE_MS_MAX)) {
    signal.throwIfAborted();
    try {
      return await untilAborted(request(), signal);
    } catch (error) {
      deadline ??= monotonicTime() + PATIENCE_MS;
      if (errorCode(error) !== 'TIERING_UNAVAILABLE' || monotonicTime() >= deadline) throw error;
    }
    const pause = Promise.withResolvers<void>();
    await untilAborted(pause.promise, signal).finally(later(pauseMs, pause.resolve));
  }
}
