/** Sets the time of a store back, after a clock that was ahead has moved it into the future. */
import { CodedError } from '@htkv/base';

import type { Steps } from '../base/steps.ts';
import { replaceExpired } from '../compaction/expiry-sweep.ts';
import { decodeRecordHeader, recordKey, RecordType, type RecordHead } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { RecordGroup } from '../index/walk/record-group.ts';
import type { LogContext } from '../log/log-context.ts';
import { PageReader } from '../segment/page-reader.ts';
import type { Segment } from '../segment/segment.ts';
import { Field } from '../threads/store-fields.ts';

export class StoreTime {
  readonly #context: LogContext;

  constructor(context: LogContext) {
    this.#context = context;
  }

  /**
   * A number that changes with each reset. The caller has to discard the times that it has read under another
   * one.
   */
  readResets(): number {
    return this.#context.clock.readResets();
  }

  /**
   * Sets the time to `now`, durably: recovery takes it from the newest manifest alone, never from a record or a checkpoint.
   * Throws `STORAGE_NOT_OPENER`, and what committing throws.
   */
  reset(now: number): void {
    const { isAttached, clock, catalog, control, guard, session } = this.#context;
    if (isAttached) {
      throw new CodedError('STORAGE_NOT_OPENER', 'only the thread that opened the store can reset the clock');
    }
    session.run(() => {
      guard.commit(true);
      const before = Math.max(
        clock.highWater,
        control.get(Field.removedExpiry),
        control.get(Field.timeBeforeReset),
      );
      control.stage(Field.timeBeforeReset, before);
      control.stage(Field.resetSequence, control.get(Field.lastSequence));
      control.set(Field.removedExpiry, 0);
      clock.reset(now);
      guard.attempt(() => catalog.publish(guard.isClean));
    });
  }

  /**
   * The time up to which expired entries may have been removed, for a watch that is at `sequence`. Earlier processes are assumed to
   * have kept them for the same grace period. Takes no lock.
   */
  removedBy(now: number, sequence: number): number {
    const fields = this.#context.control.copy();
    return Math.max(
      now - this.#context.identity.compaction.tombstoneGraceMs,
      fields[Field.removedExpiry]!,
      sequence <= fields[Field.resetSequence]! ? fields[Field.timeBeforeReset]! : 0,
    );
  }

  /** Returns a function that does a step of {@link restampTombstones}, and returns true after the last one. */
  beginRestamping(): () => boolean {
    const steps = restampTombstones(this.#context);
    return () => this.#context.session.run(() => steps.next().done === true);
  }
}

/** Groups of records per step: about a millisecond of work. */
const GROUPS_PER_STEP = 16;

interface Tombstone {
  readonly address: number;
  readonly head: RecordHead;
  readonly key: Uint8Array;
}

/**
 * Gives tombstones that are stamped in the future the present time. After a clock that was ahead is reset,
 * they would otherwise stay until that time. Each is replaced as an expired entry is, which readers do not
 * notice.
 *
 * Reads the segments that have tombstones. Each step needs the writer lock, and throws what appending throws. What cannot be
 * read is left out: a check of the store reports it.
 */
function* restampTombstones(context: LogContext): Steps<void> {
  for (let after = 0; context.control.get(Field.deletedKeys) > 0;) {
    // Compaction may have copied tombstones to the open group.
    context.guard.commit(false);
    const segment = context.segments.inLog.find(
      ({ segmentId, deleteCount }) => segmentId > after && deleteCount > 0,
    );
    if (segment === undefined) return;
    after = segment.segmentId;
    yield* restampSegment(segment, context);
  }
}

function* restampSegment(segment: Segment, context: LogContext): Steps<void> {
  const { index, ring, clock } = context;
  const group = new RecordGroup(index.table, ring.addresses);
  const page = new PageReader(ring);
  const { bytes } = segment;
  const isInLog = (): boolean => segment.isPresent && !segment.isObsolete;
  for (
    let [offset, groups] = [SEGMENT_HEADER_BYTES, 1];
    isInLog() && offset >= 0 && offset < bytes;
    groups += 1
  ) {
    if (!page.tryLoad(segment, offset)) return;
    offset = group.take(page, offset, bytes);
    for (const { address, head: header, key } of tombstonesAfter(clock.highWater, group, page)) {
      if (!isInLog() || !index.isNewestOfKey(header.keyHash, address)) continue;
      context.guard.append(() =>
        replaceExpired(context, address, { ...header, timestamp: clock.highWater }, key),
      );
    }
    if (groups % GROUPS_PER_STEP === 0) yield;
  }
}

/** Copies of the group's tombstones that are stamped after `time`: appending may evict the page. */
function tombstonesAfter(time: number, group: RecordGroup, page: PageReader): Tombstone[] {
  const { bytes, view } = page.image;
  return [...group.froms.subarray(0, group.count)].flatMap((from, record) => {
    const header = decodeRecordHeader(view, from);
    if (header?.type !== RecordType.delete || header.timestamp <= time) return [];
    if (!page.isValid(from)) return [];
    return {
      address: group.addresses[record]! >>> 0,
      head: header,
      key: recordKey(bytes, from, header).slice(),
    };
  });
}
