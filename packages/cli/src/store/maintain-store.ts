/**
 * Runs long maintenance of a store. The engine works in many short steps, and Ctrl-C ends the work between two of
 * them by closing the store cleanly. What was done until then is kept.
 */
import { CodedError, errorCode, type SingleNodeEngine } from '@htkv/engine';
import type { LinkedStore } from '@htkv/shared-store/internal';

import type { CommandContext } from '../context/command-context.ts';
import { changeStore } from '../context/open-store.ts';
import { changeOrJoin } from '../context/store-location.ts';
import { interrupted } from '../terminal/failure.ts';
import { interruptible } from '../terminal/interruption.ts';

/**
 * Runs `work` like {@link maintainStore}. Where processes share the directory, runs `ask` instead, which has their owner do
 * the work. Ctrl-C then ends only the wait for it.
 */
export function maintainOrAsk<Result>(
  context: CommandContext,
  dataDir: string,
  work: (engine: SingleNodeEngine) => Promise<Result>,
  ask: (store: LinkedStore, signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  return changeOrJoin(
    dataDir,
    (onOpen) => maintainStore(context, dataDir, (engine) => (onOpen(), work(engine))),
    (store) =>
      interruptible(context.io, (signal) =>
        ask(store, signal).catch((error: unknown) => {
          if (!signal.aborted) throw error;
          throw new CodedError(
            'CLI_INTERRUPTED',
            'interrupted; the process that has the store open continues the work',
          );
        }),
      ),
  );
}

/** Runs `work` on the existing store in `dataDir`, opened for writing. */
export function maintainStore<Result>(
  { io }: CommandContext,
  dataDir: string,
  work: (engine: SingleNodeEngine) => Promise<Result>,
): Promise<Result> {
  return interruptible(io, async (signal) => {
    if (signal.aborted) throw interrupted();
    return changeStore(dataDir, false, async (engine) => {
      if (signal.aborted) throw interrupted();
      let closing: Promise<void> | undefined;
      const close = (): void => {
        closing = engine.close();
        // The `await` below reports an error.
        closing.catch(() => undefined);
      };
      signal.addEventListener('abort', close, { once: true });
      try {
        return await work(engine);
      } catch (error) {
        if (!signal.aborted || errorCode(error) !== 'ENGINE_CLOSED') throw error;
        throw interrupted();
      } finally {
        signal.removeEventListener('abort', close);
        await closing;
      }
    });
  });
}
