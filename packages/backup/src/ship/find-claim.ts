/**
 * Where a store stands in a bucket: at the tip of its line, or at the start of a new one.
 *
 * A store notes each state durably before it uploads the object that leads there. So it knows the tip of its line. A snapshot
 * of its volume that knows the tip too cannot be told from it, and has the same history up to there. Every other store starts a
 * line of its own.
 */
import { createHash } from 'node:crypto';

import { backupFailure } from '../base/failure.ts';
import type { Branch, Catalog } from '../bucket/catalog.ts';
import { lineName, newToken, ORIGIN, parseLine, parseState, type State } from '../format/names.ts';
import type { Retention } from './retention.ts';

/** What a store keeps about its backup, in its shipping record. */
export interface Note {
  readonly family: string;
  readonly line?: string | undefined;
  /** The inode of the directory that writes the line. */
  readonly directory?: string | undefined;
  /** The id of the last state that is known to be in the bucket. */
  readonly state?: string | undefined;
  /** The state after it, whose upload may have begun. */
  readonly pending?:
    | { readonly state: string; readonly sequence: number; readonly isSnapshot: boolean }
    | undefined;
  /** The tip at the last upkeep, and when that was. */
  readonly mark?: { readonly index: number; readonly time: number } | undefined;
  readonly retention?: Retention | undefined;
}

export interface Claim {
  readonly family: string;
  readonly line: string;
  readonly state: State;
  /** Undefined while the line has no snapshot. */
  readonly branch: Branch | undefined;
}

export interface Claimant {
  readonly note: Note | undefined;
  /** The id of the log, for a node of a cluster: any node may continue its line. */
  readonly logId: string | undefined;
  readonly directory?: string | undefined;
  readonly now: number;
}

/** A line whose tip is further ahead was written before the store's clock was reset. */
const CLOCK_STEP_MS = 60_000;

/** Throws `BACKUP_UNRELATED`. */
export function findClaim(catalog: Catalog, claimant: Claimant, location: string): Claim {
  const { note, logId, directory, now } = claimant;
  const lines = [...new Set(catalog.objects.map(({ line }) => line))].sort();
  const ofCluster =
    logId === undefined ? undefined : lines.findLast((line) => line.endsWith(writerOf(logId)));
  const family = ofCluster === undefined ? (note?.family ?? newToken()) : parseLine(ofCluster).family;
  if (lines.length > 0 && !lines.some((line) => parseLine(line).family === family)) {
    const advice = 'restore that backup first, or give this store a location of its own';
    throw backupFailure('BACKUP_UNRELATED', `${location} has the backup of another store: ${advice}`);
  }
  // A copy must not prune the line of its original, which may be idle for longer than the copy keeps anything.
  const isCopy = note?.directory !== undefined && note.directory !== directory;
  if (isCopy) return newClaim(catalog, family, claimant);
  const line = logId === undefined ? note?.line : ofCluster;
  const [branch, fork] = catalog.branches.filter((each) => each.line === line);
  if (line !== undefined && branch === undefined && note?.state === undefined)
    return { family, line, state: ORIGIN, branch };
  if (branch !== undefined && fork === undefined && branch.tip.time <= now + CLOCK_STEP_MS) {
    const isKnown = logId !== undefined || [note?.state, note?.pending?.state].includes(branch.tip.id);
    if (isKnown) return { family, line: branch.line, state: branch.tip, branch };
  }
  return newClaim(catalog, family, claimant);
}

/** The new line begins after all that the bucket has, whatever the clocks of other machines have said. */
export function newClaim(catalog: Catalog, family: string, { note, logId, now }: Claimant): Claim {
  const begin = catalog.objects.reduce(
    (time, { line, to }) => Math.max(time, to.time, parseLine(line).begin + 1),
    now,
  );
  const writer = logId === undefined ? newToken() : writerOf(logId);
  const rival = logId === undefined ? rivalOf(catalog, note) : undefined;
  return { family, line: lineName({ begin, family, writer, rival }), state: ORIGIN, branch: undefined };
}

/** Whether another line has begun after the tip, so that nothing shows a restore that both stores run. */
export function isOvertaken({ branches }: Catalog, { line, state, branch }: Claim, now: number): boolean {
  const begins = branches.filter((each) => each.line > line).map((each) => parseLine(each.line).begin);
  return branch !== undefined && begins.some((begin) => state.time <= begin && begin < now);
}

/** The begin of the newest line, if that has continued after all that a store has shipped. A restored store has gone back on purpose. */
function rivalOf({ branches }: Catalog, note: Note | undefined): number | undefined {
  if (note?.line === undefined) return undefined;
  const { time } = parseState(note.pending?.state ?? note.state ?? ORIGIN.id);
  const newest = branches.reduce((last, { line }) => Math.max(last, parseLine(line).begin), 0);
  const hasGoneOn = branches.some(({ line, tip }) => parseLine(line).begin === newest && tip.time > time);
  return hasGoneOn ? newest : undefined;
}

function writerOf(logId: string): string {
  return `log${createHash('sha256').update(logId).digest('hex').slice(0, 12)}`;
}
