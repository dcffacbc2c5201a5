/**
 * `#htkv-open-directory` under the condition `node`: the only module of the driver that imports the engine.
 */
import { CodedError } from '@htkv/engine';
import { openLocation } from '@htkv/engine/internal';
import type { KvStore } from '@htkv/store';

/** The engine's own advice names options that the driver does not have. */
const REMEDIES: Readonly<Record<string, string>> = {
  STORAGE_LOCKED:
    "to share the directory, use open(path) from 'hightower-kv' in every program, and pass the database as the driver's store option instead of dataDir",
  STORAGE_NOT_PERMITTED:
    "run without that flag, or pass the result of open(path, { readOnly: true }) as the driver's store option instead of dataDir",
};

export async function openDirectory(dataDir: string): Promise<KvStore> {
  try {
    return await openLocation({ dataDir });
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    const remedy = REMEDIES[error.code];
    throw remedy === undefined ? error : error.withRemedy(remedy);
  }
}
