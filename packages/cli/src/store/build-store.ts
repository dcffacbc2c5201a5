/** Builds a new store, which opens only once it is complete and checked. */
import { checkFiles, SingleNodeEngine } from '@htkv/engine';

import { damageFound, interrupted } from '../terminal/failure.ts';
import { buildDirectory } from './build-directory.ts';

export interface NewStore {
  readonly dataDir: string;
  readonly maxLogSize?: number | undefined;
}

/**
 * Builds the store with `fill`. An aborted signal ends in `CLI_INTERRUPTED`. The event loop
 * does not run after the last check of the signal, so no caller reports an interruption although the store exists.
 */
export function buildStore<Result>(
  { dataDir: target, maxLogSize }: NewStore,
  signal: AbortSignal,
  fill: (engine: SingleNodeEngine) => Promise<Result>,
): Promise<Result> {
  return buildDirectory(target, (directory) => fillStore({ dataDir: directory, maxLogSize }, signal, fill));
}

/** Creates a store, fills it, closes it and checks it. */
export async function fillStore<Result>(
  store: NewStore,
  signal: AbortSignal,
  fill: (engine: SingleNodeEngine) => Promise<Result>,
): Promise<Result> {
  const engine = await SingleNodeEngine.open(store);
  let result: Result;
  try {
    result = await fill(engine);
  } finally {
    await engine.close();
  }
  await requireUndamaged(store.dataDir, signal);
  return result;
}

async function requireUndamaged(directory: string, signal: AbortSignal): Promise<void> {
  let damages = 0;
  for (const { findings } of checkFiles(directory)) {
    // Lets the event loop run, so that an interruption is noticed.
    await new Promise((resolved) => setImmediate(resolved));
    if (signal.aborted) throw interrupted();
    damages += findings.filter(({ severity }) => severity === 'damage').length;
  }
  if (damages > 0) throw damageFound(damages);
  if (signal.aborted) throw interrupted();
}
