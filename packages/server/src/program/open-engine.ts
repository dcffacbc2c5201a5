/** Opens the store of the program. `DISK_MAX_SIZE_GB` sizes a new store, and must not lock out an existing one. */
import { errorCode, SingleNodeEngine, type StoreConfig } from '@htkv/engine';

export async function openEngine(
  store: StoreConfig,
  warn: (message: string) => void,
): Promise<SingleNodeEngine> {
  try {
    return await SingleNodeEngine.open(store);
  } catch (error) {
    if (errorCode(error) !== 'STORAGE_TOO_SMALL') throw error;
    warn(
      `the store may be full before DISK_MAX_SIZE_GB, which needs twice that as maxLogSize: ${(error as Error).message}`,
    );
    return SingleNodeEngine.open({ ...store, maxLogSize: undefined });
  }
}
