/**
 * Repairs the end of the log after an unclean stop: the active segment is closed at its last proven byte, and the valid
 * groups after it are rewritten. The page cache may contain bytes that never reached the disk, so nothing is ever appended
 * after them.
 *
 * Rewritten records keep their sequences, and are
 * written in as many groups and segments as necessary. All of them become part of the store together, when a
 * manifest lists their segments.
 */
import { isNoSpaceFailure } from '../base/failure.ts';
import { storeFileName } from '../format/file-names.ts';
import { SegmentState } from '../format/manifest.ts';
import {
  decodeRecordHeader,
  recordBytes,
  recordKey,
  recordPointer,
  RecordType,
  recordValue,
  type RecordHead,
  type ValuePointer,
} from '../format/record.ts';
import { removeQuietly } from '../fs/checked-io.ts';
import type { LogContext } from '../log/log-context.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { SegmentTable } from '../segment/segment-table.ts';
import type { UnprovenGroup } from './recover-segments.ts';

/** A record to rewrite unchanged, including its sequence. */
export interface RewrittenRecord {
  readonly head: RecordHead;
  readonly key: Uint8Array;
  readonly value: Uint8Array | ValuePointer | undefined;
}

export class TailRewriter {
  readonly #context: LogContext;

  constructor(context: LogContext) {
    this.#context = context;
  }

  /** Sequence of the record being rewritten, 0 for none; new segments begin with it. */
  get sequence(): number {
    return this.#context.log.groups.rewriteSequence;
  }

  /**
   * Rewrites the records of a group after the previous ones; `firstSequence` is that of its first
   * write. Throws what writing throws.
   */
  rewrite(records: readonly RewrittenRecord[], firstSequence: number): void {
    const { log, writer } = this.#context;
    const { groups } = log;
    groups.rewriteSequence = Math.max(groups.rewriteSequence, firstSequence);
    for (const { head: header, key, value } of records) {
      if (header.relocated !== true) groups.rewriteSequence = header.sequence;
      const { keyBytes, valueBytes, expiresAt, separated } = header;
      log.reserveOne(recordBytes(keyBytes, valueBytes, expiresAt !== undefined, separated));
      writer.find(key, header.system);
      writer.rewrite(header, value, groups.rewriteSequence);
    }
  }

  /** Makes the rewritten records durable, and publishes a manifest with their segments. */
  finish(): void {
    const { log, catalog } = this.#context;
    log.commit(true);
    log.groups.rewriteSequence = 0;
    catalog.publish(false);
  }
}

/** Live records of segments that have left the table, and the sequence that their copies follow. */
export interface TakenRecords {
  readonly records: readonly RewrittenRecord[];
  readonly sequence: number;
}

/**
 * Makes everything recovered durable. Returns the names of files that the new manifest no longer needs.
 * Throws what writing throws; the directory then still has all its files, and another open can start again.
 */
export function repairTail(
  rewriter: TailRewriter,
  { segments, ring, log, fileSystem }: LogContext,
  unproven: readonly UnprovenGroup[],
  taken?: TakenRecords,
): string[] {
  const unneeded = endLastSegment(segments, ring);
  const kept = segments.inOrder.length;
  try {
    if (taken !== undefined) rewriter.rewrite(taken.records, taken.sequence);
    for (const group of unproven) rewriter.rewrite(rewrittenRecords(group), group.firstSequence);
    log.commit(false);
  } catch (error) {
    // No manifest lists the copies, and the next attempt needs their space.
    if (isNoSpaceFailure(error))
      for (const { path } of segments.inOrder.slice(kept)) removeQuietly(fileSystem, path);
    throw error;
  }
  rewriter.finish();
  return unneeded;
}

function endLastSegment(segments: SegmentTable, ring: PageRing): string[] {
  const { last } = segments;
  if (last?.state !== SegmentState.active) return [];
  last.end(SegmentState.cut);
  if (last.recordCount > 0) return [];
  ring.forgetSlot(last.slot);
  segments.removeLast();
  return [storeFileName('segment', last.segmentId)];
}

function rewrittenRecords({ bytes, records }: UnprovenGroup): RewrittenRecord[] {
  return records.map((offset) => rewrittenRecord(bytes, offset));
}

/** The valid record at `offset`; its value is borrowed from `bytes`. */
export function rewrittenRecord(bytes: Uint8Array, offset: number): RewrittenRecord {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const header = decodeRecordHeader(view, offset)!;
  // A copy: the index keeps the key of its last lookup, which would keep the whole segment in memory.
  const key = recordKey(bytes, offset, header).slice();
  if (header.separated) return { head: header, key, value: recordPointer(view, offset, header) };
  return {
    head: header,
    key,
    value: header.type === RecordType.set ? recordValue(bytes, offset, header) : undefined,
  };
}
