/**
 * Decides from a listing and a store's progress where the store continues: on its timeline, or on a new one. Pure.
 *
 * A store records each state durably before it uploads the object that leads there, so it knows the tip of its timeline. A snapshot
 * of its volume that also knows the tip has the same history, and cannot be distinguished from it. Any other store forks.
 */
import { createHash } from 'node:crypto';

import { backupFailure } from '../base/failure.ts';
import { hasBackup, type Branch, type Catalog } from '../bucket/catalog.ts';
import {
  beginOf,
  CLOCK_SKEW_MS_MAX,
  lineName,
  linkName,
  nextState,
  ORIGIN,
  parseLine,
  parseLink,
  parseState,
  unchangedToken,
  type Link,
  type State,
} from '../format/names.ts';
import type { Parent, ShippingProgress } from '../format/progress.ts';
import { classify } from '../timelines/classify.ts';
import { conflictsWith } from '../timelines/conflicts.ts';
import { pathToFork } from '../timelines/restore-path.ts';

const DEPARTURES_MAX = 8;

export interface Writer {
  readonly progress: ShippingProgress;
  /** The sequence of the recorded state, unless a snapshot is pending. */
  readonly position: number;
  /** The id of the log, for a node of a cluster: any node may continue its timeline. */
  readonly logId: string | undefined;
  readonly directory: string | undefined;
  readonly now: number;
  /** The store's log has all commits after this sequence. */
  readonly historyAfter: number;
  /** Random, for a new timeline. */
  readonly token: string;
  /** Whether the object that leads to the tip has turned out to be unreadable. */
  readonly isTipLost?: boolean;
}

export interface Placement {
  readonly kind: 'needsSnapshot' | 'streaming';
  readonly line: string;
  /** The state from which the next object leads. */
  readonly head: State;
  /** Undefined while the timeline has no state in the bucket. */
  readonly branch: Branch | undefined;
  readonly progress: ShippingProgress;
  /** The sequence of `head`: the one that the store has recorded, the one in the tip's header, or a number. */
  readonly position: 'recorded' | 'ofTip' | number;
}

/** Throws `BACKUP_UNRELATED`. */
export function reconcile(catalog: Catalog, writer: Writer, location: string): Placement {
  const { progress, logId, directory, now, isTipLost = false } = writer;
  const { family, ofCluster } = familyIn(catalog, progress.family, logId, location);
  const line = ofCluster ?? progress.line;
  // A copy must not prune the timeline of its original, which may be idle for longer than the copy keeps anything.
  const isCopy = progress.directory !== undefined && progress.directory !== directory;
  const [branch, second] = catalog.branches.filter((each) => each.line === line);
  if (line === undefined || isCopy || isTipLost || second !== undefined) return fork(catalog, family, writer);

  const own: ShippingProgress = { ...(progress.line === line && progress), family, line, directory };
  const base = linksOf(own).find((link) => link.base !== undefined);
  const head = own.state === undefined ? (base?.base?.root ?? ORIGIN) : parseState(own.state);
  const isUploadingSnapshot = own.pending?.isSnapshot === true;
  const stay = (canStream: boolean): Placement => {
    const kind = canStream && !isUploadingSnapshot ? 'streaming' : 'needsSnapshot';
    return { kind, line, head, branch, progress: own, position: 'recorded' };
  };
  if (branch === undefined)
    return own.state === undefined
      ? stay(pathToFork(catalog, base) !== undefined)
      : fork(catalog, family, writer);

  const { tip } = branch;
  // Times never decrease along a timeline, so it cannot continue after the store's clock was reset.
  if (tip.time > now + CLOCK_SKEW_MS_MAX) return fork(catalog, family, writer);
  if (tip.id === head.id) return stay(true);
  if (tip.id === own.pending?.state || logId !== undefined)
    return { kind: 'streaming', line, head: tip, branch, progress: progressAt(own, tip), position: 'ofTip' };
  const isOwnLateUpload = isUploadingSnapshot && branch.isAbandoned && tip.index === head.index + 1;
  return isOwnLateUpload ? stay(false) : fork(catalog, family, writer);
}

