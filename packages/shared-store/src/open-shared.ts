/** One directory for several processes. */
import { resolve } from 'node:path';

import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { checkKnownOptions, CodedError, type KvStore } from '@htkv/store';

import { joinShared } from './shared-store.ts';

const TIMEOUT_MS = 30_000;
/** Options that cannot hold for an engine that changes hands. */
const REFUSED = new Set(['readOnly', 'follower', 'errorIfExists', 'clock']);

/** The engine's options apply while this process is the owner, so give all processes the same. */
export interface SharedOptions extends Omit<
  StoreConfig,
  'readOnly' | 'follower' | 'errorIfExists' | 'clock' | 'dataDir'
> {
  readonly dataDir: string;
  /** How long to wait for a process that has the directory locked and does not share it yet; 30 seconds unless given. */
  readonly timeoutMs?: number | undefined;
}

/**
 * The store in `dataDir`, for each process of this user that calls it. The first one opens the engine, and the others reach it by a
 * local socket. When it ends, another takes over. Rejects as `SingleNodeEngine.open` does; with `STORAGE_LOCKED` only after
 * `timeoutMs`, and on Windows with `ENGINE_UNSUPPORTED`.
 */
export async function openShared(options: SharedOptions): Promise<KvStore> {
  // The engine refuses the names that it does not know.
  const names = Object.keys(options ?? {}).filter((name) => !REFUSED.has(name));
  checkKnownOptions(
    options,
    [...new Set(['dataDir', 'timeoutMs', ...names])],
    'the options of a shared store',
  );
  const { dataDir, timeoutMs = TIMEOUT_MS, ...config } = options;
  if (typeof dataDir !== 'string' || dataDir === '') {
    throw Object.assign(new TypeError('expected dataDir to be a path'), { code: 'VALIDATION_TYPE' });
  }
  if (typeof timeoutMs !== 'number' || !(timeoutMs >= 0)) {
    throw Object.assign(new RangeError('expected timeoutMs to be 0 or more'), { code: 'VALIDATION_RANGE' });
  }
  if (process.platform === 'win32') {
    throw new CodedError(
      'ENGINE_UNSUPPORTED',
      'a shared store needs Unix sockets: on Windows, use htkv-server',
    );
  }
  // The working directory may be another one when this process takes over.
  const path = resolve(dataDir);
  let { createIfMissing } = config;
  const open = (): Promise<SingleNodeEngine> =>
    SingleNodeEngine.open({ ...config, dataDir: path, createIfMissing });
  const store = await joinShared({ dataDir: path, open, timeoutMs }, config.ordered !== false);
  // A store that was removed meanwhile must not come back empty.
  createIfMissing = false;
  return store;
}
