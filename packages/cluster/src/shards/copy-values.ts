/** Gives a replica the values that it has dropped and that other stores on this machine hold. */
import type { Entry, SingleNodeEngine } from '@htkv/engine';
import { isDamage } from '@htkv/engine/internal';
import type { Pace } from '@htkv/store/internal';

import type { Replica } from '../replica/replica.ts';
import { droppedKeys } from './header-pages.ts';
import { valueFor } from './value-stub.ts';

/** Counts the values that were copied, and those that are still missing. */
export async function copyValues(
  target: Replica,
  sources: readonly SingleNodeEngine[],
  pace: Pace,
): Promise<{ copied: number; missing: number }> {
  let [copied, missing] = [0, 0];
  for await (const keys of droppedKeys(target.engine, pace)) {
    for (const key of keys) {
      const dropped = target.engine.getHeld(key)!;
      const value = sources.reduce<Uint8Array | undefined>(
        (found, source) => found ?? valueFor(dropped, undamaged(source, key)),
        undefined,
      );
      if (value === undefined) {
        missing += 1;
        continue;
      }
      await target.move('inside', [{ key, version: dropped.version, value }]);
      copied += 1;
      await pace.afterStep();
    }
  }
  return { copied, missing };
}

function undamaged(source: SingleNodeEngine, key: Uint8Array): Entry | undefined {
  try {
    return source.getHeld(key);
  } catch (error) {
    if (isDamage(error)) return undefined;
    throw error;
  }
}
