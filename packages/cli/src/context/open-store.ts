/**
 * Opens a store for the duration of a command. The store is always closed, and a write only counts as done if closing
 * succeeds, too.
 */
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { isMissingFile, openWithOrigin } from '@htkv/engine/internal';

import { toleratesDamage } from './damage-tolerance.ts';

/** How often a command starts again because a service has removed a file that it was reading. */
const ATTEMPTS_MAX = 10;

/**
 * Runs `use` on the store in `dataDir`, opened read-only: nothing is created, changed or locked.
 *
 * A service may concurrently remove a file that only this opening still refers to. That is no damage:
 * the store is opened again in its current state, and `use` runs again, so it must print nothing before its last read of a
 * value; other commands use `holdStore`. If a file
 * is missing that the store still needs, opening it again reports that, or `use` meets it again.
 */
export async function readStore<Result>(
  dataDir: string,
  use: (engine: SingleNodeEngine) => Result | Promise<Result>,
  memoryBudget?: number,
): Promise<Result> {
  const missingPaths = new Set<unknown>();
  // The states of the store that were opened. An attempt that finds the same state again was not caused by a service.
  const sequences = new Set<number>();
  for (;;) {
    let isOpen = false;
    try {
      return await withEngine({ dataDir, readOnly: true, createIfMissing: false, memoryBudget }, (engine) => {
        isOpen = true;
        sequences.add(engine.latestSequence());
        return use(engine);
      });
    } catch (error) {
      if (!isOpen || sequences.size === ATTEMPTS_MAX || !isMissingFile(error)) throw error;
      const { path } = error.details;
      if (missingPaths.has(path)) throw error;
      missingPaths.add(path);
    }
  }
}

/** Runs `use` on the store in `dataDir`, opened for writing. */
export function changeStore<Result>(
  dataDir: string,
  createIfMissing: boolean,
  use: (engine: SingleNodeEngine) => Result | Promise<Result>,
): Promise<Result> {
  return withEngine({ dataDir, createIfMissing }, use);
}

async function withEngine<Result>(
  config: StoreConfig,
  use: (engine: SingleNodeEngine) => Result | Promise<Result>,
): Promise<Result> {
  const engine = await openWithOrigin({ ...config, tolerateDamage: toleratesDamage() });
  try {
    return await use(engine);
  } finally {
    await engine.close();
  }
}
