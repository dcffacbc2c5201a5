/**
 * Fairness under contention. The owner reads and commits in one turn of its event loop, and a guest needs two round trips, so the
 * guest would lose every time. A process that reads again after a conflict therefore gets a turn: until it commits, the writes of other
 * processes to what it reads wait. Turns are served in order. Versions keep the writes correct with or without them.
 */
import { Buffer } from 'node:buffer';

import type { Commit } from '@htkv/store';
import { NAMESPACE_KEYS, realTime } from '@htkv/store/internal';

import { Footprint } from './footprint.ts';
import type { Read, Write } from '../protocol/requests.ts';

/** The first turn is short, because a process that reads after a conflict may not write again. */
const TURN_MS_FIRST = 50;
/** The longest that one turn delays others, and for which a conflict is remembered. */
const TURN_MS_MAX = 1_000;
/** The number of conflicts that are remembered of one process. */
const CONFLICTS_MAX = 64;

interface Turn {
  readonly footprint: Footprint;
  readonly ended: PromiseWithResolvers<void>;
  readonly lengthMs: number;
  /** The snapshot whose read has taken it, if any. */
  readonly snapshot: number | undefined;
  beganAt?: number;
  cancelTimer?: () => void;
}

interface Conflict {
  readonly footprint: Footprint;
  readonly at: number;
  readonly turnMs: number;
}

/** The running and waiting turns of an engine, oldest first. */
export type AllTurns = Set<Turn>;

/** The turns of one process. */
export class Turns {
  readonly #all: AllTurns;
  #conflicts: Conflict[] = [];
  /** Its last turn, until it commits; that may be after the turn has ended. */
  #turn: Turn | undefined;
  /** Resolves when its last delayed request may run. Later ones wait for that, so that they keep their order. */
  #delayed: Promise<unknown> | undefined;

  constructor(all: AllTurns) {
    this.#all = all;
  }

  /** Whether any request may run at once, and need not be recorded. */
  get isIdle(): boolean {
    return this.#all.size === 0 && this.#conflicts.length === 0 && this.#delayed === undefined;
  }

  /** Resolves when `request` may run; undefined if it may at once. */
  admit(request: Read | Write): Promise<unknown> | undefined {
    const delayed = this.#delayed?.then(() => this.#waitFor(request)) ?? this.#waitFor(request);
    if (delayed === undefined) return undefined;
    this.#delayed = delayed;
    const forget = (): void => void (this.#delayed === delayed && (this.#delayed = undefined));
    delayed.then(forget, forget);
    return delayed;
  }

  /** `reached` is the last key of a range that has more. */
  afterRead(read: Read, reached: Uint8Array | undefined): void {
    if (this.#hasTurn) this.#turn!.footprint.addRead(read, reached);
  }

  /** Ends the turn that `write` was read in, once it is decided. Returns the length of the next, should it have lost. */
  afterCommit(write: Write): number {
    const turn = this.#turn;
    if (turn === undefined || !turn.footprint.overlaps(footprintOf(write))) return TURN_MS_FIRST;
    // The commit that it prepares needs the turn.
    if (isDryRun(write)) return turn.lengthMs;
    this.end();
    const neededMs = realTime.now() - (turn.beganAt ?? 0);
    return neededMs > TURN_MS_MAX ? TURN_MS_FIRST : Math.min(TURN_MS_MAX, TURN_MS_FIRST + 2 * neededMs);
  }

  afterRefusal(write: Write, { outcomes }: Commit, turnMs: number = TURN_MS_FIRST): void {
    if (!dependsOnReads(write) || (isDryRun(write) && !outcomes.slice(0, -1).includes('conflict'))) return;
    this.#conflicts.push({ footprint: footprintOf(write), at: realTime.now(), turnMs });
    if (this.#conflicts.length > CONFLICTS_MAX) this.#conflicts.shift();
  }

  /** Ends the turn of an attempt that has nothing to commit. */
  endOf(snapshot: number): void {
    if (this.#turn?.snapshot === snapshot) this.end();
  }

  end(): void {
    if (this.#turn !== undefined) this.#release(this.#turn);
    this.#turn = undefined;
  }

  get #hasTurn(): boolean {
    return this.#turn !== undefined && this.#all.has(this.#turn);
  }

  #waitFor(request: Read | Write): Promise<unknown> | undefined {
    if ('options' in request)
      return this.#all.size === 0 ? undefined : this.#earlierTurns(new Footprint().addWritten(request));
    if (this.#conflicts.length === 0 || this.#hasTurn) return undefined;
    const [read, now] = [new Footprint().addRead(request), realTime.now()];
    const recent = this.#conflicts.filter(({ at }) => now - at < TURN_MS_MAX);
    const conflict = recent.find(({ footprint }) => footprint.overlaps(read));
    this.#conflicts = recent.filter((each) => each !== conflict);
    return conflict && this.#takeTurn(conflict, request.type === 'snapshot' ? request.snapshot : undefined);
  }

  #takeTurn({ footprint, turnMs }: Conflict, snapshot: number | undefined): Promise<void> | undefined {
    const turn: Turn = { footprint, lengthMs: turnMs, snapshot, ended: Promise.withResolvers() };
    this.#all.add((this.#turn = turn));
    const begin = (): void => {
      turn.beganAt = realTime.now();
      turn.cancelTimer = realTime.later(turnMs, () => this.#release(turn));
    };
    const earlier = this.#earlierTurns(footprint);
    if (earlier === undefined) begin();
    return earlier?.then(begin);
  }

  /** A process waits only for turns that are older than its own, so there is no deadlock. */
  #earlierTurns(footprint: Footprint): Promise<unknown> | undefined {
    const ends: Promise<void>[] = [];
    for (const turn of this.#all) {
      if (turn === this.#turn) break;
      if (turn.footprint.overlaps(footprint)) ends.push(turn.ended.promise);
    }
    return ends.length === 0 ? undefined : Promise.all(ends);
  }

  #release(turn: Turn): void {
    turn.cancelTimer?.();
    this.#all.delete(turn);
    turn.ended.resolve();
  }
}

function footprintOf(write: Write): Footprint {
  return new Footprint().addWritten(write).addConditions(write);
}

/** A namespace learns the outcomes of commands by committing them with a last one that is always refused, in 0.3.0 too. */
function isDryRun(write: Write): boolean {
  if (write.type !== 'commit' || write.options.atomic !== 'allOrNothing') return false;
  const last = write.commands.at(-1);
  return (
    last?.type === 'delete' &&
    last.ifPresent === true &&
    Buffer.from(last.key).toString().endsWith(NAMESPACE_KEYS.dryRun)
  );
}

/** Whether the write is that of a transaction or an update, which runs again. One that only finds a key taken is not. */
function dependsOnReads(write: Write): boolean {
  if (write.type !== 'commit') return false;
  const { conditions = [], ranges = [] } = write.options;
  // An empty commit with one condition asks for a position.
  const conditionsMin = write.commands.length === 0 ? 2 : 1;
  return (
    ranges.length > 0 ||
    conditions.length >= conditionsMin ||
    write.commands.some(({ ifVersion }) => ifVersion !== undefined)
  );
}
