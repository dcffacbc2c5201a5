/**
 * Compaction: the live records of a segment are appended again, and the segment leaves the log.
 *
 * ```
 *  in the log -- live records are copied, and the copies synced --> obsolete, and named by no manifest
 *    obsolete -- no reader sees an older state any more ----------> slot free, file removed
 * ```
 *
 * Any thread can run a pass, in locked sections of limited length; readers are never blocked. A thread that
 * dies during a pass leaves complete copies, or an obsolete segment; the next pass of any thread, or the next
 * open, continues from there.
 */
import { assert, CodedError } from '@htkv/base';

import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';
import { storeFileName } from '../format/file-names.ts';
import { SLOT_BYTES, UNIT_BYTES } from '../format/geometry.ts';
import { SegmentState } from '../format/manifest.ts';
import { removeQuietly, removeSoon } from '../fs/checked-io.ts';
import { addressOf, slotOf } from '../format/address.ts';
import type { HybridLog } from '../log/hybrid-log.ts';
import type { Segment } from '../segment/segment.ts';
import type { StoreParts } from '../store-parts.ts';
import { ValueSweep } from './value-sweep.ts';
import type { RecordWriter } from '../log/record-writer.ts';
import type { CompactionOwner } from './compaction-owner.ts';
import { PassState, type CompactionPass, type PassExtent } from './compaction-pass.ts';
import {
  bytesOverBound,
  chooseVictim,
  endingBytesOf,
  garbageShare,
  leastRatioOf,
  stepBytesOf,
  type CompactableSegment,
  type CompactionOptions,
} from './compaction-policy.ts';
import { ExpirySweep } from './expiry-sweep.ts';
import { payForSorting, readsFromDisk, unsortedSegment } from './key-order.ts';
import { SegmentEvacuation } from './segment-evacuation.ts';
import { beginFeatures, endFeatures } from './whole-pass.ts';

/** How often expired records are counted, which reads every expiry time. */
const EXPIRED_INTERVAL_MS = 10_000;

interface Candidate extends CompactableSegment {
  readonly segment: Segment;
}

export class Compactor {
  readonly #parts: StoreParts;
  readonly #log: HybridLog;
  readonly #writer: RecordWriter;
  readonly #control: ControlBlock;
  readonly #options: CompactionOptions;
  readonly #owner: CompactionOwner;
  readonly #values: ValueSweep;
  /** Segments that cannot be emptied, because some of their data cannot be read. */
  readonly #damaged = new Set<number>();
  /** Values to be removed together with an obsolete segment, by segment id. */
  readonly #unneededValues = new Map<number, readonly number[]>();
  /** Approximate bytes of long expired records, by slot, and the time for which they were counted. */
  #expiredBytes = new Map<number, number>();
  #expiredCountedAt = -Infinity;
  /**
   * The time by which the age of deletes is measured, if it is not the clock's; milliseconds since the epoch.
   */
  #commandTime: number | undefined;
  /** Whether the log was near its size limit at the last check. */
  isWanted = false;
  /** Before this time, none of the deletes seen is old enough to be removed. */
  #noneRemovableBefore = 0;

  constructor(
    parts: StoreParts,
    log: HybridLog,
    writer: RecordWriter,
    options: CompactionOptions,
    owner: CompactionOwner,
  ) {
    this.#parts = parts;
    this.#log = log;
    this.#writer = writer;
    this.#control = parts.control.block;
    this.#options = options;
    this.#owner = owner;
    this.#values = new ValueSweep(parts, log, () => owner.keptFrom());
  }

