/**
 * One address may be a balancer that still sends some connections to a dead server, or a single server that is slow. A client cannot
 * tell which, so it repeats a silent request and also keeps waiting for it. The request occupies its connection, so the repetition takes another.
 */
import { LinkedAbort } from '@htkv/store/internal';

export interface Repetition {
  readonly afterMs: number;
  readonly attemptsMax: number;
  /** Whether this failure of one attempt ends the others. */
  readonly isFinal: (error: unknown) => boolean;
  /** Whether the caller has to learn of this failure, although another attempt has failed later. */
  readonly outweighs: (error: unknown) => boolean;
}

/** Resolves with the first response, and aborts the other attempts. */
export function repeatIfSilent(
  send: (signal: AbortSignal) => Promise<Response>,
  signal: AbortSignal,
  { afterMs, attemptsMax, isFinal, outweighs }: Repetition,
): Promise<Response> {
  const { promise, resolve, reject } = Promise.withResolvers<Response>();
  const pending = new Set<LinkedAbort>();
  const errors: unknown[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const end = (): void => {
    clearTimeout(timer);
    for (const other of pending) other.abort();
  };
  const start = async (attempt: number): Promise<void> => {
    // Not released, because the body is still to be read. `signal` lives no longer than the call.
    const own = new LinkedAbort(signal);
    pending.add(own);
    if (attempt < attemptsMax) timer = setTimeout(() => void start(attempt + 1), afterMs);
    try {
      resolve(await send(own.signal));
      pending.delete(own);
    } catch (error) {
      pending.delete(own);
      errors.push(error);
      if (pending.size > 0 && !isFinal(error)) return;
      reject(errors.find(outweighs) ?? error);
    }
    end();
  };
  void start(1);
  return promise;
}
