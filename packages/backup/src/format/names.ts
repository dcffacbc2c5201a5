/**
 * The names of a backup's objects. One listing tells the whole history, since each name says from which state of the store
 * to which the object leads:
 *
 * ```
 * <line>/<from>_<to>.changes          the commits between two states
 * <line>/<from>_<to>.<n>.part         a part of a snapshot of the state `to`
 * <line>/<from>_<to>.<n>.snapshot     written after its n parts; if `from` is not `to`, the commits between them are lost
 * <line>/<from>_<to>.abandoned        the writer has given up this upload, which may still arrive
 * <line>/<other>_<state>.fork         the timeline descends from that state of another one
 * <line>/<other>_<state>.superseded   the timeline replaces another one on purpose, up to that state
 * <line>/<time>_<time>.misdated       the commits with these dates were made earlier, while the clock was ahead
 * shipping-<holder>-<run>-<n>-<life>  the claim of the store that ships
 * ```
 *
 * Every state has a random token, so two copies of a store never write different histories under one name.
 */
import { randomBytes } from 'node:crypto';

/** The store after one commit. */
export interface State {
  /** Counts the states of a line. */
  readonly index: number;
  /** No commit up to this state is later, and the time never goes back along a line. */
  readonly time: number;
  /** Its name, which has both numbers and the token. */
  readonly id: string;
}

export interface Span {
  readonly line: string;
  readonly from: State;
  readonly to: State;
}

export interface ObjectName extends Span {
  readonly name: string;
  readonly kind: 'changes' | 'part' | 'snapshot';
  /** The number of a part, or how many parts a snapshot has. */
  readonly part: number;
}

export interface Line {
  /** When it began; later than all that the bucket had by then. */
  readonly begin: number;
  /** The same for all stores that descend from one, by copies and restores. */
  readonly family: string;
  /** Random; for a cluster, `log` and a hash of the id of its log. */
  readonly writer: string;
  /** For a copy that was out of date when it began: the `begin` of the line whose later commits it lacks. */
  readonly rival?: number | undefined;
}

/** How the timeline `line` relates to a state of an earlier one. */
export interface Link {
  readonly kind: 'fork' | 'superseded';
  readonly line: string;
  readonly other: string;
  readonly state: State;
  /** Set if `line` begins without a snapshot: its state `root` equals `state`, without the commits after the time `until`. */
  readonly base?: { readonly until: number | undefined; readonly root: State } | undefined;
}

/** The commits of `line` that are dated after `from`, up to `to`, were really made earlier. */
export interface Misdated {
  readonly line: string;
  readonly from: number;
  readonly to: number;
}

export interface ClaimName {
  readonly name: string;
  readonly holder: string;
  readonly run: string;
  /** For how long it lasts without a renewal. */
  readonly lifeMs: number;
}

/** The size of a claim that was released where it could not be deleted. */
export const RELEASED_BYTES = 1;

/** A time that is further in the future comes from a wrong clock. */
export const CLOCK_SKEW_MS_MAX = 60_000;

const STATE = String.raw`\d{12}-\d{1,16}-[0-9a-f]{12}`;
const LINE = String.raw`\d{13,16}-[0-9a-f]{12}-(?:log)?[0-9a-f]{12}(?:-\d{1,16})?`;
const NAME = new RegExp(String.raw`^(${LINE})/(${STATE})_(${STATE})\.(?:changes|(\d{6})\.(part|snapshot))$`);
const LINK = new RegExp(
  String.raw`^(${LINE})/(${LINE})_(${STATE})(?:_(\d{1,16}|all)_(${STATE}))?\.(fork|superseded)$`,
);
const ABANDONED = new RegExp(String.raw`^(${LINE})/(${STATE})_(${STATE})\.abandoned$`);
const MISDATED = new RegExp(String.raw`^(${LINE})/(\d{1,16})_(\d{1,16})\.misdated$`);
/** Begins the token of a state that has only bookkeeping since its timeline forked. */
const UNCHANGED = '000000';
/** In place of the writer in the name of a hold. No token begins like it. */
const HOLD = '000000000000';
const LEASE = /^restoring-(\d+)-[0-9a-f]{12}$/;
const CLAIM = /^shipping-([0-9a-f]{12})-([0-9a-f]{12})-[0-9a-f]{12}-(\d{1,6})$/;
const REVOKED = '.revoked';

/** Before the first snapshot of each line. */
export const ORIGIN: State = parseState('000000000000-0-000000000000');

export function newToken(): string {
  const token = randomBytes(6).toString('hex');
  return token.startsWith(UNCHANGED) ? newToken() : token;
}

export function unchangedToken(token: string = newToken()): string {
  return UNCHANGED + token.slice(UNCHANGED.length);
}

