/** Opens the engine of a database that was given a path. */
import type { SingleNodeEngine } from '@htkv/engine';
import { CodedError, errorCode } from '@htkv/store';

/** The options of `open` in `abstract-level`. */
export interface OpenOptions {
  readonly createIfMissing: boolean;
  readonly errorIfExists: boolean;
}

/** The messages that programs for Level look for. */
const MESSAGES: Readonly<Record<string, string>> = {
  STORAGE_NOT_FOUND: 'the database does not exist',
  STORAGE_EXISTS: 'the database already exists',
};

export async function openEngine(dataDir: string, options: OpenOptions): Promise<SingleNodeEngine> {
  const { createIfMissing, errorIfExists } = options;
  // Imported on demand: a database over a remote store needs no engine.
  const { openLocation } = await import('@htkv/engine/internal');
  try {
    return await openLocation({ dataDir, createIfMissing, errorIfExists });
  } catch (error) {
    const code = errorCode(error) ?? '';
    if (code === 'STORAGE_LOCKED') {
      throw new CodedError(
        'LEVEL_LOCKED',
        `the database ${dataDir} is already open in this or another process; close it there first`,
        { cause: error },
      );
    }
    const message = MESSAGES[code];
    if (message === undefined) throw error;
    throw new CodedError(code, `${message}: ${dataDir}`, { cause: error });
  }
}