  /**
   * Measures the age of deletes by the latest `time` passed here, and not by the clock. If it is used, it
   * must be called from the start.
   */
  noteCommandTime(time: number): void {
    if (this.#commandTime === undefined || time > this.#commandTime) this.#commandTime = time;
  }

  /** Whether a pass would do anything. The caller holds the writer lock. O(segments). */
  get isDue(): boolean {
    if (this.#parts.clock.highWater >= this.#expiredCountedAt + EXPIRED_INTERVAL_MS) this.#countExpired();
    const hasFree = this.#obsolete.some((segment) => this.#isFree(segment));
    if (hasFree || this.#values.isDue || this.#victim(false, new Set()) !== undefined) return true;
    return (
      unsortedSegment(this.#parts, new PassState(this, false, { sorts: true }), this.#damaged) !== undefined
    );
  }

  /** Bytes by which the log exceeds its limit; negative if there is room left. O(segments). */
  get #bytesOver(): number {
    let otherBytes = 0;
    for (const segment of this.#parts.segments.inOrder) {
      if (segment.isCondemned) otherBytes += segment.bytes;
      if (segment.state === SegmentState.sealed) otherBytes += endingBytesOf(segment.recordCount);
    }
    const values = {
      bytes: this.#control.get(Field.valueBytes),
      garbageBytes: this.#control.get(Field.valueGarbageBytes),
    };
    return bytesOverBound([...this.#candidates(), values], otherBytes, this.#parts.identity.maxSegmentSize);
  }

  /** Whether a forced pass would free any space. The caller holds the writer lock. O(segments). */
  get canFree(): boolean {
    if (this.#values.canFree) return true;
    const { active } = this.#parts.segments;
    const least = leastRatioOf(this.#options, true, this.#parts.space.isOut);
    if (active !== undefined && garbageShare(this.#candidate(active), false) >= least) return true;
    const hasFree = this.#obsolete.some((segment) => this.#isFree(segment));
    return hasFree || this.#victim(true, new Set()) !== undefined;
  }

  /** Begins a pass. A forced one also seals the active segment, and compacts segments with little garbage. */
  begin(isForced: boolean, extent: PassExtent = {}): CompactionPass {
    return new PassState(this, isForced, extent);
  }

  /**
   * Begins a sweep of the entries that have expired by `now`; undefined if there are none. The caller holds
   * the writer lock. O(keys with an expiry time).
   */
  beginSweep(now: number): ExpirySweep | undefined {
    const sweep = new ExpirySweep(
      this.#parts,
      { control: this.#control, log: this.#log, writer: this.#writer },
      this.#options,
      this.#owner,
      this.#commandTime ?? now,
    );
    return sweep.isDone ? undefined : sweep;
  }

  /**
   * How close the log is to the size at which writes have to wait: above 0 if less than a segment is left, 1
   * if it is reached. The caller holds the writer lock. O(segments).
   */
  get urgency(): number {
    return 1 + this.#bytesOver / this.#parts.identity.maxSegmentSize;
  }

  /**
   * Compacts until the log is within its limit, as far as that is possible now, and notes whether more should
   * be done soon. The caller holds the writer lock.
   */
  relieve(): void {
    this.isWanted = this.urgency > 0;
    const pass = this.begin(false);
    while (this.#bytesOver > 0 && pass.step());
  }

  /** The least space needed to empty one of the segments. The caller holds the writer lock. O(segments). */
  get roomToEmptyOne(): number {
    const { space } = this.#parts;
    return Math.min(
      ...this.#candidates().map(({ bytes, garbageBytes }) => space.toEmpty(bytes - garbageBytes)),
    );
  }

  /** One step of a pass: continues the current evacuation, or selects the next segment. */
  advance(pass: PassState): boolean {
    return this.#owner.withLock(() => {
      this.#removeObsolete(pass);
      if (pass.syncs.isRunning || this.#sweepValues(pass)) return true;
      if (pass.evacuation !== undefined) this.#empty(pass, pass.evacuation);
      else if (pass.isForced && !pass.hasSealed) this.#sealActive(pass);
      else return this.#next(pass);
      return true;
    });
  }

  /** Obsolete segments that are still kept. */
  get #obsolete(): readonly Segment[] {
    return this.#parts.segments.inOrder.filter((segment) => segment.isCondemned);
  }

  /** For {@link CompactionReport}. */
  get retained(): number {
    return this.#obsolete.length;
  }

  /** Removes some obsolete values; false if there are none, or none are left. */
  #sweepValues(pass: PassState): boolean {
    if (pass.valueBytes !== undefined) return false;
    pass.values ??= this.#values.run(pass.isForced, () => this.#publish(pass));
    const { done, value } = pass.values.next();
    if (done === true) pass.valueBytes = value;
    return done !== true || value > 0;
  }

  #sealActive(pass: PassState): void {
    this.#countExpired();
    const { active, inLog } = this.#parts.segments;
    if (active !== undefined) {
      const removesDeletes = active === inLog[0] && this.#removesDeletes;
      const ratio = garbageShare(this.#candidate(active), removesDeletes);
      const leastRatio = leastRatioOf(this.#options, true, this.#parts.space.isOut);
      if (pass.extent.isWhole || ratio >= leastRatio) this.#log.seal(false);
    }
    if (pass.extent.isWhole) beginFeatures(this.#control);
    pass.hasSealed = true;
    pass.lastSegmentId = this.#parts.segments.last?.segmentId ?? 0;
  }

  #next(pass: PassState): boolean {
    const best = pass.extent.isWhole ? undefined : this.#victim(pass.isForced, pass.visited);
    const victim = best ?? unsortedSegment(this.#parts, pass, this.#damaged);
    if (victim === undefined && pass.extent.isWhole) endFeatures(this.#parts, this.#log, pass.lastSegmentId);
    if (victim === undefined || victim.segmentId > pass.lastSegmentId) return false;
    pass.visited.add(victim.segmentId);
    if (best === undefined) payForSorting(this.#parts, victim);
    pass.evacuation = new SegmentEvacuation(victim, {
      control: this.#control,
      index: this.#parts.index,
      writer: this.#writer,
      ring: this.#parts.ring,
      log: this.#log,
      segmentBytesMax: this.#parts.identity.maxSegmentSize,
      inKeyOrder: readsFromDisk(this.#parts),
    });
    return true;
  }

  #empty(pass: PassState, evacuation: SegmentEvacuation): void {
    const { segment } = evacuation;
    if (!segment.isPresent || segment.isCondemned) {
      // Another thread was faster.
      pass.finish(evacuation);
      return;
    }
    const wasDone = evacuation.isDone;
    try {
      const { space, identity } = this.#parts;
      evacuation.step(stepBytesOf(identity.maxSegmentSize, space.isOut), {
        now: this.#now,
        tombstoneGraceMs: this.#options.tombstoneGraceMs,
        isOldest: this.#parts.segments.inLog[0] === segment,
        keptFrom: this.#owner.keptFrom(),
      });
    } catch (error) {
      if (!(error instanceof CodedError) || error.details['path'] !== segment.path) throw error;
      this.#damaged.add(segment.segmentId);
      pass.damages.push(error);
      pass.finish(evacuation);
      return;
    }
    // The copies have to be durable next. The caller may let the commit thread do that before the next step.
    if (!wasDone || !evacuation.isDone) return;
    this.#noneRemovableBefore = Math.max(this.#noneRemovableBefore, evacuation.forgettableAt);
    this.#condemn(pass, evacuation);
    pass.finish(evacuation);
    this.#removeObsolete(pass);
  }

  /** Marks a segment as obsolete, once the copies of its live records are durable. */
  #condemn(pass: PassState, { segment, unneededValues }: SegmentEvacuation): void {
    this.#log.commit(true);
    assert(segment !== this.#parts.segments.active, 'what is written to is not compacted');
    if (unneededValues.length > 0) this.#unneededValues.set(segment.segmentId, unneededValues);
    this.#control.set(Field.segmentsEmptied, this.#control.get(Field.segmentsEmptied) + 1);
    this.#noteHistory(segment);
    segment.condemn(this.#control.get(Field.lastSequence), this.#control.get(Field.nextGeneration));
    this.#publish(pass);
  }

  #publish(pass: PassState): void {
    if (pass.syncs.canWait) pass.syncs.add(this.#owner.publishSoon());
    else this.#parts.catalog.publish(false);
  }

  /** Records that the writes of a segment leave the log; the copies do not count as writes. */
  #noteHistory({ firstSequence, lastSequence }: Segment): void {
    // A segment that holds nothing but copies has no writes of its own.
    if (lastSequence < firstSequence) return;
    const before = this.#control.get(Field.compactedSequence);
    this.#control.set(Field.compactedSequence, Math.max(before, lastSequence));
  }

  /** Removes the obsolete segments that no reader needs and that no durable manifest names. */
  #removeObsolete(pass: PassState): void {
    for (const segment of this.#obsolete) {
      if (!this.#isFree(segment)) continue;
      if (this.#control.get(Field.publishedGeneration) < segment.goneWithGeneration) {
        if (pass.syncs.isRunning) continue;
        // The thread that marked it as obsolete may have died before it published a manifest without it.
        this.#log.commit(true);
        this.#publish(pass);
        if (pass.syncs.canWait) continue;
      }
      pass.removed.push(segment.bytes);
      this.#remove(segment);
    }
  }

  #isFree(segment: Segment): boolean {
    return this.#owner.keptFrom() >= segment.emptiedAt;
  }

  #remove(segment: Segment): void {
    const { ring, segments, fileSystem, identity, values } = this.#parts;
    ring.forget(addressOf(segment.slot, UNIT_BYTES), SLOT_BYTES / ring.pageBytes);
    this.#control.stage(Field.segmentsRemoved, this.#control.get(Field.segmentsRemoved) + 1);
    this.#control.stage(Field.bytesRemoved, this.#control.get(Field.bytesRemoved) + segment.bytes);
    this.#control.publish();
    segments.remove(segment);
    this.#expiredBytes.delete(segment.slot);
    const path = fileSystem.join(identity.directory, storeFileName('segment', segment.segmentId));
    // On a full device, the space is needed at once.
    if (this.#control.get(Field.noSpaceSince) === 0) removeSoon(fileSystem, path);
    else removeQuietly(fileSystem, path);
    for (const valueId of this.#unneededValues.get(segment.segmentId) ?? [])
      values.discard(valueId, valueId + 1);
    this.#unneededValues.delete(segment.segmentId);
  }

  #victim(isForced: boolean, visited: ReadonlySet<number>): Segment | undefined {
    const candidates = this.#candidates();
    const { space } = this.#parts;
    // On a full device, the copies have to fit before the segment is removed.
    const room = space.isOut ? space.available : Infinity;
    const open = candidates.filter(
      ({ segmentId, bytes, garbageBytes }) =>
        !visited.has(segmentId) &&
        !this.#damaged.has(segmentId) &&
        space.toEmpty(bytes - garbageBytes) <= room,
    );
    const isOldestOpen = open[0] !== undefined && open[0] === candidates[0];
    const leastRatio = leastRatioOf(this.#options, isForced, space.isOut);
    return chooseVictim(open, leastRatio, this.#removesDeletes && isOldestOpen)?.segment;
  }

  #candidates(): readonly Candidate[] {
    return this.#parts.segments.inLog.map((segment) => this.#candidate(segment));
  }

  #candidate(segment: Segment): Candidate {
    const { segmentId, state, bytes, deleteCount } = segment;
    const counted = this.#parts.control.garbage[segment.slot]! * UNIT_BYTES;
    // Both numbers may be estimates; their sum is limited to the size of the segment.
    const garbageBytes = Math.min(bytes, counted + (this.#expiredBytes.get(segment.slot) ?? 0));
    return { segment, segmentId, state, bytes, garbageBytes, deleteCount };
  }

  /** Estimates how much of each segment are long expired records. O(keys with an expiry time). */
  #countExpired(): void {
    this.#expiredCountedAt = this.#parts.clock.highWater;
    try {
      this.#expiredBytes = this.#expiredBySlot();
    } catch (error) {
      // A check of the store reports damaged records; until then, the old estimate is kept.
      if (!(error instanceof CodedError)) throw error;
    }
  }

  #expiredBySlot(): Map<number, number> {
    const { index, segments } = this.#parts;
    const bytes = new Map<number, number>();
    for (const address of index.expiredBefore(this.#now - this.#options.tombstoneGraceMs)) {
      const slot = slotOf(address);
      const segment = segments.at(slot);
      const average = segment.recordCount === 0 ? 0 : segment.bytes / segment.recordCount;
      bytes.set(slot, (bytes.get(slot) ?? 0) + average);
    }
    return bytes;
  }

  /** The time by which the age of deletes and expired records is measured. */
  get #now(): number {
    return this.#commandTime ?? this.#parts.clock.highWater;
  }

  /** Whether some deletes may be old enough to be removed. */
  get #removesDeletes(): boolean {
    return this.#now >= this.#noneRemovableBefore;
  }
}
