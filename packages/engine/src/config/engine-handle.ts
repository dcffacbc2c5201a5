/**
 * What a worker thread needs to join an engine: plain data over shared memory. It can be cloned, but not
 * stored.
 */
import { ArgumentTypeError } from '@htkv/state/internal';
import type { StoreHandle } from '@htkv/storage/internal';
import { shown } from '@htkv/store/internal';

import type { CheckedConfig } from './store-config.ts';

export const HANDLE_KIND = 'htkv engine';

export interface EngineHandle {
  readonly kind: typeof HANDLE_KIND;
  readonly config: CheckedConfig;
  /** The default level of `*Sync` calls. */
  readonly syncDurability: CheckedConfig['durability'];
  /** Whether the engine uses a custom clock, which other threads cannot call. */
  readonly hasClock: boolean;
  readonly store: StoreHandle;
  /** The shared memory of the engine's read marks. */
  readonly marks: SharedArrayBuffer;
  /** @internal The shared memory of `stats().damage`. */
  readonly damage?: SharedArrayBuffer;
  /** @internal The shared memory through which a compaction waits for a continuous backup. */
  readonly backup?: SharedArrayBuffer;
}

/** Throws a `TypeError` unless `handle` came from `share`. */
export function checkHandle(handle: unknown): asserts handle is EngineHandle {
  const isHandle =
    typeof handle === 'object' && handle !== null && 'kind' in handle && handle.kind === HANDLE_KIND;
  if (!isHandle)
    throw new ArgumentTypeError(`handle must be the value that share() returned, received ${shown(handle)}`);
}
