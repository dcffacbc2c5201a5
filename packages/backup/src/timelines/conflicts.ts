/** Which timelines have commits that a later one neither contains nor has replaced on purpose. Pure. */
import type { Branch, Catalog } from '../bucket/catalog.ts';
import { beginOf, CLOCK_SKEW_MS_MAX, isUnchanged, parseLine, type Link } from '../format/names.ts';
import { pathToFork } from './restore-path.ts';

export type BranchEnd = Pick<Branch, 'line' | 'tip' | 'isAbandoned'>;

/** The branches of other timelines that conflict with `line`. */
export function conflictsWith<End extends BranchEnd>(
  line: string,
  ends: readonly End[],
  links: readonly Link[],
): End[] {
  const byLine = Map.groupBy(links, (link) => link.line);
  const inherited: Link[] = [];
  let oldest = line;
  for (let next: string | undefined = line; next !== undefined;) {
    oldest = next;
    const own = byLine.get(oldest) ?? [];
    inherited.push(...own);
    next = own.find(({ kind }) => kind === 'fork')?.other;
  }
  const [known, branches] = [
    Map.groupBy(inherited, ({ other }) => other),
    Map.groupBy(ends, (end) => end.line),
  ];
  return ends.filter((end) => {
    if (end.line === line) return false;
    const states = known.get(end.line)?.map(({ state }) => state);
    if (states === undefined) return conflictsByName(end, oldest);
    // A link may name a state whose upload has failed, or whose object is lost.
    const index = branches.get(end.line)?.length === 1 ? end.tip.index - Number(end.isAbandoned) : Infinity;
    return !states.some((state) => state.id === end.tip.id || state.index > index);
  });
}

/** The timelines between which a restore of the latest state has to choose, once `own` is shipped. Empty if there is no conflict. */
export function conflictingLines(
  { branches, links }: Pick<Catalog, 'branches'> & { readonly links: readonly Link[] },
  own?: BranchEnd,
): string[] {
  const known = own === undefined ? branches : [...branches.filter(({ line }) => line !== own.line), own];
  const sorted = known.toSorted((one, other) => beginOf(one.line) - beginOf(other.line));
  const ends = withoutRedundant({ branches: sorted, links }).branches;
  const last = ends.at(-1);
  if (last === undefined) return [];
  const all = [...conflictsWith(last.line, ends, links), ...ends.filter(({ line }) => line === last.line)];
  return all.length === 1 ? [] : [...new Set(all.map(({ line }) => line))].sort();
}

/**
 * Leaves out the timelines, other than `kept`, that conflict although they have no commit of their own, such as that of a failed
 * rollout. Their parents have all of their writes.
 */
export function withoutRedundant<
  Listing extends { readonly branches: readonly BranchEnd[]; readonly links: readonly Link[] },
>(listing: Listing, ...kept: (string | undefined)[]): Listing {
  const { links } = listing;
  const forks = new Map(links.filter(({ kind }) => kind === 'fork').map((link) => [link.line, link]));
  let { branches } = listing;
  // The first pass spares those that only conflict with older timelines without commits, so the newest one remains.
  for (const isFirstPass of [true, false]) {
    const needed = new Set(kept);
    for (const end of branches.toReversed()) {
      const fork = forks.get(end.line);
      const isRedundant =
        isUnchanged(end.tip) &&
        !needed.has(end.line) &&
        fork?.base !== undefined &&
        branches.every((other) => other === end || other.line !== end.line) &&
        branches.some(({ line, tip }) => line === fork.other && tip.index >= fork.state.index) &&
        conflictsWith(end.line, branches, links).some(
          ({ line, tip }) => !isFirstPass || !isUnchanged(tip) || beginOf(line) > beginOf(end.line),
        );
      if (isRedundant) branches = branches.filter((other) => other !== end);
      else needed.add(fork?.other);
    }
  }
  return { ...listing, branches };
}

/**
 * Leaves out the newest timelines if they have no commit of their own and are dated in the future. Their parents have the same writes,
 * and also the entries that the wrong clock has expired.
 */
export function withoutIdleFuture(catalog: Catalog, now: number): Catalog {
  const last = catalog.branches.at(-1);
  if (last === undefined || !isUnchanged(last.tip) || last.tip.time <= now + CLOCK_SKEW_MS_MAX)
    return catalog;
  const rest = { ...catalog, branches: catalog.branches.slice(0, -1) };
  const fork = catalog.links.find(({ kind, line }) => kind === 'fork' && line === last.line);
  return pathToFork(rest, fork) === undefined ? catalog : withoutIdleFuture(rest, now);
}

/** Where the links end, because an ancestor was deleted or was written by 0.4.0, only its name is left to decide by. */
function conflictsByName({ line, tip }: BranchEnd, ancestor: string): boolean {
  const [own, { begin, family, rival }] = [parseLine(line), parseLine(ancestor)];
  return own.begin >= begin || tip.time > begin || own.begin === rival || own.family !== family;
}

/** The other branches that have commits which a store restored from `branch` lacks. */
export function givenUpBy({ branches, links }: Catalog, branch: Branch): Branch[] {
  const siblings = branches.filter((other) => other !== branch && other.line === branch.line);
  return [...conflictsWith(branch.line, branches, links), ...siblings];
}
