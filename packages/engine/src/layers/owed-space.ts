/** Lets a layer over several engines manage their space, which may be that of one device. */
import type { SingleCommand } from '@htkv/state';
import { countNeighbours, requireSpaceAhead, spareMemoryOf, withWholeBallast } from '@htkv/storage/internal';

import type { KeySpace } from '../engine/key-space.ts';

/**
 * Throws `STORAGE_NO_SPACE` unless the commands will fit once other engines have taken `takenBytes` of the device. Returns
 * the space that they take.
 */
export function requireSpaceFor(
  keys: KeySpace,
  commands: readonly SingleCommand[],
  takenBytes: number,
  freesRoom: boolean,
): number {
  return keys.withWriterLock(({ store, committer }) => {
    try {
      return requireSpaceAhead(store, commands, takenBytes, freesRoom);
    } catch (error) {
      committer.afterFailedApply(error as Error);
      throw error;
    }
  });
}

/** Runs `commit`, which has passed {@link requireSpaceFor}. It may use all of the ballast, if others have taken its space since. */
export function withOwedSpace<Result>(keys: KeySpace, commit: () => Result): Result {
  return keys.withWriterLock(({ store }) => withWholeBallast(store, commit));
}

/** Keeps the writes of each engine from using up what the other releases of its ballast. The result ends that. */
export function shareDevice(left: KeySpace, right: KeySpace): () => void {
  const [one, other] = [left, right].map((keys) => keys.withWriterLock(({ store }) => store));
  countNeighbours(one!, other!, 1);
  return () => countNeighbours(one!, other!, -1);
}

/** The memory that a call may take for a moment. */
export function spareMemoryIn(keys: KeySpace): number {
  return keys.withWriterLock(({ store }) => spareMemoryOf(store));
}
