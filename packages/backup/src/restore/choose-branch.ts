/** Which history a restore follows. Pure. */
import { backupFailure, shownTime } from '../base/failure.ts';
import { missingSnapshot, type Branch, type Catalog } from '../bucket/catalog.ts';
import { parseLine } from '../format/names.ts';

interface LineEnd {
  readonly line: string;
  readonly tip: { readonly time: number };
}

/**
 * The history that was the store's at `at`: of the lines that had begun by then, the last. Throws `BACKUP_NOT_FOUND`, and
 * `BACKUP_AMBIGUOUS` if another history continued after that one had begun, is its rival, or is that of an unrelated store.
 */
export function chooseBranch(
  catalog: Catalog,
  at: number,
  line: string | undefined,
  location: string,
): Branch {
  const all = catalog.branches.toSorted((one, other) => beginOf(one) - beginOf(other));
  const named = all.filter((branch) => line === undefined || line === branch.id || line === branch.line);
  if (named.length === 0) {
    const [part] = catalog.objects;
    if (line === undefined && part !== undefined) {
      const object = missingSnapshot(catalog, part.line, part.to);
      throw backupFailure(
        'BACKUP_DAMAGED',
        `the first snapshot is not finished, or its object ${object} is missing`,
        { object },
      );
    }
    throw backupFailure(
      'BACKUP_NOT_FOUND',
      `${location} has no backup${line === undefined ? '' : ` with the line ${line}`}`,
    );
  }
  const begun = named.filter((branch) => Math.min(beginOf(branch), branch.root.time) <= at);
  const last = begun.at(-1) ?? named[0]!;
  const rivals = begun.filter((other) => other !== last && ranBeside(other, last, at));
  if (rivals.length === 0) return last;
  const shown = [...rivals, last].map(({ id, tip }) => `${id} (last change ${shownTime(tip.time)})`);
  const message = `several stores have written to ${location} side by side; choose the line to restore: ${shown.join(', ')}`;
  throw backupFailure('BACKUP_AMBIGUOUS', message, {
    lines: [...rivals, last].map(({ id }) => id).join(' '),
  });
}

/** The lines between which a restore of the last state has to choose, once `own` has been shipped. Empty if it need not. */
export function rivalLines({ branches }: Catalog, own: LineEnd): string[] {
  const ends = [...branches.filter(({ line }) => line !== own.line), own];
  const last = ends.reduce((one, other) => (beginOf(other) >= beginOf(one) ? other : one));
  const rivals = ends.filter((end) => end.line !== last.line && isRivalLine(end, last));
  return rivals.length === 0 ? [] : [...new Set([...rivals, last].map(({ line }) => line))].sort();
}

function isRivalLine(earlier: LineEnd, later: LineEnd): boolean {
  const [first, { begin, family, rival }] = [parseLine(earlier.line), parseLine(later.line)];
  return (
    earlier.tip.time > begin || first.begin === begin || first.begin === rival || first.family !== family
  );
}

function ranBeside(earlier: Branch, later: Branch, at: number): boolean {
  if (earlier.line !== later.line) return isRivalLine(earlier, later);
  const shared = new Set(earlier.steps.map(({ name }) => name));
  return at >= (later.steps.find(({ name }) => !shared.has(name))?.from.time ?? 0);
}

function beginOf({ line }: LineEnd): number {
  return parseLine(line).begin;
}