/** Whether a state has the same data as the one at which its timeline forked. */
export function isUnchanged({ index, id }: State): boolean {
  return index > 0 && id.slice(-12).startsWith(UNCHANGED);
}

export function nextState(before: State, time: number, token: string = newToken()): State {
  const index = String(before.index + 1).padStart(12, '0');
  return parseState(`${index}-${Math.max(before.time, Math.floor(time))}-${token}`);
}

export function parseState(id: string): State {
  const [index, time] = id.split('-');
  return { index: Number(index), time: Number(time), id };
}

export function lineName({ begin, family, writer, rival }: Line): string {
  const name = `${String(Math.floor(begin)).padStart(13, '0')}-${family}-${writer}`;
  return rival === undefined ? name : `${name}-${rival}`;
}

export function parseLine(name: string): Line {
  const [begin, family = '', writer = '', rival] = name.split('-');
  return { begin: Number(begin), family, writer, rival: rival === undefined ? undefined : Number(rival) };
}

/** Orders timelines: each begins after all that its writer found in the bucket. */
export function beginOf(line: string): number {
  return Number.parseInt(line, 10);
}

/** The nodes of a cluster all have one history, so their line cannot fork. */
export function isOfCluster(line: string): boolean {
  return parseLine(line).writer.startsWith('log');
}

/**
 * Releases up to 0.9.0 wrote holds: timelines that have only forks. Pruning keeps the timelines that a hold forks from, until
 * its begin has expired and is a day old.
 */
export function isHold(line: string): boolean {
  return parseLine(line).writer === HOLD;
}

export function changesName({ line, from, to }: Span): string {
  return `${line}/${from.id}_${to.id}.changes`;
}

export function snapshotName({ line, from, to }: Span, part: number, kind: 'part' | 'snapshot'): string {
  return `${line}/${from.id}_${to.id}.${String(part).padStart(6, '0')}.${kind}`;
}

/** Undefined for an object that is no part of a line. */
export function parseName(name: string): ObjectName | undefined {
  const [, line, from, to, part = '0', kind = 'changes'] = NAME.exec(name) ?? [];
  if (line === undefined) return undefined;
  const states = { from: parseState(from!), to: parseState(to!) };
  return { name, line, ...states, kind: kind as ObjectName['kind'], part: Number(part) };
}

export function linkName({ kind, line, other, state, base }: Link): string {
  return `${line}/${other}_${state.id}${base === undefined ? '' : `_${base.until ?? 'all'}_${base.root.id}`}.${kind}`;
}

/** A link must point to an earlier timeline, so links form no cycle. */
export function parseLink(name: string): Link | undefined {
  const [, line, other = '', state = '', until, root, kind] = LINK.exec(name) ?? [];
  if (line === undefined || beginOf(other) >= beginOf(line)) return undefined;
  const base =
    root === undefined
      ? undefined
      : { until: until === 'all' ? undefined : Number(until), root: parseState(root) };
  return { kind: kind as Link['kind'], line, other, state: parseState(state), base };
}

export function abandonedName({ line, from, to }: Span): string {
  return `${line}/${from.id}_${to.id}.abandoned`;
}

export function parseAbandoned(name: string): Span | undefined {
  const [, line, from = '', to = ''] = ABANDONED.exec(name) ?? [];
  return line === undefined ? undefined : { line, from: parseState(from), to: parseState(to) };
}

export function misdatedName({ line, from, to }: Misdated): string {
  return `${line}/${from}_${to}.misdated`;
}

export function parseMisdated(name: string): Misdated | undefined {
  const [, line, from, to] = MISDATED.exec(name) ?? [];
  return line === undefined ? undefined : { line, from: Number(from), to: Number(to) };
}

export function claimName(holder: string, run: string, lifeMs: number): string {
  return `shipping-${holder}-${run}-${newToken()}-${lifeMs}`;
}

export function parseClaim(name: string): ClaimName | undefined {
  const [, holder, run = '', lifeMs] = CLAIM.exec(name) ?? [];
  return holder === undefined ? undefined : { name, holder, run, lifeMs: Number(lifeMs) };
}

/** The object that forbids a run to ship again. */
export function revocationName(run: string): string {
  return `shipping-${run}${REVOKED}`;
}

export function isRevocation(name: string): boolean {
  return name.endsWith(REVOKED);
}

/** The object by which a running restore keeps the writer from pruning. */
export function leaseName(time: number, token: string = newToken()): string {
  return `restoring-${time}-${token}`;
}

/** The date of a lease; undefined for any other object. */
export function leaseTime(name: string): number | undefined {
  const [, time] = LEASE.exec(name) ?? [];
  return time === undefined ? undefined : Number(time);
}
