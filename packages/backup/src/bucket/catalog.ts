/** What a listing says: the histories in a bucket, each a path of states from its oldest to its newest. Pure. */
import {
  abandonedName,
  beginOf,
  changesName,
  isOfCluster,
  isRevocation,
  leaseTime,
  ORIGIN,
  parseAbandoned,
  parseClaim,
  parseLink,
  parseMisdated,
  parseName,
  RELEASED_BYTES,
  snapshotName,
  type ClaimName,
  type Link,
  type Misdated,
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
  /** Whether the tip is an abandoned upload whose replacement has not arrived. */
  readonly isAbandoned: boolean;
}

export interface StoredLink extends Link {
  readonly name: string;
  readonly bytes: number;
}

export interface Catalog {
  readonly objects: readonly StoredObject[];
  /** Oldest first. */
  readonly branches: readonly Branch[];
  readonly links: readonly StoredLink[];
  /** By the names of their records. */
  readonly abandoned: ReadonlyMap<string, Span>;
  readonly misdated: readonly Misdated[];
  /** The dates of the leases of restores, by their names. */
  readonly leases: ReadonlyMap<string, number>;
  /** Those that are not released. */
  readonly claims: readonly ClaimName[];
  readonly revocations: ReadonlySet<string>;
}

export function catalogOf(listing: Iterable<readonly [name: string, bytes: number]>): Catalog {
  const objects: StoredObject[] = [];
  const leases = new Map<string, number>();
  const links: StoredLink[] = [];
  const abandoned = new Map<string, Span>();
  const misdated: Misdated[] = [];
  const claims: ClaimName[] = [];
  const revocations = new Set<string>();
  for (const [name, bytes] of listing) {
    const parsed = parseName(name);
    if (parsed !== undefined) {
      objects.push({ ...parsed, bytes });
      continue;
    }
    const [time, link, span] = [leaseTime(name), parseLink(name), parseAbandoned(name)];
    if (time !== undefined) leases.set(name, time);
    if (link !== undefined) links.push({ ...link, name, bytes });
    if (span !== undefined) abandoned.set(name, span);
    const dates = parseMisdated(name);
    if (dates !== undefined) misdated.push(dates);
    const claim = parseClaim(name);
    if (claim !== undefined && bytes !== RELEASED_BYTES) claims.push(claim);
    if (isRevocation(name)) revocations.add(name);
  }
  const branches = [...Map.groupBy(objects, ({ line }) => line)]
    .flatMap(([line, own]) => branchesOf(line, withoutLateUploads(own, abandoned, links), abandoned))
    .sort((one, other) => beginOf(one.line) - beginOf(other.line));
  return { objects, leases, links, abandoned, misdated, branches, claims, revocations };
}

/** False for a location that is empty, or has only what unfinished first snapshots have left. */
export function hasBackup({ objects, branches }: Catalog): boolean {
  return branches.length > 0 || objects.some(({ from }) => from.id !== ORIGIN.id);
}

/** The name of the snapshot of a state that has none, as far as its parts tell it. */
export function missingSnapshot({ objects }: Catalog, line: string, state: State): string {
  const last = objects.findLast(({ kind, to }) => kind === 'part' && to.id === state.id);
  return snapshotName(last ?? { line, from: state, to: state }, (last?.part ?? 0) + 1, 'snapshot');
}

/** Leaves out the abandoned uploads of a timeline that have arrived after all, if they are incomplete or were replaced. */
function withoutLateUploads(
  objects: readonly StoredObject[],
  abandoned: Catalog['abandoned'],
  links: readonly Link[],
): readonly StoredObject[] {
  if (abandoned.size === 0) return objects;
  const snapshots = snapshotsOf(objects);
  const isLate = (object: StoredObject): boolean =>
    object.kind !== 'part' && abandoned.has(abandonedName(object));
  const complete = objects.filter(
    (object) =>
      !(object.kind === 'snapshot' && isLate(object) && snapshots.get(object.to.id)?.missing !== undefined),
  );
  const steps = complete.filter(({ kind }) => kind !== 'part');
  const isReplaced = ({ to }: Span): boolean =>
    !steps.some(({ from }) => from.id === to.id) &&
    !links.some(({ state, base }) => base !== undefined && state.id === to.id) &&
    steps.some(
      (other) => other.to.index >= to.index && (isLate(other) ? other.to.id > to.id : other.to.id !== to.id),
    );
  return complete.filter((object) => !(isLate(object) && isReplaced(object)));
}

function branchesOf(
  line: string,
  objects: readonly StoredObject[],
  abandoned: Catalog['abandoned'],
): Branch[] {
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
    const last = arriving.get(tip.id);
    const isAbandoned = last !== undefined && abandoned.has(abandonedName(last));
    branches.push({
      id: `${line}.${tip.id.slice(-12)}`,
      line,
      root,
      tip,
      steps,
      snapshots: own,
      isAbandoned,
    });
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
