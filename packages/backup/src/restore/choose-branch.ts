/** Which history a restore follows. Pure. */
import { backupFailure, shownTime } from '../base/failure.ts';
import { hasBackup, missingSnapshot, type Branch, type Catalog } from '../bucket/catalog.ts';
import { beginOf } from '../format/names.ts';
import { conflictsWith } from '../timelines/conflicts.ts';

/**
 * The history that was the store's at `at`: of the lines that had begun by then, the last. Throws `BACKUP_NOT_FOUND`, and
 * `BACKUP_AMBIGUOUS` if another history conflicts with that one.
 */
export function chooseBranch(
  catalog: Catalog,
  at: number,
  line: string | undefined,
  location: string,
): Branch {
  const named = catalog.branches.filter(
    (branch) => line === undefined || line === branch.id || line === branch.line,
  );
  if (named.length === 0) {
    const [part] = catalog.objects;
    if (line === undefined && part !== undefined && hasBackup(catalog)) {
      const object = missingSnapshot(catalog, part.line, part.to);
      throw backupFailure(
        'BACKUP_DAMAGED',
        `cannot restore, because the backup has no complete snapshot: the object ${object} is missing; ` +
          'recover that object, or use another backup',
        {
          object,
        },
      );
    }
    throw backupFailure(
      'BACKUP_NOT_FOUND',
      `${location} has no backup${line === undefined ? '' : ` with the timeline ${line}`}`,
    );
  }
  const begun = named.filter((branch) => startOf(branch) <= at);
  const last = begun.at(-1) ?? named[0]!;
  if (line === undefined && begun.length > 0) requireNoDeletedSuccessor(catalog, last, at);
  const rivals = [
    ...conflictsWith(last.line, begun, catalog.links),
    ...begun.filter((other) => other !== last && other.line === last.line && haveDiverged(other, last, at)),
  ];
  if (rivals.length === 0) return last;
  const shown = [...rivals, last].map(({ id, tip }) => `${id} (last change ${shownTime(tip.time)})`);
  const message = `several stores have written to ${location} concurrently; choose the timeline to restore: ${shown.join(', ')}`;
  throw backupFailure('BACKUP_AMBIGUOUS', message, {
    lines: [...rivals, last].map(({ id }) => id).join(' '),
  });
}

/** When a branch became the store's history. */
export function startOf({ line, root }: Branch): number {
  return Math.min(beginOf(line), root.time);
}

/** The last state of an earlier timeline must not pass for the state at a time that a deleted one had. */
function requireNoDeletedSuccessor({ links, branches }: Catalog, { line, tip }: Branch, at: number): void {
  const lines = new Set(branches.map((branch) => branch.line));
  const deleted = links
    .filter((link) => link.kind === 'fork' && lines.has(link.line) && !lines.has(link.other))
    .find(({ other }) => beginOf(line) < beginOf(other) && beginOf(other) <= at && tip.time < at);
  if (deleted !== undefined)
    throw backupFailure(
      'BACKUP_OUT_OF_RANGE',
      `cannot restore to ${shownTime(at)}, because that part of the backup (timeline ${deleted.other}) ` +
        'was deleted; choose a time that htkvctl backups list shows',
    );
}

/** Whether two branches of one timeline differ by the time `at`. */
function haveDiverged(one: Branch, other: Branch, at: number): boolean {
  const shared = new Set(one.steps.map(({ name }) => name));
  return at >= (other.steps.find(({ name }) => !shared.has(name))?.from.time ?? 0);
}