/** The family under which a store ships, and the newest timeline of its cluster. Throws `BACKUP_UNRELATED`. */
export function familyIn(
  catalog: Catalog,
  recorded: string,
  logId: string | undefined,
  location: string,
): { readonly family: string; readonly ofCluster: string | undefined } {
  const lines = [...new Set(catalog.objects.map(({ line }) => line))].sort();
  const ofCluster =
    logId === undefined ? undefined : lines.findLast((line) => parseLine(line).writer === writerOf(logId));
  const family = ofCluster === undefined ? recorded : parseLine(ofCluster).family;
  if (!isUnrelated(catalog, family)) return { family, ofCluster };
  const advice =
    'to keep the data of this store, as after htkvctl copy, give it a new backup location. ' +
    "Moving its directory aside and restoring instead serves the backup's data, without any write of this store";
  throw backupFailure(
    'BACKUP_UNRELATED',
    `${location} already contains the backup of another store; ${advice}`,
  );
}

/** Whether the location has a backup, but none of this family. */
export function isUnrelated(catalog: Catalog, family: string): boolean {
  return hasBackup(catalog) && !catalog.objects.some(({ line }) => parseLine(line).family === family);
}

/** The progress once `state` is in the bucket. */
export function progressAt(progress: ShippingProgress, state: State): ShippingProgress {
  return { ...progress, state: state.id, pending: undefined, parent: undefined, links: undefined };
}

/** The links that may not be in the bucket yet. */
export function linksOf({ links = [] }: ShippingProgress): Link[] {
  return links.flatMap((name) => parseLink(name) ?? []);
}

/** The timelines that conflict once a store has shipped the state `tip`. */
export function conflictsOnceShipped(
  catalog: Catalog,
  { line, progress }: Placement,
  tip: State,
): readonly string[] {
  const own = { id: line, line, root: tip, tip, steps: [], snapshots: [], isAbandoned: false };
  const branches = [...catalog.branches.filter((branch) => branch.line !== line), own];
  branches.sort((one, other) => beginOf(one.line) - beginOf(other.line));
  const links = linksOf(progress).map((link) => ({ ...link, name: linkName(link), bytes: 0 }));
  return classify({ ...catalog, branches, links: [...catalog.links, ...links] }).conflicts;
}

/** A new timeline that begins at the store's last shipped state. */
export function fork(catalog: Catalog, family: string, writer: Writer): Placement {
  const { logId, directory, now, token } = writer;
  const newest = catalog.branches.at(-1);
  const { parent: origin, departures } = originOf(catalog, writer);
  const parent = newest && origin;
  // After all that the bucket has, whatever the clocks of other machines have said.
  const begin = catalog.objects.reduce(
    (time, { line, to }) => Math.max(time, to.time, beginOf(line) + 1),
    Math.max(now, parent === undefined ? 0 : beginOf(parent.line) + 1),
  );
  const name = { begin, family, writer: logId === undefined ? token : writerOf(logId) };
  const links = linksFor(lineName(name), parent, catalog, writer);
  // 0.4.0 ignores links, and learns of a conflict from the name. Its nodes would not recognise such a name as their own.
  const [rival] =
    logId === undefined
      ? conflictsWith(lineName(name), catalog.branches, [...catalog.links, ...links]).slice(-1)
      : [];
  const line = lineName({ ...name, rival: rival && beginOf(rival.line) });
  const progress = {
    family,
    line,
    directory,
    parent,
    departures,
    links: links.map((link) => linkName({ ...link, line })),
  };
  const root = links[0]?.base?.root;
  return root === undefined || parent?.base === undefined
    ? { kind: 'needsSnapshot', line, head: ORIGIN, branch: undefined, progress, position: 0 }
    : { kind: 'streaming', line, head: root, branch: undefined, progress, position: parent.base.sequence };
}

/**
 * A store that has shipped to another location meanwhile, if only by mistake, descends here from the state at which it left.
 * Its timeline there is newer than the writes that it has missed here, and would pass for their successor.
 */
