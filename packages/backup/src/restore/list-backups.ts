/** The times that can be restored, as far as a listing tells. */
import { checkKnownOptions } from '@htkv/store';

import { missingSnapshot, type Branch, type Catalog } from '../bucket/catalog.ts';
import {
  BUCKET_OPTION_NAMES,
  openBucket,
  type BackupLocation,
  type BucketOptions,
} from '../bucket/open-bucket.ts';
import { parseLine } from '../format/names.ts';
import { baseOf, isComplete, pathToFork } from '../timelines/restore-path.ts';

export interface BackupSource extends BucketOptions {
  readonly from: BackupLocation;
}

/** Both ends can be restored. */
export interface TimeRange {
  readonly from: Date;
  readonly to: Date;
}

/** The history of one store. A restored store, or a copy, has a line of its own. */
export interface BackupLine {
  /** For the option `line` of a restore. */
  readonly line: string;
  readonly begunAt: Date;
  /** The timeline from which the store was restored or copied, if that is recorded. */
  readonly parent?: string;
  /** The parent, while this timeline has no snapshot of its own and cannot be restored without it. */
  readonly dependsOn?: string;
  /** Oldest first. Between two of them is a gap, or an object is missing. */
  readonly ranges: readonly TimeRange[];
  /** The names of objects that should be there. */
  readonly missing: readonly string[];
  readonly snapshots: number;
  readonly objects: number;
  readonly bytes: number;
}

/** The lines, oldest first; none if the location is empty. Rejects with a code of `TIERING_*` if it cannot be read. Reads no object. */
export async function listBackups(source: BackupSource): Promise<BackupLine[]> {
  checkKnownOptions(source, ['from', ...BUCKET_OPTION_NAMES], 'options');
  const bucket = await openBucket(source.from, source);
  try {
    const catalog = await bucket.catalog();
    return catalog.branches.map((branch) => describe(catalog, branch));
  } finally {
    bucket.close();
  }
}

export function rangesOf(catalog: Catalog, branch: Branch): TimeRange[] {
  const { root, steps, snapshots } = branch;
  const whole = new Set(snapshots.filter(isComplete).map(({ state }) => state.id));
  if (pathToFork(catalog, baseOf(catalog, branch)) !== undefined) whole.add(root.id);
  const ranges: { from: Date; to: Date }[] = [];
  let isReached = false;
  for (const { kind, to } of [{ kind: 'gap', to: root }, ...steps]) {
    const time = new Date(to.time);
    isReached &&= kind === 'changes';
    if (isReached) ranges.at(-1)!.to = time;
    else if (whole.has(to.id)) ranges.push({ from: time, to: time });
    isReached ||= whole.has(to.id);
  }
  return ranges;
}

/** Names what is missing if the first state of a branch cannot be restored. */
export function missingStart(catalog: Catalog, branch: Branch): string {
  const fork = baseOf(catalog, branch);
  return fork === undefined ? missingSnapshot(catalog, branch.line, branch.root) : `${fork.other}/*`;
}

function describe(catalog: Catalog, branch: Branch): BackupLine {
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
    ranges,
    missing,
    snapshots: snapshots.length,
    objects: objects.length,
    bytes: objects.reduce((sum, { bytes }) => sum + bytes, 0),
  };
}
