/**
 * The part of recovery that only runs with `tolerateDamage`, after an opening has failed: it takes the remains of a damaged
 * segment, and collects what is lost.
 *
 * A damaged record whose key is known enters the index like any other, so reading that key fails until it is written again.
 * The same holds for all damage before the checkpoint. Only a lost stretch after it leaves the index uncertain: any key may
 * have had a newer write there.
 */
import { corrupt } from '../base/failure.ts';
import { readRemains, type LogDamage, type SegmentRemains } from '../damage/segment-remains.ts';
import type { CheckpointHeader } from '../format/checkpoint.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import { SegmentState, type Manifest, type ManifestEntry } from '../format/manifest.ts';
import type { LogImage } from '../format/page-walk.ts';
import { isDeleteAt, sequenceAt, versionAt } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import type { IndexContext } from '../index/index-context.ts';
import { LiveMarks } from '../index/walk/live-marks.ts';
import { scanGroups, type CommittedGroup, type TailVerdict } from '../segment/group-scanner.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import type { Segment } from '../segment/segment.ts';
import type { RecoveryReport } from './recovery-report.ts';

/** What recovery needs of a group. */
export interface RecoveredGroup extends Omit<CommittedGroup, 'trailer'> {
  readonly trailer: Pick<
    CommittedGroup['trailer'],
    'groupStart' | 'chain' | 'firstSequence' | 'lastSequence' | 'highestVersion'
  >;
}

/** A segment that was added to the table, with the groups that the checkpoint does not cover. */
export interface ScannedSegment extends TailVerdict {
  readonly segment: Segment;
  readonly image: LogImage;
  readonly bytesRead: number;
  /** From this offset on, `image` is as written. */
  readonly verifiedFrom: number;
  readonly groups: readonly RecoveredGroup[];
}

export class ToleratedDamage {
  readonly damages: LogDamage[] = [];
  readonly segments: Segment[] = [];
  /** How many keys of the index have their newest record in each damage. */
  readonly affectedKeys: Map<LogDamage, number> = new Map();
  /** The highest version that a lost stretch may have had, of those that leave the index uncertain. */
  uncertainUpToVersion: number | undefined;

  /**
   * Adds a segment that recovery has refused to the table; its groups are needed from byte `from` on, if at all. Throws
   * `STORAGE_CORRUPT` if the checkpoint cannot be brought up to date.
   */
  scan(
    context: SegmentContext,
    manifest: Manifest,
    entry: ManifestEntry,
    checkpoint: CheckpointHeader | undefined,
    from: number | undefined,
  ): ScannedSegment {
    const remains = readRemains(context, manifest, entry);
    const { image, damages, trailers, tornBytes } = remains;
    for (const damage of damages) {
      this.damages.push(damage);
      const { path, offset, expected, actual, stretch } = damage;
      if (stretch === undefined || from === undefined || stretch.end <= from) continue;
      if (checkpoint !== undefined && Math.max(from, offset) < checkpointEndIn(entry, checkpoint))
        throw corrupt(path, offset, expected, actual);
      this.uncertainUpToVersion = Math.max(this.uncertainUpToVersion ?? 0, stretch.highestVersion);
    }
    const segment = addSegment(context, manifest, entry, remains);
    this.segments.push(segment);

    // Only groups after all damage can be rewritten.
    const least = Math.max(remains.provenBytes, (damages.at(-1)?.offset ?? 0) + 1);
    const provenBytes = trailers.find(({ end }) => end >= least)?.end ?? image.bytes.length;
    const groups: RecoveredGroup[] = [];
    if (from !== undefined) {
      const known = checkpoint?.end.segmentId === entry.segmentId ? [checkpoint.end] : [];
      const chain = trailers.find(({ end }) => end === provenBytes)?.chain ?? entry.chain;
      for (const end of [...known, { bytes: provenBytes, chain }]) {
        const start = groups.at(-1)?.end ?? from;
        if (end.bytes > start) groups.push(mergedGroups(remains, entry, start, end));
      }
      scanGroups(image.bytes, remains.seed, provenBytes, chain, (group) => groups.push(group));
    }
    const bytesRead = remains.fileBytes ?? 0;
    return { segment, image, bytesRead, verifiedFrom: Infinity, groups, provenBytes, tornBytes };
  }

