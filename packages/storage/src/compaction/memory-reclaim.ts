/**
 * Decides when compaction copies the whole log to drop its tombstones, because new keys are refused for lack of memory, and
 * whether their grace period yields. Callers hold the writer lock; see `docs/internals/memory.md`.
 */
import { CodedError } from '@htkv/base';

import type { LogContext } from '../log/log-context.ts';
import type { KeyAdmission } from '../space/key-admission.ts';
import { Field } from '../threads/store-fields.ts';

/** Deletes are at rest once they add at most this share to the tombstones between two checks. */
const RESTING_SHARE = 1 / 16;

/** What it needs of `LogLedger`. */
interface Ledger {
  readonly time: number;
  readonly expiredKeys: number;
  countExpiredIfDue(): void;
}

export class MemoryReclaim {
  readonly #context: LogContext;
  readonly #admission: KeyAdmission;
  readonly #ledger: Ledger;
  #isRunning = false;
  /** Once it has found enough tombstones, the id of the first segment that it need not copy. */
  #endSegmentId: number | undefined;
  /** The tombstones at the last {@link startAtRest}. */
  #keysSeen = 0;

  constructor(context: LogContext, admission: KeyAdmission, ledger: Ledger) {
    this.#context = context;
    this.#admission = admission;
    this.#ledger = ledger;
  }

  /**
   * Whether passes are to drop the tombstones. That ends when few are left, or the log of the last refusal is copied. Keys are accepted
   * long before, but only until the few cells that were freed are taken.
   */
  get isRunning(): boolean {
    if (!this.#isRunning) return false;
    const { control, segments } = this.#context;
    if (this.#keys > 0) {
      if (this.#admission.isRefusing || this.#endSegmentId === undefined)
        this.#endSegmentId = control.get(Field.nextSegmentId);
      const end = this.#endSegmentId;
      if (segments.inOrder.some(({ segmentId, isObsolete }) => segmentId < end && !isObsolete)) return true;
    }
    this.#endSegmentId = undefined;
    return (this.#isRunning = false);
  }

  /** The tombstones that pay for copying the whole log; infinite unless it {@link isRunning}. */
  get payingKeys(): number {
    return this.isRunning ? this.#admission.reclaimedCells : Infinity;
  }

  get isGraceOver(): boolean {
    const yields = this.#context.identity.compaction.isGraceYielding === true;
    return yields && (this.#admission.isRefusing || this.isRunning);
  }

  /** Has no effect unless the store was full, and there are enough tombstones. */
  start(): void {
    this.#isRunning = true;
  }

  /** For a requested pass. */
  startIfFull(): void {
    this.#checkAdmission();
    this.start();
  }

  /** For a check every few seconds. During a series of deletes, each pass would copy what the next one drops. */
  startAtRest(): void {
    this.#checkAdmission();
    if (this.#admission.wasFull) this.#ledger.countExpiredIfDue();
    const keys = this.#keys;
    const isDue = keys > 0 && keys >= this.#admission.freeKeys;
    this.#isRunning = this.isRunning || (isDue && keys - this.#keysSeen <= keys * RESTING_SHARE);
    this.#keysSeen = keys;
  }

  /** Must precede each step of an evacuation, which may drop tombstones within their grace period. */
  beforeDropping(): void {
    if (!this.isGraceOver) return;
    const { control, identity } = this.#context;
    control.stage(Field.forgottenVersion, control.get(Field.highestVersion));
    control.set(Field.forgottenUntil, this.#ledger.time + identity.compaction.tombstoneGraceMs);
  }

  /** Throws `STORAGE_FULL` if a tombstone that was dropped early may have overruled a write of an unknown key with `version`. */
  requireRemembered(version: number): void {
    const { control } = this.#context;
    const until = control.get(Field.forgottenUntil);
    if (until === 0 || version > control.get(Field.forgottenVersion) || this.#ledger.time >= until) return;
    throw new CodedError(
      'STORAGE_FULL',
      'not committed: the write has a version of its own, and may be older than a deletion that the store has dropped at its ' +
        'memory limit; retry after tombstoneGraceMs, or set that option, so that deletions are always kept',
    );
  }

  /** The deleted and expired keys, if the store was full and they are enough to change that; otherwise 0. O(segments). */
  get #keys(): number {
    if (!this.#admission.wasFull) return 0;
    const keys = this.#context.control.get(Field.deletedKeys) + this.#ledger.expiredKeys;
    return keys >= this.#admission.reclaimedCells ? keys : 0;
  }

  /** Whether keys are refused is otherwise known only from the last write, and there may have been none since opening. */
  #checkAdmission(): void {
    if (this.#context.control.peek(Field.deletedKeys) >= this.#admission.reclaimedCells)
      this.#admission.admits(1);
  }
}
