/** Opens the store of the program. `DISK_MAX_SIZE_GB` sizes a new store, and must not lock out an existing one. */
import { errorCode, type SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { openLocation } from '@htkv/engine/internal';

type Warn = (message: string) => void;

export function openEngine(store: StoreConfig, warn: Warn): Promise<SingleNodeEngine> {
  return openAtAnySize(store, warn, openLocation);
}

/** Calls `open` again without `maxLogSize` if the store was made for less. */
export async function openAtAnySize<Store>(
  config: StoreConfig,
  warn: Warn,
  open: (config: StoreConfig) => Promise<Store>,
): Promise<Store> {
  try {
    return await open(config);
  } catch (error) {
    if (errorCode(error) !== 'STORAGE_TOO_SMALL') throw error;
    warn(
      'the store may fill up before it reaches DISK_MAX_SIZE_GB, because it was created with a ' +
        `log size limit below the required 2 x DISK_MAX_SIZE_GB: ${(error as Error).message}`,
    );
    return open({ ...config, maxLogSize: undefined });
  }
}
