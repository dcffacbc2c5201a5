/**
 * Chooses the next move of a compaction pass. No segment is emptied on an estimate: it is inspected first, and then assessed
 * by the rule that its evacuation follows. Callers hold the writer lock. O(segments) for each move.
 */
import { SLOT_BYTES } from '../format/geometry.ts';
import { SegmentState } from '../format/manifest.ts';
import type { LogContext } from '../log/log-context.ts';
import { CLOSING_BYTES } from '../log/log-tail.ts';
import type { Segment } from '../segment/segment.ts';
import { Field } from '../threads/store-fields.ts';
import type { PassState } from './compaction-pass.ts';
import { chooseOldest, chooseVictim, isWorthEmptying, termsOf, type Terms } from './compaction-policy.ts';
import type { LogLedger, SegmentAccount } from './log-ledger.ts';
import { holdsHistory } from './retention.ts';
import { countedGarbage, mayHideGarbage } from './segment-inspection.ts';
import { unsortedSegment } from './sorted-records.ts';

export interface Move {
  /** `sort` empties a segment for the order of its records, not for its garbage. */
  readonly kind: 'inspection' | 'seal' | 'empty' | 'sort';
  readonly segment: Segment;
}

/** A snapshot older than this many milliseconds is not expected to end soon. */
const BRIEF_SNAPSHOT_MS = 60_000;
/** Bytes that a background pass inspects of segments that are not likely to be worth emptying. */
const IDLE_INSPECTION_BYTES = 64 * 1024 * 1024;

export class CompactionPlanner {
  /** Ids of the segments that cannot be emptied, because some of their data cannot be read. */
  readonly #damaged = new Set<number>();
  #damageReplaced = 0;
  readonly #context: LogContext;
  readonly #ledger: LogLedger;

  constructor(context: LogContext, ledger: LogLedger) {
    this.#context = context;
    this.#ledger = ledger;
  }

