/** What a state is restored from: a snapshot, and changes that may lead through the ancestors of its timeline. Pure. */
import type { Branch, Catalog, Snapshot, Step, StoredLink } from '../bucket/catalog.ts';
import type { Link, State } from '../format/names.ts';

/** The commits of a branch up to the state `end`, without those after the time `until`. */
export interface Stretch {
  readonly branch: Branch;
  readonly end: State;
  readonly until: number;
}

export interface RestorePath {
  readonly snapshot: Snapshot;
  /** Oldest first. The first one contains the snapshot. */
  readonly stretches: readonly Stretch[];
  /** The links between the stretches. */
  readonly forks: readonly StoredLink[];
}

/** The path from the newest usable snapshot; undefined if there is none. */
export function pathTo(
  catalog: Catalog,
  last: Stretch,
  isUsable: (snapshot: Snapshot) => boolean,
): RestorePath | undefined {
  const stretches: Stretch[] = [];
  const forks: StoredLink[] = [];
  for (let stretch: Stretch | undefined = last; stretch !== undefined;) {
    const { branch, end, until }: Stretch = stretch;
    stretches.unshift(stretch);
    const snapshot = branch.snapshots.findLast(
      (each) => each.state.index <= end.index && each.state.time <= until && isUsable(each),
    );
    if (snapshot !== undefined) return { snapshot, stretches, forks };
    const fork = baseOf(catalog, branch);
    if (fork === undefined) break;
    forks.unshift(fork);
    stretch = stretchOf(catalog, fork);
  }
  return undefined;
}

/** As {@link pathTo}, if the listing has all of its objects. */
export function intactPathTo(
  catalog: Catalog,
  last: Stretch,
  isUsable: (snapshot: Snapshot) => boolean = isComplete,
): RestorePath | undefined {
  const path = pathTo(catalog, last, isUsable);
  return path !== undefined && stepsOf(path).every(({ kind }) => kind === 'changes') ? path : undefined;
}

/** The steps that follow the snapshot of a path. */
export function stepsOf({ snapshot, stretches }: RestorePath): Step[] {
  return stretches.flatMap(({ branch, end }, index) => {
    const start = index === 0 ? snapshot.state : branch.root;
    return branch.steps.filter(({ from, to }) => to.index > start.index && from.index < end.index);
  });
}

/** The intact path to the commit at which a timeline without a first snapshot has forked. */
export function pathToFork(catalog: Catalog, fork: Link | undefined): RestorePath | undefined {
  const stretch = fork && stretchOf(catalog, fork);
  return stretch && intactPathTo(catalog, stretch);
}

/** The link that defines the first state of a branch, if that has no snapshot. */
export function baseOf({ links }: Catalog, { line, root }: Branch): StoredLink | undefined {
  return links.find((link) => link.line === line && link.base?.root.id === root.id);
}

/** What `branches` need of other timelines to restore every time since `keptFrom`: by timeline, the index of the first state. */
export function dependenciesOf(
  catalog: Catalog,
  branches: readonly Branch[],
  keptFrom: number,
): Map<string, number> {
  const needed = new Map<string, number>();
  for (const branch of branches) {
    // Not only intact paths: a listing that overlaps a merge may show holes.
    const path = pathTo(catalog, { branch, end: branch.tip, until: keptFrom }, isComplete);
    if (path === undefined) continue;
    for (const [index, { other }] of path.forks.entries())
      needed.set(other, Math.min(index === 0 ? path.snapshot.state.index : 0, needed.get(other) ?? Infinity));
  }
  return needed;
}

/** A state within merged changes has no name in the listing, so a replay has to confirm it. */
export function branchWith({ branches }: Catalog, line: string, { id, index }: State): Branch | undefined {
  const own = branches.filter((branch) => branch.line === line);
  return (
    own.find(({ root, steps }) => root.id === id || steps.some(({ to }) => to.id === id)) ??
    own.find(({ steps }) => steps.some(({ from, to }) => from.index < index && index < to.index))
  );
}

export function isComplete({ missing }: Snapshot): boolean {
  return missing === undefined;
}

function stretchOf(catalog: Catalog, { other, state, base }: Link): Stretch | undefined {
  const branch = branchWith(catalog, other, state);
  return branch && base && { branch, end: state, until: base.until ?? Infinity };
}
