/** Which whole timelines may be deleted, and in which order. Pure. */
import type { Catalog } from '../bucket/catalog.ts';
import { beginOf, isHold, isUnchanged, misdatedName } from '../format/names.ts';
import type { Timelines } from './classify.ts';
import { dependenciesOf, intactPathTo } from './restore-path.ts';

export const KEEP_MS: number = 7 * 86_400_000;
/** A lease of this age has expired, and so has an unfinished first snapshot. */
export const CRASHED_AFTER_MS = 86_400_000;

/** The timelines that no time since `keptFrom` needs, in the order of deletion. None during a conflict, or if the latest state is damaged. */
export function expiredLines(catalog: Timelines, keptFrom: number, now: number): string[] {
  const { branches, objects, links } = catalog;
  if (catalog.conflicts.length > 0 || (branches.length > 0 && !canRestoreLatest(catalog))) return [];
  const kept = branches.filter(({ line, tip }) => {
    // A timeline has the store's state until a successor with writes begins. One without may be a copy of a running store.
    const next = branches.find((other) => beginOf(other.line) > beginOf(line) && !isUnchanged(other.tip));
    return next === undefined || Math.max(tip.time, Math.min(beginOf(next.line), next.root.time)) > keptFrom;
  });
  const finished = new Set(branches.map(({ line }) => line));
  const unfinished = [...objects, ...links].filter(
    (each) =>
      !finished.has(each.line) &&
      ('to' in each ? each.to.time : beginOf(each.line)) > Math.min(keptFrom, now - CRASHED_AFTER_MS),
  );
  const needed = new Set([
    ...[...kept, ...unfinished].map(({ line }) => line),
    ...dependenciesOf(catalog, kept, keptFrom).keys(),
  ]);
  // A timeline without writes may conflict if it outlives its parent. A redundant one has no branch here.
  const written = new Set(branches.filter(({ tip }) => !isUnchanged(tip)).map(({ line }) => line));
  for (const { line, other } of links.toReversed())
    if (needed.has(line) && !written.has(line)) needed.add(other);
  // The successors of a held timeline stay too, or its last state would pass for the state at their times.
  const held = links.filter(({ line }) => isHold(line) && needed.has(line));
  const expired = linesOf(catalog).filter(
    (line) =>
      !needed.has(line) && !(finished.has(line) && held.some(({ other }) => beginOf(other) < beginOf(line))),
  );
  return [
    ...expired.filter((line) => !finished.has(line)).toReversed(),
    ...expired.filter((line) => finished.has(line)),
  ];
}

/** Also those that have nothing to restore. Oldest first. */
export function linesOf({ objects, links }: Catalog): string[] {
  return [...new Set([...objects, ...links].map(({ line }) => line))].sort(
    (one, other) => beginOf(one) - beginOf(other),
  );
}

export function canRestoreLatest(catalog: Catalog): boolean {
  const branch = catalog.branches.at(-1);
  return (
    branch !== undefined && intactPathTo(catalog, { branch, end: branch.tip, until: Infinity }) !== undefined
  );
}

/** The objects of a timeline. Its tip and its links come last, so that an interrupted deletion causes no conflict. */
export function deletionOrder(
  { objects, abandoned, misdated, links }: Catalog,
  line: string,
): { readonly name: string; readonly bytes: number }[] {
  const own = objects
    .filter((object) => object.line === line)
    .sort((one, other) => one.to.index - other.to.index || other.part - one.part);
  const records = [
    ...Array.from(abandoned, ([name, span]) => ({ ...span, name, bytes: 0 })),
    ...misdated.map((dates) => ({ ...dates, name: misdatedName(dates), bytes: 0 })),
    ...links,
  ];
  return [...own, ...records.filter((record) => record.line === line)];
}

/** Whether a lease with the date `time` still counts. */
export function isLeaseLive(time: number, now: number): boolean {
  return Math.abs(now - time) < CRASHED_AFTER_MS;
}
