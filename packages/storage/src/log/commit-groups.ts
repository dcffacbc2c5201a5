/**
 * The commit groups of the active segment: closes the open group and records that a closed one is written or
 * durable. The control block describes both groups, so any thread that holds the writer lock can write
 * the closed one, or finish it if another thread has written it.
 */
import { assert } from '@htkv/base';

import { COMMIT_TRAILER_BYTES } from '../format/commit-trailer.ts';
import { encodePad } from '../format/record.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import type { SegmentTable } from '../segment/segment-table.ts';
import type { Segment } from '../segment/segment.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import type { LogSignal } from '../threads/log-signal.ts';
import { Field } from '../threads/store-fields.ts';
import type { CommitMeter } from './commit-meter.ts';
import { groupEnd, type ClosedGroup } from './group-writer.ts';
import { placeTrailer } from './log-tail.ts';

type GroupContext = Pick<SegmentContext, 'ring' | 'segments' | 'control' | 'signal'>;

export class CommitGroups {
  readonly #ring: PageRing;
  readonly #segments: SegmentTable;
  readonly #control: ControlBlock;
  readonly #signal: LogSignal;
  /** Sequence of the record that recovery is rewriting, 0 for none. Groups of such records are flagged. */
  rewriteSequence = 0;
  /** @internal Set by its creator: released declarations fix the parameters of the constructor. */
  meter!: CommitMeter;

  constructor({ ring, segments, control, signal }: GroupContext) {
    this.#ring = ring;
    this.#segments = segments;
    this.#control = control;
    this.#signal = signal;
  }