  /** The segments that cannot be emptied. They are tried again once a damaged record was replaced. */
  get damaged(): Set<number> {
    const damageReplaced = this.#context.control.get(Field.damageReplaced);
    if (damageReplaced !== this.#damageReplaced) this.#damaged.clear();
    this.#damageReplaced = damageReplaced;
    return this.#damaged;
  }

  /** Whether a pass that has not begun would make a move. */
  hasWork(pass: PassState): boolean {
    return (this.firstMove(pass) ?? this.nextMove(pass)) !== undefined;
  }

  /**
   * Decides about the active segment, before any copy is appended to it. A forced pass may seal it, and so may any pass
   * if the index is short of cells: no writes may come that would fill it.
   */
  firstMove(pass: PassState): Move | undefined {
    const { active, isOutOfSlots } = this.#context.segments;
    if (active === undefined || isOutOfSlots || !(pass.isForced || this.#ledger.isShortOfCells))
      return undefined;
    if (!this.#mayCopy(pass)) return undefined;
    const seal: Move = { kind: 'seal', segment: active };
    if (pass.extent.isWhole || pass.extent.paths?.includes(active.path)) return seal;
    const terms = this.#termsOf(pass);
    const accounts = this.#ledger.accounts(pass.hasInspectedActive ? 'once' : 'exact');
    const own = accounts.at(-1)!;
    if (isWorthEmptying(countedGarbage(own.counts), terms)) return seal;
    const oldest = chooseOldest(leading(accounts, this.#openTo(pass)), terms);
    if (isWorthEmptying(own, terms)) return inspectionOf([own]) ?? seal;
    return oldest.at(-1) === own ? (inspectionOf(oldest) ?? seal) : undefined;
  }

  /** The next move; undefined if the pass is complete. */
  nextMove(pass: PassState): Move | undefined {
    if (!this.#mayCopy(pass)) return this.#catchUp(pass);
    const closed = this.#closedAccounts();
    const isOpen = this.#openTo(pass);
    const open = closed.filter(isOpen);
    const terms = this.#termsOf(pass);
    const forGarbage = pass.extent.isWhole
      ? undefined
      : this.#forGarbage(leading(closed, isOpen), open, terms);
    if (forGarbage !== undefined) return forGarbage;
    const segments = open.map(({ segment }) => segment);
    const asked = segments.find(({ path }) => pass.extent.paths?.includes(path));
    if (asked !== undefined) return { kind: 'empty', segment: asked };
    const unsorted = unsortedSegment(this.#context, pass, segments);
    if (unsorted !== undefined) return { kind: 'sort', segment: unsorted };
    return pass.extent.isWhole ? undefined : this.#idleInspection(pass, closed, terms);
  }

  /**
   * The move of a pass that may not copy, if the log is beyond its bound even so. A slow pass always has a segment that
   * waits for a snapshot, and writes would outrun it for ever. Only segments from before the oldest snapshot are taken, so
   * no copy is copied again while its original waits.
   */
  #catchUp(pass: PassState): Move | undefined {
    const { pins } = this.#context;
    if (this.#ledger.isShortOfRoom || this.#ledger.bytesOver <= 0) return undefined;
    const pinned = pins.lowest();
    const older = this.#closedAccounts().filter(({ segment }) => segment.firstSequence <= pinned);
    const isOpen = this.#openTo(pass);
    return this.#forGarbage(leading(older, isOpen), older.filter(isOpen), this.#termsOf(pass));
  }

  #closedAccounts(): SegmentAccount[] {
    return this.#ledger.accounts().filter(({ segment }) => segment.state !== SegmentState.active);
  }

  #forGarbage(
    oldest: readonly SegmentAccount[],
    open: readonly SegmentAccount[],
    terms: Terms,
  ): Move | undefined {
    const run = chooseOldest(oldest, terms);
    if (run.length > 0) return inspectionOf(run) ?? { kind: 'empty', segment: run[0]!.segment };
    const victim = chooseVictim(
      this.#ledger.isShortOfSlots ? open.map((each) => this.#asSlot(each)) : open,
      terms,
    );
    if (victim === undefined) return undefined;
    return (
      (victim.counts.expired > 0 ? inspectionOf([victim]) : undefined) ?? {
        kind: 'empty',
        segment: victim.segment,
      }
    );
  }

  /** A short segment, as a crash or a full device leaves it, frees a whole slot if two such fit in one. */
  #asSlot(account: SegmentAccount): SegmentAccount {
    const { maxSegmentSize } = this.#context.identity;
    if (2 * (account.copiedBytes + CLOSING_BYTES) > maxSegmentSize) return account;
    return { ...account, garbageBytes: Math.max(account.garbageBytes, maxSegmentSize - account.copiedBytes) };
  }

  /** Estimates can be too low, so every segment that may hide garbage is inspected in time. */
  #idleInspection(pass: PassState, closed: readonly SegmentAccount[], terms: Terms): Move | undefined {
    if (!pass.isForced && pass.inspectedBytes >= IDLE_INSPECTION_BYTES) return undefined;
    const found = closed.find(({ segment, counts, isInspected, isEstimate }) => {
      if (isInspected || segment.segmentId > pass.lastSegmentId) return false;
      if (isEstimate) return true;
      const isKnown = isWorthEmptying(countedGarbage(counts), terms);
      return !isKnown && mayHideGarbage(counts, terms.ratio, this.#context.ring.pageBytes);
    });
    return found === undefined ? undefined : { kind: 'inspection', segment: found.segment };
  }

  #termsOf(pass: PassState): Terms {
    return termsOf(this.#context.identity.compaction, pass.isForced, this.#ledger.pressure);
  }

  /** Selects the segments that the pass may empty. */
  #openTo(pass: PassState): (account: SegmentAccount) => boolean {
    const { space, segments, control } = this.#context;
    const history = pass.isForced ? undefined : this.#ledger.history;
    const held = pass.extent.isWhole ? undefined : this.#ledger.heldIn(pass.isForced);
    // The copies have to fit before the segment is removed.
    const onDevice = space.isOut ? space.available : Infinity;
    const inActive = segments.active === undefined ? 0 : SLOT_BYTES - control.get(Field.tail);
    const inSlots = segments.freeSlots * SLOT_BYTES + inActive;
    return ({ segment, copiedBytes, liveBytes, tombstoneBytes }) =>
      segment.segmentId <= pass.lastSegmentId &&
      !pass.visited.has(segment.segmentId) &&
      !this.damaged.has(segment.segmentId) &&
      (history === undefined || !holdsHistory(segment, history)) &&
      (held === undefined || !holdsHistory(segment, held)) &&
      (onDevice === Infinity || space.toEmpty(copiedBytes) <= onDevice) &&
      liveBytes + tombstoneBytes <= inSlots;
  }

  /**
   * An emptied segment stays until the snapshots that were open then have ended, so until then its copies only add to the
   * log. A background pass therefore waits for the segments of the last one, and for a snapshot that has lasted long as far
   * as the bound of the log allows. Where the device or the slots are full, one segment waits at most.
   */
  #mayCopy(pass: PassState): boolean {
    const { pins, segments, control } = this.#context;
    const ledger = this.#ledger;
    const { oldest } = pins;
    if (oldest === undefined || oldest.sequence >= control.get(Field.lastSequence)) return true;
    const isWaiting = segments.inOrder.some(({ emptiedAt }) => emptiedAt > oldest.sequence);
    if (ledger.isShortOfRoom) return !isWaiting;
    const isBrief = ledger.time - oldest.takenAt < BRIEF_SNAPSHOT_MS;
    pass.mayCopy ??=
      pass.isForced || (!isWaiting && (isBrief || ledger.isShortOfCells || ledger.bytesOver > 0));
    return pass.mayCopy;
  }
}

/** The accounts before the first that is not open. */
function leading(
  accounts: readonly SegmentAccount[],
  isOpen: (account: SegmentAccount) => boolean,
): readonly SegmentAccount[] {
  const end = accounts.findIndex((account) => !isOpen(account));
  return end < 0 ? accounts : accounts.slice(0, end);
}

/** The inspection that is still missing to assess these segments. */
function inspectionOf(accounts: readonly SegmentAccount[]): Move | undefined {
  const found = accounts.find(({ isEstimate }) => isEstimate);
  return found === undefined ? undefined : { kind: 'inspection', segment: found.segment };
}
