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
    return catalog.branches
      .map((branch) => describe(catalog, branch))
      .sort((one, other) => +one.begunAt - +other.begunAt);
  } finally {
    bucket.close();
  }
}

export function rangesOf({ root, steps, snapshots }: Branch): TimeRange[] {
  const whole = new Set(
    snapshots.filter(({ missing }) => missing === undefined).map(({ state }) => state.id),
  );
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

function describe(catalog: Catalog, branch: Branch): BackupLine {
  const { id, line, root, steps, snapshots } = branch;
  const objects = catalog.objects.filter((object) => object.line === line);
  const missing = [
    ...(snapshots.length === 0 ? [missingSnapshot(catalog, line, root)] : []),
    ...snapshots.flatMap((snapshot) => snapshot.missing ?? []),
    ...steps.filter(({ kind }) => kind === 'missing').map(({ name }) => name),
  ];
  return {
    line: id,
    begunAt: new Date(parseLine(line).begin),
    ranges: rangesOf(branch),
    missing,
    snapshots: snapshots.length,
    objects: objects.length,
    bytes: objects.reduce((sum, { bytes }) => sum + bytes, 0),
  };
}
