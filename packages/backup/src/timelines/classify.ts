/** Gives each timeline of a listing one status, by which shipping, pruning, listing and restoring decide. Pure. */
import type { Catalog } from '../bucket/catalog.ts';
import { beginOf, CLOCK_SKEW_MS_MAX, isUnchanged } from '../format/names.ts';
import { conflictsWith, givenUpBy } from './conflicts.ts';
import { pathToFork } from './restore-path.ts';

/** `docs/internals/timelines.md` defines them. */
export type Status = 'conflicting' | 'current' | 'idle' | 'superseded' | 'continued';

/** A catalog without the branches of idle timelines. */
export interface Timelines extends Catalog {
  readonly statuses: ReadonlyMap<string, Status>;
  /** The timelines between which a restore of the latest state has to choose. Empty if there is no conflict. */
  readonly conflicts: readonly string[];
}

interface Viewpoint {
  /** Timelines whose branches the caller needs, even if they are idle. */
  readonly kept?: readonly (string | undefined)[];
  /** Without it, no timeline counts as dated in the future. */
  readonly now?: number;
}

export function classify(catalog: Catalog, { kept = [], now = Infinity }: Viewpoint = {}): Timelines {
  const { links } = catalog;
  const needed = withoutRedundant(catalog, kept);
  const ends = (kept.length === 0 ? needed : withoutRedundant(needed, [])).branches;
  const last = ends.at(-1);
  const rivals = last === undefined ? [] : [...givenUpBy({ ...catalog, branches: ends }, last), last];
  const conflicts = rivals.length < 2 ? [] : [...new Set(rivals.map(({ line }) => line))].sort();
  const { branches } = withoutIdleFuture(needed, now);
  const active = new Set(branches.map(({ line }) => line));
  const superseded = new Set(links.flatMap(({ kind, other }) => (kind === 'superseded' ? other : [])));
  const statusOf = (line: string): Status => {
    if (conflicts.includes(line)) return 'conflicting';
    if (line === branches.at(-1)?.line) return 'current';
    if (!active.has(line)) return 'idle';
    return superseded.has(line) ? 'superseded' : 'continued';
  };
  const statuses = new Map(catalog.branches.map(({ line }) => [line, statusOf(line)]));
  return { ...catalog, branches, statuses, conflicts };
}

/** Without the timelines that conflict although they have no commit of their own, such as that of a failed rollout. */
function withoutRedundant(catalog: Catalog, kept: readonly (string | undefined)[]): Catalog {
  const { links } = catalog;
  const forks = new Map(links.filter(({ kind }) => kind === 'fork').map((link) => [link.line, link]));
  let { branches } = catalog;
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
  return { ...catalog, branches };
}

/** The parent of a future-dated timeline without commits has the same writes, and also the entries that the wrong clock has expired. */
function withoutIdleFuture(catalog: Catalog, now: number): Catalog {
  const last = catalog.branches.at(-1);
  if (last === undefined || !isUnchanged(last.tip) || last.tip.time <= now + CLOCK_SKEW_MS_MAX)
    return catalog;
  const rest = { ...catalog, branches: catalog.branches.slice(0, -1) };
  const fork = catalog.links.find(({ kind, line }) => kind === 'fork' && line === last.line);
  return pathToFork(rest, fork) === undefined ? catalog : withoutIdleFuture(rest, now);
}