  /** The closed group that is not yet known to be written. */
  get closed(): ClosedGroup | undefined {
    const segment = this.#segments.active;
    if (segment === undefined) return undefined;
    return closedGroupOf(this.#control, this.#segments, segment, this.rewriteSequence !== 0);
  }

  /** @internal Whether `group` is still the closed one. A thread that has died, or has written on, may have finished it. */
  isUnfinished({ slot, trailerOffset }: ClosedGroup): boolean {
    return this.#segments.active?.slot === slot && this.#control.get(Field.closedTrailer) === trailerOffset;
  }

  /** Id from which on values belong to groups that are not yet known to be written. */
  get firstUnwrittenValue(): number {
    const hasClosed = this.#control.get(Field.closedTrailer) !== 0;
    return this.#control.get(hasClosed ? Field.closedValues : Field.openValues);
  }

  /**
   * Closes the open group so that any thread can write it; `undefined` if it has no records. The next record
   * begins the next group. At most one closed group is unfinished at a time.
   */
  close(): ClosedGroup | undefined {
    const segment = this.#segments.active;
    const control = this.#control;
    if (segment === undefined || control.get(Field.groupRecords) === 0) return undefined;
    assert(control.get(Field.closedTrailer) === 0, 'one group is written at a time');
    const trailerOffset = placeTrailer(this.#ring, segment.slot, control.get(Field.tail));
    // A reader that walks the log before the trailer is written finds padding of the same size.
    const trailerAt = this.#ring.atOffset(segment.slot, trailerOffset);
    encodePad(this.#ring.view, trailerAt, COMMIT_TRAILER_BYTES);
    stageClosing(control, segment, trailerOffset);
    control.publish();
    return this.closed;
  }

  /** Records that a closed group is written; `chain` is the chain value after it. Idempotent. */
  finish(group: ClosedGroup, chain: number): void {
    const segment = this.#segments.active;
    assert(
      segment !== undefined && group.slot === segment.slot,
      'the closed group is the one that was written',
    );
    if (group.newGeneration !== 0) this.#finishPrevious();
    if (segment.bytes < groupEnd(group)) {
      segment.extend({
        bytes: groupEnd(group),
        chain,
        lastSequence: group.lastSequence,
        recordCount: segment.recordCount + group.recordCount,
        deleteCount: segment.deleteCount + group.deleteCount,
      });
    }
    const control = this.#control;
    control.stage(Field.closedTrailer, 0);
    if (group.newGeneration !== 0) this.#stageListed(group.newGeneration);
    control.stage(Field.writtenSequence, Math.max(control.get(Field.writtenSequence), group.lastSequence));
    control.stage(Field.writtenVersion, Math.max(control.get(Field.writtenVersion), group.highestVersion));
    control.stage(Field.commits, control.get(Field.commits) + 1);
    control.publish();
  }

  /** Records that the manifest which lists the active segment is durable. */
  finishListing(generation: number): void {
    if (this.#control.get(Field.newGeneration) !== generation) return;
    this.#finishPrevious();
    this.#stageListed(generation);
    this.#control.publish();
  }

  /** Listing a segment has made the previous one durable. */
  #finishPrevious(): void {
    const { unsynced } = this.#segments;
    if (unsynced !== undefined) this.finishSyncOf(unsynced);
  }

  #stageListed(generation: number): void {
    const control = this.#control;
    const published = Math.max(control.get(Field.publishedGeneration), generation);
    control.stage(Field.publishedGeneration, published);
    control.stage(Field.newGeneration, 0);
  }

  /**
   * Records that what was written to the active segment is durable: everything, or its first `bytes` bytes, up to
   * the write at `lastSequence`.
   */
  finishSync(bytes?: number, lastSequence?: number): void {
    const segment = this.#segments.active;
    assert(segment !== undefined, 'a sync is of the active segment');
    this.finishSyncOf(segment, bytes, lastSequence);
  }

  /** @internal As {@link finishSync}, also for the segment that has ended last. */
  finishSyncOf(segment: Segment, bytes?: number, lastSequence?: number): void {
    assert((this.#segments.unsynced ?? segment) === segment, 'segments become durable in their order');
    const control = this.#control;
    const [sequenceBefore, bytesBefore] = [control.get(Field.durableSequence), segment.durableBytes];
    const sequence = Math.max(sequenceBefore, lastSequence ?? segment.lastSequence);
    // In this order: if the thread dies in between, the next one syncs again.
    control.set(Field.durableSequence, sequence);
    segment.markDurable(bytes);
    this.#signal.notify();
    this.meter.addSync(sequence - sequenceBefore, segment.durableBytes - bytesBefore);
  }
}

/**
 * Stages that the open group is closed by a trailer at `trailerOffset` of `segment`, and that a new, empty
 * group is open.
 */
function stageClosing(control: ControlBlock, segment: Segment, trailerOffset: number): void {
  control.stage(Field.tail, trailerOffset + COMMIT_TRAILER_BYTES);
  control.stage(Field.closedTrailer, trailerOffset);
  control.stage(Field.closedRecords, control.get(Field.groupRecords));
  control.stage(Field.closedDeletes, control.get(Field.groupDeletes));
  control.stage(Field.closedFirstSequence, control.get(Field.groupFirstSequence));
  control.stage(Field.closedLastSequence, control.get(Field.groupLastSequence));
  control.stage(Field.closedHighestVersion, control.get(Field.highestVersion));
  control.stage(Field.closedDurableBytes, segment.durableBytes);
  control.stage(Field.closedValues, control.get(Field.openValues));
  control.stage(Field.openValues, control.get(Field.nextValueId));
  stageEmptyGroup(control);
}

/** Stages that the open group has no records. */
export function stageEmptyGroup(control: ControlBlock): void {
  control.stage(Field.groupRecords, 0);
  control.stage(Field.groupDeletes, 0);
  control.stage(Field.groupFirstSequence, 0);
  control.stage(Field.groupLastSequence, 0);
}

/** The closed group of `segment`, the active segment; undefined if there is none. */
function closedGroupOf(
  control: ControlBlock,
  segments: SegmentTable,
  segment: Segment,
  isRewriting: boolean,
): ClosedGroup | undefined {
  const trailerOffset = control.get(Field.closedTrailer) | 0;
  if (trailerOffset === 0) return undefined;
  return {
    slot: segment.slot,
    seed: segment.seed,
    start: segment.bytes | 0,
    trailerOffset,
    previousChain: segment.chain,
    rewritten: isRewriting,
    recordCount: control.get(Field.closedRecords),
    deleteCount: control.get(Field.closedDeletes),
    firstSequence: control.get(Field.closedFirstSequence),
    lastSequence: control.get(Field.closedLastSequence),
    highestVersion: control.get(Field.closedHighestVersion),
    durableSegmentId: segment.segmentId,
    durableBytes: control.get(Field.closedDurableBytes),
    firstValueId: control.get(Field.closedValues),
    endValueId: control.get(Field.openValues),
    newGeneration: control.get(Field.newGeneration),
    unsyncedId: segments.unsynced?.segmentId ?? 0,
  };
}
