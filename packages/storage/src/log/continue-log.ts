/**
 * Resumes writing to a store that was closed properly: continues its last segment, after a manifest without the
 * clean mark.
 */
import { SegmentState } from '../format/manifest.ts';
import type { HybridLog } from './hybrid-log.ts';
import type { StoreParts } from '../store-parts.ts';

/** Opens the last segment for writing, if it ended cleanly. A failure changes nothing. */
export function reopenLast({ segments }: Pick<StoreParts, 'segments'>): void {
  const { last } = segments;
  if (last?.state === SegmentState.active) void last.writableFile;
}

/**
 * Publishes a manifest without the clean mark, and continues the last segment if it ended cleanly. If opening
 * has found its last page damaged, that segment is closed without footer, and the log continues in a new one.
 * With `byCommit`, the manifest becomes durable with the next commit, if the last segment is continued.
 */
export function beginWriting({ segments, catalog }: StoreParts, log: HybridLog, byCommit: boolean): void {
  const { last } = segments;
  const isContinued = last?.state === SegmentState.active && log.canContinue(last);
  if (last?.state === SegmentState.active && !isContinued) last.end(SegmentState.cut);
  // Only a manifest that is durable at once removes what opening has left.
  if (isContinued && byCommit && catalog.orphans.length === 0) catalog.announce();
  else catalog.publish(false);
  if (isContinued) log.continueSegment(last);
}
