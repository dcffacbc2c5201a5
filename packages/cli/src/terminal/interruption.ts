/**
 * Handles Ctrl-C in commands that must end cleanly. The first one asks the command to stop at a consistent point; a
 * second one ends the process at once, which the store survives like any crash.
 */
import { errorCode } from '@htkv/engine';

import { ExitCode } from './exit-codes.ts';
import { interrupted } from './failure.ts';
import type { InputStream, Io } from './io.ts';
import { AlreadyReported } from './output.ts';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/**
 * Runs `task` with a signal that is aborted on an interruption. If it is, and `task` has ended, this rejects with
 * `CLI_INTERRUPTED`; an error that `task` throws takes precedence.
 */
export async function interruptible<Result>(
  io: Io,
  task: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController();
  const abort = (): void => {
    for (const signal of SIGNALS) io.off?.(signal, abort);
    controller.abort();
  };
  for (const signal of SIGNALS) io.on?.(signal, abort);
  try {
    const result = await task(controller.signal);
    if (controller.signal.aborted) throw interrupted();
    return result;
  } finally {
    for (const signal of SIGNALS) io.off?.(signal, abort);
  }
}

/** Runs `task` until Ctrl-C. That is its normal end, so no error is printed: only the exit code reports it. */
export async function untilInterrupted(io: Io, task: (signal: AbortSignal) => Promise<void>): Promise<void> {
  try {
    await interruptible(io, task);
  } catch (error) {
    throw errorCode(error) === 'CLI_INTERRUPTED' ? new AlreadyReported(ExitCode.interrupted) : error;
  }
}

/** The chunks of `stream` until `signal` is aborted, which also ends a wait for the next one. */
export async function* untilAborted(
  stream: InputStream,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array, void, undefined> {
  const { promise: aborted, resolve } = Promise.withResolvers<undefined>();
  const stop = (): void => {
    resolve(undefined);
    // An open Node stream would keep the process alive.
    if ('destroy' in stream && typeof stream.destroy === 'function') stream.destroy();
  };
  if (signal.aborted) return;
  signal.addEventListener('abort', stop, { once: true });
  try {
    const iterator =
      Symbol.asyncIterator in stream ? stream[Symbol.asyncIterator]() : stream[Symbol.iterator]();
    while (!signal.aborted) {
      const next = Promise.resolve(iterator.next());
      const step = await Promise.race([next, aborted]);
      if (step === undefined) {
        // Destroying the stream settles this read, possibly with an error.
        next.catch(() => undefined);
        return;
      }
      if (step.done === true) return;
      yield step.value;
    }
  } finally {
    signal.removeEventListener('abort', stop);
  }
}
