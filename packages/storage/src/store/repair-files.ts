/** The half of opening that writes: makes the files agree with what recovery has found, before the store takes writes. */
import { assert } from '@htkv/base';

import { isNoSpaceFailure } from '../base/failure.ts';
import { storeFileName } from '../format/file-names.ts';
import { removeOrphans } from '../recovery/orphans.ts';
import { repairTail } from '../recovery/tail-rewriter.ts';
import type { DirectoryScan } from '../segment/directory-scan.ts';
import { freeSlots } from './free-slots.ts';
import type { LogStore } from './log-store.ts';
import type { Attempt, Recovery } from './recover-store.ts';
import type { StoreContext } from './store-context.ts';

/** `reopen` if segments had to be removed to get a free slot: the index is then outdated, and has to be recovered again. */
export function repairFiles(
  store: LogStore,
  options: Attempt,
  scan: DirectoryScan,
  { manifest, unproven, merged, orphans: found }: Recovery,
): 'repaired' | 'reopen' {
  const { context, rewriter } = store;
  const taken = store.withLock(() => freeSlots(context, unproven));
  if (taken !== undefined) {
    store.withLock(() => repairTail(rewriter, context, unproven, taken));
    return 'reopen';
  }
  const isTolerant = options.refusal !== undefined;
  const orphans = [...found, ...merged.map((segmentId) => storeFileName('segment', segmentId))];
  if (manifest === undefined) {
    context.catalog.publish(false);
  } else if (!manifest.clean) {
    orphans.push(...store.withLock(() => repairTail(rewriter, context, unproven)));
  } else if ((scan.manifests.length > 1 || isTolerant) && !republish(context, scan)) {
    // An older manifest may come back, so the files stay until the next one is published.
    context.catalog.orphans = orphans.splice(0);
  }
  const listed = new Set(context.segments.inLog.map(({ segmentId }) => storeFileName('segment', segmentId)));
  assert(!orphans.some((name) => listed.has(name)), 'no segment of the log is removed as an orphan');
  assert(!context.log.isDirty, 'what recovery has rewritten is durable before the originals are removed');
  removeOrphans(context.fileSystem, context.directory, orphans);
  if (options.ballastBytes > 0 || scan.hasBallast) context.space.adopt(scan.hasBallast);
  return 'repaired';
}

/**
 * Replaces a clean manifest that has others beside it: the process that wrote it may have been killed before its sync,
 * and then a power failure brings back an older one. False if the device is full, and the ballast does not help.
 */
function republish({ catalog, space }: StoreContext, { hasBallast }: DirectoryScan): boolean {
  const publish = (): void => catalog.publish(true);
  if (findsSpace(publish)) return true;
  if (!hasBallast) return false;
  space.adopt(true);
  return findsSpace(() => space.retryWithBallast(publish));
}

function findsSpace(write: () => void): boolean {
  try {
    write();
    return true;
  } catch (error) {
    if (isNoSpaceFailure(error)) return false;
    throw error;
  }
}
