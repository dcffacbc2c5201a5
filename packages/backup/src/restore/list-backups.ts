/** Describes the timelines of a backup. */
import { checkKnownOptions } from '@htkv/store';

import { useBundledS3 } from '../base/bundled-s3.ts';
import type { Branch, Catalog } from '../bucket/catalog.ts';
import {
  BUCKET_OPTION_NAMES,
  openBucket,
  type BackupLocation,
  type BucketOptions,
} from '../bucket/open-bucket.ts';
import { parseLine } from '../format/names.ts';
import { classify, type Status } from '../timelines/classify.ts';
import { baseOf, isComplete } from '../timelines/restore-path.ts';
import { missingStart, rangesOf, type TimeRange } from '../timelines/time-ranges.ts';

export interface BackupSource extends BucketOptions {
  readonly from: BackupLocation;
}

/** A timeline: the history of one store. A restored or copied store begins a new one. */
export interface BackupLine {
  /** The timeline id, to pass as the `line` option of a restore. */
  readonly line: string;
  readonly begunAt: Date;
  /** The timeline from which the store was restored or copied, if that is recorded. */
  readonly parent?: string;
  /** The parent, while this timeline has no snapshot of its own and cannot be restored without it. */
  readonly dependsOn?: string;
  /**
   * A restore of the latest state follows the `current` timeline, and fails while some are `conflicting`. A `superseded` one was
   * replaced on purpose, by a restore of another state, or has no writes of its own and is outdated or misdated. Absent for other timelines.
   */
  readonly status?: 'current' | 'conflicting' | 'superseded';
  /** The restorable time ranges, oldest first. Gaps and missing objects separate them. */
  readonly ranges: readonly TimeRange[];
  /** The names of missing objects. */
  readonly missing: readonly string[];
  readonly snapshots: number;
  readonly objects: number;
  readonly bytes: number;
}

/**
 * Lists the timelines, oldest first, without downloading any object. Rejects with a `TIERING_*` code if the
 * location cannot be read.
 */
export async function listBackups(source: BackupSource): Promise<BackupLine[]> {
  useBundledS3();
  checkKnownOptions(source, ['from', ...BUCKET_OPTION_NAMES], 'options');
  const bucket = await openBucket(source.from, source);
  try {
    const catalog = await bucket.catalog();
    const { statuses } = classify(catalog, { now: Date.now() });
    return catalog.branches.map((branch) => describe(catalog, branch, statuses.get(branch.line)!));
  } finally {
    bucket.close();
  }
}

function describe(catalog: Catalog, branch: Branch, status: Status): BackupLine {
  const { id, line, steps, snapshots } = branch;
  const objects = catalog.objects.filter((object) => object.line === line);
  const ranges = rangesOf(catalog, branch);
  const parent = catalog.links.find((link) => link.line === line && link.kind === 'fork')?.other;
  const dependsOn = snapshots.some(isComplete) ? undefined : baseOf(catalog, branch)?.other;
  const missing = [
    ...(snapshots.length + ranges.length === 0 ? [missingStart(catalog, branch)] : []),
    ...snapshots.flatMap((snapshot) => snapshot.missing ?? []),
    ...steps.filter(({ kind }) => kind === 'missing').map(({ name }) => name),
  ];
  return {
    line: id,
    begunAt: new Date(parseLine(line).begin),
    ...(parent !== undefined && { parent }),
    ...(dependsOn !== undefined && { dependsOn }),
    ...(status !== 'continued' && { status: status === 'idle' ? 'superseded' : status }),
    ranges,
    missing,
    snapshots: snapshots.length,
    objects: objects.length,
    bytes: objects.reduce((sum, { bytes }) => sum + bytes, 0),
  };
}