function originOf(catalog: Catalog, writer: Writer): Pick<ShippingProgress, 'parent' | 'departures'> {
  const parent = parentOf(catalog, writer);
  const { departures } = writer.progress;
  const isHere = ({ line }: Parent): boolean => catalog.objects.some((object) => object.line === line);
  if (parent === undefined || isHere(parent) || writer.logId !== undefined) return { parent, departures };
  const earlier = departures ?? [];
  const departure = earlier.findLast(isHere);
  const all = [...earlier.filter((each) => each !== departure), { ...parent, base: undefined }];
  // If its timeline here was pruned, the oldest departure conflicts with all that can have followed.
  return {
    parent: departure ?? earlier[0] ?? parent,
    departures: all.toSpliced(1, all.length - DEPARTURES_MAX),
  };
}

/** Undefined if it is unknown, as for a store that was restored from a file. */
function parentOf(
  { branches }: Catalog,
  { progress, position, logId, isTipLost }: Writer,
): Parent | undefined {
  if (logId !== undefined) {
    const own = branches.findLast(({ line }) => parseLine(line).writer === writerOf(logId));
    return own === undefined ? progress.parent : { line: own.line, state: own.tip.id };
  }
  const { line, state, pending } = progress;
  const last = pending?.state ?? state;
  const own = branches.filter((branch) => branch.line === line);
  if (line === undefined || last === undefined || (state === undefined && own.length === 0))
    return progress.parent;
  const plain = { line, state: last };
  const [branch, second] = own;
  if (branch === undefined || second !== undefined || isTipLost === true) return plain;
  if (
    pending !== undefined &&
    [branch.root, ...branch.steps.map(({ to }) => to)].some(({ id }) => id === last)
  )
    return { ...plain, base: { sequence: pending.sequence, until: undefined } };
  if (state === undefined || pending?.isSnapshot === true) return plain;
  return { line, state, pending: pending?.state, base: { sequence: position, until: undefined } };
}

/** The fork comes first. */
function linksFor(
  line: string,
  parent: Parent | undefined,
  catalog: Catalog,
  { progress, directory, now, token, historyAfter }: Writer,
): Link[] {
  const { branches, links } = catalog;
  const supersede = ({ line: other, tip }: Pick<Branch, 'line' | 'tip'>): Link => ({
    kind: 'superseded',
    line,
    other,
    state: tip,
  });
  const replaceAll = (): Link[] =>
    [...new Set([...conflictsWith(line, branches, links), ...branches.slice(-1)])].map(supersede);
  if (parent === undefined) return replaceAll();

  const { base, pending, isFromFile = false } = parent;
  const plain: Link = { kind: 'fork', line, other: parent.line, state: parseState(parent.state) };
  const rivals = conflictsWith(line, branches, [...links, plain]);
  const givenUp = [
    ...(parent.listed ?? []).filter((tip) => rivals.some((rival) => rival.line === tip.line)),
    ...(pending === undefined ? [] : [{ line: parent.line, state: pending }]),
  ].map((tip) => ({ line: tip.line, tip: parseState(tip.state) }));
  const replaced = (isFromFile ? rivals : givenUp).map(supersede);
  // Going back on purpose is a change, even without a write.
  const isRollback = replaced.length > 0 || base?.until !== undefined;
  // An original whose timeline a snapshot of its volume has taken must not give way to that copy.
  const isOriginal = progress.line !== undefined && progress.directory === directory;
  const root = nextState(ORIGIN, now, isRollback || isOriginal ? token : unchangedToken(token));
  const based = { ...plain, base: { until: base?.until, root } };
  const canStream =
    base !== undefined &&
    base.sequence >= historyAfter &&
    // Replaying the parent would undo a reset of the store's clock.
    (base.until ?? plain.state.time) <= now + CLOCK_SKEW_MS_MAX &&
    pathToFork(catalog, based) !== undefined;
  return isFromFile && !canStream ? replaceAll() : [canStream ? based : plain, ...replaced];
}

function writerOf(logId: string): string {
  return `log${createHash('sha256').update(logId).digest('hex').slice(0, 12)}`;
}
