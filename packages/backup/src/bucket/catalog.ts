/** What a listing says: the histories in a bucket, each a path of states from its oldest to its newest. Pure. */
import {
  changesName,
  isOfCluster,
  leaseTime,
  ORIGIN,
  parseName,
  snapshotName,
  type ObjectName,
  type Span,
  type State,
} from '../format/names.ts';

export interface StoredObject extends ObjectName {
  readonly bytes: number;
}

/** From one state to the next. A `gap` has no commits, only a snapshot at its end; a `missing` step is a lost object. */
export interface Step extends Span {
  readonly kind: 'changes' | 'gap' | 'missing';
  readonly name: string;
  readonly bytes: number;
}

export interface Snapshot {
  readonly state: State;
  /** The object that was written last. */
  readonly name: string;
  readonly parts: readonly StoredObject[];
  /** The first part that is not listed. */
  readonly missing: string | undefined;
}

/** One history. A line has several if two copies of a store have both continued it. */
export interface Branch {
  /** The line, and if that has forked, the token of the tip. */
  readonly id: string;
  readonly line: string;
  readonly root: State;
  readonly tip: State;
  /** In order, from `root` to `tip`. */
  readonly steps: readonly Step[];
  /** Oldest first. */
  readonly snapshots: readonly Snapshot[];
}

export interface Catalog {
  readonly objects: readonly StoredObject[];
  readonly branches: readonly Branch[];
  /** The times at which running restores began, by the names of their leases. */
  readonly leases: ReadonlyMap<string, number>;
}

export function catalogOf(listing: Iterable<readonly [name: string, bytes: number]>): Catalog {
  const objects: StoredObject[] = [];
  const leases = new Map<string, number>();
  for (const [name, bytes] of listing) {
    const [parsed, time] = [parseName(name), leaseTime(name)];
    if (parsed !== undefined) objects.push({ ...parsed, bytes });
    if (time !== undefined) leases.set(name, time);
  }
  const lines = Map.groupBy(objects, ({ line }) => line);
  return { objects, leases, branches: [...lines].flatMap(([line, own]) => branchesOf(line, own)) };
}

/** The name of the snapshot of a state that has none, as far as its parts tell it. */
export function missingSnapshot({ objects }: Catalog, line: string, state: State): string {
  const last = objects.findLast(({ kind, to }) => kind === 'part' && to.id === state.id);
  return snapshotName(last ?? { line, from: state, to: state }, (last?.part ?? 0) + 1, 'snapshot');
}

function branchesOf(line: string, objects: readonly StoredObject[]): Branch[] {
  const whole = objects.filter(({ kind }) => kind !== 'part');
  const edges = whole.filter(({ from, to }) => from.id !== to.id);
  const continued = new Set(edges.map(({ from }) => from.id));
  const ends = new Map(whole.filter(({ to }) => !continued.has(to.id)).map(({ to }) => [to.id, to]));
  // Where merged changes and their originals lead to one state, the longest step is taken.
  const longestLast = edges.toSorted((one, other) => other.from.index - one.from.index);
  const arriving = new Map(longestLast.map((edge) => [edge.to.id, edge]));
  const snapshots = snapshotsOf(objects);
  const tips = [...ends.values()].sort((one, other) => other.index - one.index || other.time - one.time);
  const branches: Branch[] = [];
  for (let tip = tips.shift(); tip !== undefined; tip = tips.shift()) {
    const steps: Step[] = [];
    let root = tip;
    for (;;) {
      const step = stepTo(root, arriving.get(root.id), tips);
      if (step === undefined) break;
      steps.push(step);
      root = step.from;
    }
    // What came before a gap was pruned.
    if (steps.at(-1)?.kind === 'gap' && !snapshots.has(root.id)) root = steps.pop()!.to;
    steps.reverse();
    const own = [root, ...steps.map(({ to }) => to)].flatMap(({ id }) => snapshots.get(id) ?? []);
    branches.push({ id: `${line}.${tip.id.slice(-12)}`, line, root, tip, steps, snapshots: own });
  }
  // A node that has lost its turn may have added a step, whose commits the next node has shipped again.
  if (branches.length > 1 && !isOfCluster(line)) return branches;
  return branches.slice(0, 1).map((branch) => ({ ...branch, id: line }));

  /** Where no object leads to a state, but an older part of the line ends, one is lost. That end is taken out of `open`. */
  function stepTo(state: State, edge: StoredObject | undefined, open: State[]): Step | undefined {
    if (edge?.from.id === ORIGIN.id) return undefined;
    if (edge !== undefined) return { ...edge, kind: edge.kind === 'changes' ? 'changes' : 'gap' };
    const older = open.findIndex(({ index }) => index < state.index);
    if (older < 0) return undefined;
    const span = { line, from: open.splice(older, 1)[0]!, to: state };
    const part = objects.findLast(
      ({ kind, from, to }) => kind === 'part' && from.id === span.from.id && to.id === state.id,
    );
    const name = part === undefined ? changesName(span) : snapshotName(span, part.part + 1, 'snapshot');
    return { ...span, kind: 'missing', name, bytes: 0 };
  }
}

/** By the id of their state. */
function snapshotsOf(objects: readonly StoredObject[]): Map<string, Snapshot> {
  const byName = new Map(objects.map((object) => [object.name, object]));
  const snapshots = new Map<string, Snapshot>();
  for (const last of objects) {
    if (last.kind !== 'snapshot') continue;
    const names = Array.from({ length: last.part }, (_, part) => snapshotName(last, part, 'part'));
    const parts = names.flatMap((name) => byName.get(name) ?? []);
    const missing = names.find((name) => !byName.has(name));
    snapshots.set(last.to.id, { state: last.to, name: last.name, parts, missing });
  }
  return snapshots;
}
