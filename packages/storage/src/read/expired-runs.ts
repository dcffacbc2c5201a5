/**
 * Lets ranges jump over expired entries. Their keys stay in the ordered index until the sweep replaces them
 * by deletes, and a queue or a time series would scan all of them in each query.
 *
 * A run is a range in which this thread has found only expired entries. Before it is used again, the log since then is checked
 * for a write into it. The caller holds the writer lock.
 */
import { CodedError, compareBytes } from '@htkv/base';
import { joinBytes } from '@htkv/base/internal';

import type { LogImage } from '../format/page-walk.ts';
import { decodeRecordHeader, recordKey, RecordType } from '../format/record.ts';
import {
  copyOfRange,
  isInRange,
  rangeAfter,
  rangeUpTo,
  type KeyRange,
} from '../index/ordered/key-tree/key-range.ts';
import type { LogLocation, LogWalk } from '../index/walk/log-walk.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';
import type { CollectedEntries } from './collected-entries.ts';

/** Whether an expiry time has passed for the reader. */
type HasExpired = (expiresAt: number) => boolean;

interface Run {
  readonly reverse: boolean;
  /** The keys from the start of the query that found the run up to {@link last}. */
  readonly keys: KeyRange;
  readonly last: Uint8Array;
  readonly count: number;
  /** All entries of the run have expired at this time. */
  readonly expiredAt: number;
  readonly rollbacks: number;
  /** Up to this position, the log has no write into the run. */
  checked: LogLocation;
}

/** Beyond this number of runs, the shortest is evicted. */
const RUNS_MAX = 16;

export class ExpiredRuns {
  readonly #walk: LogWalk;
  readonly #control: ControlBlock;
  readonly #runs = new Set<Run>();

  constructor(walk: LogWalk, control: ControlBlock) {
    this.#walk = walk;
    this.#control = control;
  }

  /**
   * What `collect` returns of the range as it is now, after the expired entries that it is known to begin
   * with.
   */
  collect(
    range: KeyRange,
    reverse: boolean,
    hasExpired: HasExpired,
    collect: (rest: KeyRange) => CollectedEntries | undefined,
  ): CollectedEntries | undefined {
    const known = this.#runAtStart(range, reverse, hasExpired);
    const entries = collect(known === undefined ? range : rangeAfter(range, known.last, reverse));
    if (entries === undefined) return undefined;
    let count = 0;
    let expiredAt = known?.expiredAt ?? 0;
    for (; count < entries.count; count += 1) {
      const expiresAt = entries.expiryAt(count);
      if (expiresAt === undefined || !hasExpired(expiresAt)) break;
      expiredAt = Math.max(expiredAt, expiresAt);
    }
    if (count === 0) return entries;
    const last = joinBytes(
      range.lower?.subarray(0, entries.omitted) ?? new Uint8Array(),
      entries.keyAt(count - 1),
    );
    this.#evict(known);
    this.#runs.add({
      reverse,
      keys: rangeUpTo(known?.keys ?? copyOfRange(range), last, reverse),
      last,
      count: count + (known?.count ?? 0),
      expiredAt,
      rollbacks: this.#control.get(Field.rollbacks),
      checked: this.#walk.end,
    });
    return entries;
  }

  #runAtStart(range: KeyRange, reverse: boolean, hasExpired: HasExpired): Run | undefined {
    for (const run of this.#runs) {
      if (run.reverse !== reverse || !startsIn(range, run) || !hasExpired(run.expiredAt)) continue;
      if (this.#isUnchanged(run)) return run;
      this.#runs.delete(run);
    }
    return undefined;
  }

  /**
   * Whether the log has no write into the run. Also false if checking would take longer than finding the run
   * again.
   */
  #isUnchanged(run: Run): boolean {
    if (run.rollbacks !== this.#control.get(Field.rollbacks)) return false;
    let isUnchanged = true;
    try {
      const reached = this.#walk.visit(run.checked, run.count, (image, from) => {
        isUnchanged &&= !writesInto(run, image, from);
      });
      if (reached === undefined || !this.#walk.isEnd(reached)) return false;
      run.checked = reached;
      return isUnchanged;
    } catch (error) {
      // Damage is reported by the reads that it concerns.
      if (error instanceof CodedError) return false;
      throw error;
    }
  }

  #evict(replaced: Run | undefined): void {
    const runs = this.#runs;
    if (replaced !== undefined) runs.delete(replaced);
    if (runs.size < RUNS_MAX) return;
    runs.delete([...runs].reduce((shortest, run) => (run.count < shortest.count ? run : shortest)));
  }
}

/** Whether the record at byte `from` is an entry in the run that may not have expired. */
function writesInto({ keys, expiredAt }: Run, { bytes, view }: LogImage, from: number): boolean {
  const header = decodeRecordHeader(view, from);
  if (header === undefined) return true;
  if (header.type === RecordType.delete || header.system !== keys.system) return false;
  if (header.expiresAt !== undefined && header.expiresAt <= expiredAt) return false;
  return isInRange(recordKey(bytes, from, header), keys);
}

/**
 * Whether the keys of `range` up to the run's last one are all in the run, and the range begins no later than
 * there.
 */
function startsIn(range: KeyRange, { keys, last, reverse }: Run): boolean {
  if (range.system !== keys.system) return false;
  const [start, isInclusive] = startOf(range, reverse);
  const [first, hasFirst] = startOf(keys, reverse);
  if (start === undefined) return first === undefined;
  const sign = reverse ? -1 : 1;
  const order = first === undefined ? 1 : compareBytes(start, first) * sign;
  return (order > 0 || (order === 0 && (hasFirst || !isInclusive))) && compareBytes(start, last) * sign <= 0;
}

function startOf(range: KeyRange, reverse: boolean): [key: Uint8Array | undefined, isInclusive: boolean] {
  return reverse ? [range.upper, range.upperInclusive] : [range.lower, range.lowerInclusive];
}
