/**
 * Runs long maintenance of a store. The engine works in many short steps, and Ctrl-C ends the work between two of
 * them by closing the store cleanly. What was done until then is kept.
 */
import { errorCode, type SingleNodeEngine } from '@htkv/engine';

import type { CommandContext } from '../context/command-context.ts';
import { changeStore } from '../context/open-store.ts';
import { interrupted } from '../terminal/failure.ts';
import { interruptible } from '../terminal/interruption.ts';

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
