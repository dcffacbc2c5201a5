/** Lets a layer create its own small files in an engine's directory on a full device. */
import { isNoSpace, lendSpace, repaySpace } from '@htkv/storage/internal';

import type { SingleNodeEngine } from '../engine/single-node-engine.ts';

const FIRST_LOAN_BYTES = 32 * 1024;

/**
 * Repeats `create` with more and more of the ballast's space while it finds none. The ballast gets back what is not used,
 * and closing the engine returns the space of files that were removed before.
 */
export async function withBorrowedSpace<Result>(
  engine: SingleNodeEngine,
  create: () => Promise<Result>,
): Promise<Result> {
  let bytes = FIRST_LOAN_BYTES;
  try {
    for (; ; bytes *= 4) {
      try {
        return await create();
      } catch (error) {
        if (!isNoSpace(error) || !lendSpace(engine.parts.store, bytes)) throw error;
      }
    }
  } finally {
    if (bytes > FIRST_LOAN_BYTES) repaySpace(engine.parts.store);
  }
}
