/**
 * Rewrites a store in key order, so that a range finds its records with one read:
 *
 * 1. A forced pass removes garbage. In a log beyond memory it also sorts each segment, so that step 2 reads each part of a file once.
 * 2. `OrderedCopy` copies the scattered records.
 * 3. A forced pass removes the originals. If step 2 has paused at the bound of the log, it then continues.
 *
 * It keeps no state on disk. After an interruption, the next one skips what is in order.
 */
import { CodedError } from '@htkv/base';

import { EVERY_KEY } from '../index/ordered/key-tree/key-range.ts';
import type { LogContext } from '../log/log-context.ts';
import { RECORDS_PER_STEP } from '../read/entry-collector.ts';
import { HOW_TO_ENLARGE, SlotReserve } from '../segment/segment-table.ts';
import { SHORT_SEGMENTS } from '../space/space-policy.ts';
import { Field } from '../threads/store-fields.ts';
import type { CompactionPass, CompactionReport, PassExtent, PassState } from './compaction-pass.ts';
import type { LogLedger } from './log-ledger.ts';
import { OrderedCopy } from './ordered-copy.ts';

/** It gives up after this many forced passes in a row that leave the log at its bound, as damage or other writers can. */
const IDLE_ROUNDS_MAX = 3;

/** A step is one of a forced pass, a commit, or this class's own. */
type Step = PassState | 'commit' | 'own';

export class ReorderingPass implements CompactionPass {
  readonly #context: LogContext;
  readonly #ledger: LogLedger;
  readonly #beginForced: (extent: PassExtent) => PassState;
  readonly #copy: OrderedCopy;
  readonly #passes: PassState[] = [];
  readonly #steps: Generator<Step, void>;
  #next: Step | undefined = 'own';
  #isComplete = false;

  /** Throws `STORAGE_NOT_ORDERED`, `STORAGE_NO_SPACE` or `STORAGE_FULL`. The caller holds the writer lock. O(segments). */
  constructor(
    context: LogContext,
    ledger: LogLedger,
    beginForced: (extent: PassExtent) => PassState,
    extent: PassExtent,
  ) {
    this.#context = context;
    this.#ledger = ledger;
    this.#beginForced = beginForced;
    context.index.ordered.requireOrder();
    this.#requireRoom();
    this.#copy = new OrderedCopy(context);
    this.#steps = this.#run(extent);
  }

  get commitsNext(): boolean {
    return this.#next === 'commit' || this.#pass?.commitsNext === true;
  }

  /** See `PassState`. */
  get dropsHistoryUpTo(): number {
    return this.#pass?.dropsHistoryUpTo ?? 0;
  }

  get report(): CompactionReport {
    const reports = this.#passes.map(({ report }) => report);
    const sum = (of: (report: CompactionReport) => number): number =>
      reports.reduce((total, report) => total + of(report), 0);
    const { recordsRelocated, bytesRelocated } = this.#copy.counts;
    const damages = new Map(
      reports.flatMap((each) => each.damages).map((each) => [each.details['path'], each]),
    );
    return {
      segmentsRemoved: sum((each) => each.segmentsRemoved),
      segmentsRetained: reports.at(-1)?.segmentsRetained ?? 0,
      bytesReclaimed: Math.max(0, sum((each) => each.bytesReclaimed) - bytesRelocated),
      recordsRelocated: sum((each) => each.recordsRelocated) + recordsRelocated,
      bytesRelocated: sum((each) => each.bytesRelocated) + bytesRelocated,
      keysDropped: sum((each) => each.keysDropped),
      damages: [...damages.values()],
      isReordered: this.#isComplete,
    };
  }

  step(): boolean {
    return this.#pass?.step() === true || this.#advance();
  }

  stepSoon(): boolean | Promise<boolean> {
    const hasMore = this.#pass?.stepSoon() ?? false;
    if (typeof hasMore === 'boolean') return hasMore || this.#advance();
    // The store may be closed while this waits, so the next call advances.
    return hasMore.then((isUnfinished) => {
      if (!isUnfinished) this.#next = 'own';
      return true;
    });
  }

