/** Determines how far back the log of a manifest is complete. */
import type { Manifest } from '../format/manifest.ts';

/**
 * The last place of the commit order up to which the log may lack writes; 0 if it is complete. If the
 * manifest does not record it, it is the end of the last gap between segments: there are gaps only where
 * compaction removed segments, or writes were rolled back on a full device.
 */
export function compactedSequenceOf(
  manifest: Pick<Manifest, 'historyFrom' | 'segments' | 'lastSequence'> | undefined,
): number {
  if (manifest === undefined) return 0;
  if (manifest.historyFrom > 0) return manifest.historyFrom - 1;
  let compacted = 0;
  let reached = 0;
  for (const { firstSequence, lastSequence } of manifest.segments) {
    if (firstSequence > reached + 1) compacted = firstSequence - 1;
    reached = Math.max(reached, lastSequence);
  }
  return manifest.lastSequence > reached ? manifest.lastSequence : compacted;
}
