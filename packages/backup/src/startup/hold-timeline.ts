/** Keeps in the backup the writes that a directory loses when the latest state replaces it. */
import { backupFailure } from '../base/failure.ts';
import type { Catalog } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { beginOf, holdName, linkName, parseLine } from '../format/names.ts';
import { SnapshotChecks } from '../ship/snapshot-checks.ts';
import { descendsFrom, type Point } from '../timelines/descent.ts';
import { branchWith } from '../timelines/restore-path.ts';

export interface Replacement {
  /** The last state of the directory. */
  readonly shipped: Point;
  /** The id of the branch whose latest state replaces it. */
  readonly restored: string;
  readonly now: number;
}

/**
 * Resolves with the id of the timeline that has the lost writes, once pruning keeps it; with undefined if none are lost. Rejects
 * if that timeline cannot be restored.
 */
export async function holdLostWrites(
  bucket: Bucket,
  { shipped, restored, now }: Replacement,
): Promise<string | undefined> {
  const catalog = await bucket.catalog();
  const latest = catalog.branches.find(({ id }) => id === restored);
  if (latest !== undefined && descendsFrom(catalog, { line: latest.line, state: latest.tip }, shipped))
    return undefined;

  const { line, state } = shipped;
  const branch = branchWith(catalog, line, state);
  const stretches = branch && (await new SnapshotChecks(bucket).requireReadable(catalog, branch))?.stretches;
  if (branch === undefined || stretches === undefined) throw notRestorable(line);
  const hold = holdName(Math.max(now, bucket.time ?? 0, beginOf(line) + 1), parseLine(line).family);
  for (const { branch: needed, end } of stretches)
    await bucket.putRecord(linkName({ kind: 'fork', line: hold, other: needed.line, state: end }));
  // Pruning that began before the hold is still deleting.
  const lines = stretches.map((stretch) => stretch.branch.line);
  if (hasLostObjects(catalog, await bucket.catalog(), lines)) throw notRestorable(line);
  return branch.id;
}

function hasLostObjects(before: Catalog, after: Catalog, lines: readonly string[]): boolean {
  const names = new Set(after.objects.map(({ name }) => name));
  return before.objects.some(({ line, name }) => lines.includes(line) && !names.has(name));
}

function notRestorable(line: string): Error {
  return backupFailure(
    'BACKUP_DAMAGED',
    `the latest state lacks writes of the directory, and objects of their timeline ${line} have been deleted`,
  );
}