  /** Records that the newest record of a key has lost its separate value. */
  loseValue(damage: LogDamage): void {
    this.damages.push(damage);
    this.affectedKeys.set(damage, 1);
  }

  /** Counts the affected keys, once the index is complete. O(keys). */
  countKeys({ index, ring }: IndexContext): void {
    for (const segment of this.segments) {
      const marks = new LiveMarks(index.table, ring.addresses, segment);
      while (!marks.advance());
      for (const damage of this.damages.filter(({ path }) => path === segment.path)) {
        const end = Math.min(segment.bytes, damage.stretch?.end ?? damage.offset + 1);
        let count = 0;
        for (let at = marks.next(damage.offset); at < end; at = marks.next(at + UNIT_BYTES)) count += 1;
        this.affectedKeys.set(damage, count);
      }
    }
  }
}

/** Beyond this number, only a check lists the findings. */
const FINDINGS_MAX = 1000;

/** What the report of opening says of damage. `refusal` is the finding if it has touched neither manifest nor log. */
export function toleranceReport(
  log: ToleratedDamage,
  ofManifest: LogDamage | undefined,
  refusal: LogDamage,
): Pick<RecoveryReport, 'findings' | 'uncertainUpToVersion'> {
  const damages = ofManifest === undefined ? log.damages : [ofManifest, ...log.damages];
  const upTo = ofManifest?.stretch?.highestVersion ?? log.uncertainUpToVersion;
  const effect = upTo === undefined ? '' : '; the store is read-only, and keys may show older values';
  const findings = (damages.length > 0 ? damages.slice(0, FINDINGS_MAX) : [refusal]).map((damage) => {
    const { path, offset, expected, actual, stretch } = damage;
    return {
      path,
      offset,
      expected,
      actual: actual + (stretch ? effect : ''),
      affectedKeys: log.affectedKeys.get(damage) ?? 0,
    };
  });
  return {
    findings,
    ...(upTo !== undefined && { uncertainUpToVersion: Math.min(upTo, Number.MAX_SAFE_INTEGER) }),
  };
}

/** Up to this offset of a segment, records bring the cells of the checkpoint up to date. */
function checkpointEndIn({ segmentId }: ManifestEntry, { end }: CheckpointHeader): number {
  if (segmentId === end.segmentId) return end.bytes;
  return segmentId < end.segmentId ? Infinity : SEGMENT_HEADER_BYTES;
}

function addSegment(
  { segments }: SegmentContext,
  { identity, keyHashSeed }: Manifest,
  entry: ManifestEntry,
  { header, seed, fileBytes, image }: SegmentRemains,
): Segment {
  const unknown = { predecessorId: 0, predecessorBytes: 0, predecessorChain: 0, createdAt: 0 };
  const segment = segments.add({ identity, keyHashSeed, ...unknown, ...header, ...entry }, entry.chain, seed);
  if (fileBytes === undefined) segment.markFileLost();
  // Nothing is appended to a damaged file; to one that is too short, not even a footer.
  const isSealed = entry.state === SegmentState.sealed || (fileBytes ?? 0) < image.bytes.length;
  segment.end(isSealed ? SegmentState.sealed : SegmentState.cut);
  return segment;
}

/** The records between two ends of groups, as one group. */
function mergedGroups(
  { image: { words }, records: all, trailers }: SegmentRemains,
  entry: ManifestEntry,
  groupStart: number,
  { bytes: end, chain }: Pick<ManifestEntry, 'bytes' | 'chain'>,
): RecoveredGroup {
  const records = all.filter((offset) => offset >= groupStart && offset < end);
  const last = trailers.findLast((trailer) => trailer.end <= end);
  let lastSequence = Math.max(last?.lastSequence ?? 0, entry.lastSequence);
  let highestVersion = last?.highestVersion ?? 0;
  let deleteCount = 0;
  for (const offset of records) {
    if (isDeleteAt(words, offset >>> 2)) deleteCount += 1;
    if (offset < Math.max(last?.end ?? 0, entry.bytes)) continue;
    lastSequence = Math.max(lastSequence, sequenceAt(words, offset >>> 2));
    highestVersion = Math.max(highestVersion, versionAt(words, offset >>> 2));
  }
  const trailer = { groupStart, chain, firstSequence: entry.firstSequence, lastSequence, highestVersion };
  return { trailer, records, end, deleteCount, newKeyCount: 0, hasSeparated: true };
}