  /** The forced pass that runs. */
  get #pass(): PassState | undefined {
    return typeof this.#next === 'object' ? this.#next : undefined;
  }

  #advance(): boolean {
    const { guard, session } = this.#context;
    return session.run(() => {
      guard.requireWritable();
      if (this.#next === 'commit') guard.commit(true);
      // A step that throws ends the generator, and with it the pass.
      this.#next = this.#steps.next().value ?? undefined;
      return this.#next !== undefined;
    });
  }

  /** Yields what the next step is. Runs under the writer lock. */
  *#run(extent: PassExtent): Generator<Step, void> {
    const { control, index } = this.#context;
    const copy = this.#copy;
    yield* this.#followLog();
    // Compaction sorts only once a range was read.
    index.ordered.list(EVERY_KEY, false, 1, Infinity);
    yield this.#forced(extent);
    yield 'commit';
    const rollbacks = control.get(Field.rollbacks);
    for (let idle = 0; idle < IDLE_ROUNDS_MAX && !copy.isDone && this.#hasRoom; idle += 1) {
      const copied = copy.counts.recordsRelocated;
      yield* this.#followLog();
      while (!copy.isDone && (yield* this.#canCopy())) {
        idle = -1;
        copy.step();
        yield 'own';
      }
      if (!copy.isDone || copied < copy.counts.recordsRelocated) yield this.#forced({});
    }
    yield 'commit';
    // A rollback may have removed copies.
    this.#isComplete = copy.isDone && control.get(Field.rollbacks) === rollbacks;
  }

  /** Brings the ordered index up to date in short steps. Listing keys would do it all at once. */
  *#followLog(): Generator<Step, void> {
    while (!this.#context.index.ordered.advance(RECORDS_PER_STEP)) yield 'own';
  }

  /** Whether a step of copies fits. Estimates may overstate the garbage, so near the bound it inspects segments first. */
  *#canCopy(): Generator<Step, boolean> {
    const ledger = this.#ledger;
    if (this.#isWithinBound) return this.#hasRoom;
    for (const { segment, isEstimate } of ledger.accounts()) {
      if (!isEstimate) continue;
      for (const steps = ledger.inspect(segment); steps.next().done !== true;) yield 'own';
    }
    return this.#isWithinBound && this.#hasRoom;
  }

  #forced(extent: PassExtent): PassState {
    const pass = this.#beginForced(extent);
    this.#passes.push(pass);
    return pass;
  }

  /** Whether the log is at least a segment short of the size at which writes wait for compaction. */
  get #isWithinBound(): boolean {
    const { control, identity, pins } = this.#context;
    // Values that wait for a snapshot are allowed beyond the bound, like the segments that do.
    const waitingBytes = pins.count > 0 ? control.get(Field.valueGarbageLeft) : 0;
    return this.#ledger.bytesOver - waitingBytes < -identity.maxSegmentSize;
  }

  get #hasRoom(): boolean {
    return !this.#ledger.isShortOfRoom && this.#spareBytes > 0;
  }

  /** What copies may take of the device without leaving it short of space. */
  get #spareBytes(): number {
    const { space, identity } = this.#context;
    return space.spareBytes - SHORT_SEGMENTS * identity.maxSegmentSize;
  }

  /** The log has to hold the live records twice, once its garbage is gone. */
  #requireRoom(): void {
    const { space, segments, identity, directory, log } = this.#context;
    let liveBytes = log.openBytes;
    let logBytes = 0;
    for (const { copiedBytes, segment } of this.#ledger.accounts()) {
      liveBytes += copiedBytes;
      logBytes += segment.bytes;
    }
    const growth = liveBytes + space.toEmpty(liveBytes) - logBytes;
    if (growth > (segments.freeSlots - SlotReserve.background) * identity.maxSegmentSize) {
      const message = `the log has too few free segments to reorder the store in ${directory}; ${HOW_TO_ENLARGE}`;
      throw new CodedError('STORAGE_FULL', message, { details: { segments: segments.inOrder.length } });
    }
    const missingBytes = Math.ceil(Math.max(0, growth) - this.#spareBytes);
    if (missingBytes <= 0) return;
    throw new CodedError(
      'STORAGE_NO_SPACE',
      `not enough space to reorder the store in ${directory}; ` +
        `free at least ${Math.ceil(missingBytes / 2 ** 20)} MiB, and retry`,
      { details: { path: directory, missingBytes } },
    );
  }
}
