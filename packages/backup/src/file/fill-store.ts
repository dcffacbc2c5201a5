/** Fills a new store, and reads it back. */
import { checkFiles } from '@htkv/engine/internal';
import { CodedError, SingleNodeEngine } from '@htkv/engine';
import { Slices } from '@htkv/store/internal';

export interface NewStore {
  readonly dataDir: string;
  readonly maxLogSize?: number | undefined;
}

/** Creates a store, fills it, closes it and checks it. */
export async function fillStore<Result>(
  store: NewStore,
  signal: AbortSignal | undefined,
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

async function requireUndamaged(directory: string, signal: AbortSignal | undefined): Promise<void> {
  const slices = Slices.ofLongWork();
  let damages = 0;
  for (const { findings } of checkFiles(directory)) {
    // Lets the event loop run, so that an interruption is noticed.
    await slices.afterStep();
    signal?.throwIfAborted();
    damages += findings.filter(({ severity }) => severity === 'damage').length;
  }
  if (damages > 0) throw storeDamaged(damages);
  signal?.throwIfAborted();
}

export function storeDamaged(damages: number): CodedError {
  return new CodedError(
    'STORAGE_CORRUPT',
    'the new store failed verification; check the disk and the backup',
    { details: { damages } },
  );
}
