/** Deletes whole timelines on request. */
import { ArgumentRangeError } from '@htkv/state/internal';
import { checkKnownOptions } from '@htkv/store';
import { checkNumber, shown } from '@htkv/store/internal';

import { useBundledS3 } from '../base/bundled-s3.ts';
import { checkBoolean } from '../base/check-options.ts';
import { backupFailure, shownTime } from '../base/failure.ts';
import type { Catalog } from '../bucket/catalog.ts';
import { BUCKET_OPTION_NAMES, openBucket } from '../bucket/open-bucket.ts';
import { beginOf, isHold } from '../format/names.ts';
import { chooseBranch } from '../restore/choose-branch.ts';
import type { BackupSource } from '../restore/list-backups.ts';
import { classify, type Timelines } from '../timelines/classify.ts';
import {
  canRestoreLatest,
  CRASHED_AFTER_MS,
  deletionOrder,
  expiredLines,
  isLeaseLive,
  KEEP_MS,
  linesOf,
} from '../timelines/expiry.ts';
import { dependenciesOf } from '../timelines/restore-path.ts';
import { SnapshotChecks } from './snapshot-checks.ts';
import { allowForStep } from './steady-clock.ts';

export interface PruneOptions extends BackupSource {
  /** The retention period for point-in-time restores. Default: seven days. */
  readonly keepMs?: number | undefined;
  /** Deletes this timeline instead of the expired ones, for example to resolve a conflict. */
  readonly line?: string | undefined;
  /** Only reports what would be deleted. Default: false. */
  readonly dryRun?: boolean | undefined;
}

export interface PruneReport {
  readonly lines: readonly string[];
  readonly objects: number;
  readonly bytes: number;
  /**
   * Warnings about the effect of deleting `line` on the latest state, or about timelines that were kept
   * because the clock may have jumped.
   */
  readonly warnings: readonly string[];
}

/**
 * Deletes the timelines that are not needed for a point-in-time restore within `keepMs`. Rejects with
 * `BACKUP_IN_USE`, `BACKUP_AMBIGUOUS`, `BACKUP_DAMAGED` or `BACKUP_NOT_FOUND` before deleting anything. If a
 * request fails, call it again.
 */
export async function pruneBackups(options: PruneOptions): Promise<PruneReport> {
  useBundledS3();
  checkKnownOptions(options, ['from', 'keepMs', 'line', 'dryRun', ...BUCKET_OPTION_NAMES], 'options');
  const { keepMs = KEEP_MS, line, dryRun } = options;
  checkNumber('keepMs', keepMs, 0, Infinity);
  checkBoolean('dryRun', dryRun);
  if (line !== undefined && options.keepMs !== undefined)
    throw new ArgumentRangeError('line cannot be combined with keepMs');
  const bucket = await openBucket(options.from, options);
  try {
    const catalog = classify(await bucket.catalog());
    const now = Math.min(Date.now(), bucket.time ?? Infinity);
    if (line === undefined) requireLatest(catalog, bucket.location);
    else requireUnneeded(catalog, line);
    const times = catalog.objects.map(({ to }) => to.time);
    const keptFrom = bucket.time === undefined ? allowForStep(now - keepMs, times, now) : now - keepMs;
    const lines = line === undefined ? expiredLines(catalog, keptFrom, now) : [line];
    const objects = lines.flatMap((each) => deletionOrder(catalog, each));
    const leases = [...catalog.leases.values()].filter((time) => isLeaseLive(time, now));
    if (leases.length > 0 && lines.length > 0)
      throw backupFailure(
        'BACKUP_IN_USE',
        `a restore is running; try again when it has finished. If it was killed, its lease expires at ${shownTime(Math.max(...leases) + CRASHED_AFTER_MS)}`,
      );
    await new SnapshotChecks(bucket).requireWithout(catalog, lines, line === undefined ? keptFrom : Infinity);
    if (dryRun !== true) for (const { name } of objects) await bucket.remove(name);
    return {
      lines: lines.filter((each) => !isHold(each)),
      objects: objects.length,
      bytes: objects.reduce((sum, { bytes }) => sum + bytes, 0),
      warnings:
        line === undefined
          ? sparedWarnings(expiredLines(catalog, now - keepMs, now), lines)
          : [...holdWarnings(catalog, line), ...warningsFor(catalog, line)],
    };
  } finally {
    bucket.close();
  }
}

function sparedWarnings(expired: readonly string[], deleted: readonly string[]): string[] {
  const spared = expired.filter((line) => !deleted.includes(line) && !isHold(line));
  if (spared.length === 0) return [];
  return [
    `These timelines appear to have expired, but are kept in case the system clock has jumped forward: ${spared.join(', ')}. If the clock is correct, delete them by name, or choose a shorter retention period.`,
  ];
}

function holdWarnings({ links }: Catalog, line: string): string[] {
  const hold = links.findLast((link) => isHold(link.line) && link.other === line);
  if (hold === undefined) return [];
  return [
    `${line} has writes that were removed from a directory at ${shownTime(beginOf(hold.line))}. Deleting it permanently discards them.`,
  ];
}

function warningsFor(catalog: Timelines, line: string): string[] {
  const branches = catalog.branches.filter((branch) => branch.line !== line);
  const [last, remaining] = [branches.at(-1), classify({ ...catalog, branches }).conflicts];
  const isConflicting = catalog.conflicts.includes(line);
  if (last === undefined || (last === catalog.branches.at(-1) && !isConflicting)) return [];
  return [
    `${line} is ${isConflicting ? 'a conflicting' : 'the current'} timeline. Deleting it permanently discards its latest writes.`,
    remaining.length > 0
      ? `Without it, these timelines conflict: ${remaining.join(', ')}.`
      : `Without it, the latest state is that of ${last.id}, as of ${shownTime(last.tip.time)}.`,
  ];
}

function requireLatest(catalog: Catalog, location: string): void {
  if (catalog.branches.length === 0 && catalog.objects.length > 0) return;
  const { id } = chooseBranch(catalog, Infinity, undefined, location);
  if (!canRestoreLatest(catalog))
    throw backupFailure(
      'BACKUP_DAMAGED',
      `cannot prune the backup, because objects of its newest timeline ${id} are missing and older ` +
        'timelines may be the only restorable copy; try again after the next snapshot is uploaded',
    );
}

function requireUnneeded(catalog: Catalog, line: string): void {
  if (!linesOf(catalog).includes(line))
    throw backupFailure(
      'BACKUP_NOT_FOUND',
      `the backup has no timeline ${shown(line)}; see htkvctl backups list`,
    );
  const branches = catalog.branches.filter((branch) => branch.line !== line);
  if (dependenciesOf(catalog, branches, Infinity).has(line))
    throw backupFailure(
      'BACKUP_IN_USE',
      `cannot delete ${line}, because a later timeline depends on it; try again when that timeline has its own snapshot`,
    );
  if (branches.length < catalog.branches.length && !canRestoreLatest({ ...catalog, branches }))
    throw backupFailure(
      'BACKUP_IN_USE',
      `cannot delete the timeline ${line}, because it is needed to restore the latest state`,
    );
}
