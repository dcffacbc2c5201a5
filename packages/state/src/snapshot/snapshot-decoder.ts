/**
 * Decodes a portable snapshot from chunks of any size. Records are returned only after the checksum of their block
 * was verified, lengths beyond the format's limits are refused, and only {@link SnapshotDecoder.finish} proves that
 * the snapshot is complete.
 *
 * Memory: one block, and the record that is being assembled.
 */

import { malformedSnapshot } from './malformed-snapshot.ts';
import {
  chainedChecksum,
  decodeSnapshotHeader,
  decodeSnapshotTrailer,
  type SnapshotPosition,
  type SnapshotSummary,
  type SnapshotTotals,
} from './snapshot-frame.ts';
import {
  BLOCK_PAYLOAD_BYTES_MAX,
  snapshotBlockLayout,
  snapshotHeaderLayout,
  snapshotTrailerLayout,
  TRAILER_MARK,
} from './snapshot-layout.ts';
import { SnapshotRecordReader, type MarkedRecord } from './snapshot-records.ts';
import { TotalsCounter } from './snapshot-totals.ts';

const HEADER_BYTES = snapshotHeaderLayout.totalBytes;
const BLOCK_HEADER_BYTES = snapshotBlockLayout.totalBytes;
const TRAILER_BYTES = snapshotTrailerLayout.totalBytes;

export class SnapshotDecoder {
  /** The structure that is being collected: header, block or trailer. */
  readonly #frame: Uint8Array = new Uint8Array(BLOCK_HEADER_BYTES + BLOCK_PAYLOAD_BYTES_MAX);
  readonly #frameView: DataView = new DataView(this.#frame.buffer);
  #filled = 0;
  /** Length of the structure, as far as it is known from its first bytes. */
  #needed: number = HEADER_BYTES;
  /** Offset of the structure in the snapshot. */
  #at = 0;
  #chain = 0;
  #position: SnapshotPosition | undefined;
  #totals: SnapshotTotals | undefined;
  readonly #counter = new TotalsCounter();
  #reader: SnapshotRecordReader | undefined;

  /** The contents of the header, once it has been read. */
  get position(): SnapshotPosition | undefined {
    return this.#position;
  }

  /**
   * Reads `chunk`, which is borrowed until the iteration ends, and yields the records that are complete; they belong
   * to the caller. Throws `STATE_MALFORMED_SNAPSHOT` or `STATE_SNAPSHOT_UNSUPPORTED`.
   */
  *push(chunk: Uint8Array): Generator<MarkedRecord, void, undefined> {
    for (let offset = 0; offset < chunk.length;) {
      if (this.#totals !== undefined) throw malformedSnapshot(this.#at, 'the end of the input', 'more bytes');
      const count = Math.min(chunk.length - offset, this.#needed - this.#filled);
      this.#frame.set(chunk.subarray(offset, offset + count), this.#filled);
      this.#filled += count;
      offset += count;
      if (this.#filled === this.#needed) yield* this.#take();
    }
  }

  /** A summary of the snapshot, if it is complete. Throws `STATE_MALFORMED_SNAPSHOT`. */
  finish(): SnapshotSummary {
    if (this.#position === undefined || this.#totals === undefined) {
      throw malformedSnapshot(this.#at + this.#filled, 'more data', 'the end of the input');
    }
    return { ...this.#position, ...this.#totals };
  }

  /** Handles a complete structure, or its first bytes, which give its length. */
  *#take(): Generator<MarkedRecord, void, undefined> {
    if (this.#position === undefined) {
      this.#position = decodeSnapshotHeader(this.#frame.subarray(0, HEADER_BYTES));
      this.#chain = this.#frameView.getUint32(snapshotHeaderLayout.offsets.checksum, true);
      const features = snapshotHeaderLayout.read(this.#frameView, 0, 'features')!;
      this.#reader = new SnapshotRecordReader(this.#position.latestVersion, features);
      this.#next();
    } else if (this.#needed === BLOCK_HEADER_BYTES) {
      this.#needed = this.#announcedBytes();
    } else if (this.#frameView.getUint32(0, true) === TRAILER_MARK) {
      this.#takeTrailer();
      this.#next();
    } else {
      const end = this.#needed;
      const checksum = chainedChecksum(this.#frame, end, this.#chain);
      if (checksum !== this.#frameView.getUint32(snapshotBlockLayout.offsets.checksum, true)) {
        throw malformedSnapshot(this.#at, 'a block that matches its checksum', 'another checksum');
      }
      this.#chain = checksum;
      yield* this.#records(this.#frame.subarray(BLOCK_HEADER_BYTES, end));
      this.#next();
    }
  }

  #next(): void {
    this.#at += this.#filled;
    this.#filled = 0;
    this.#needed = BLOCK_HEADER_BYTES;
  }

  #announcedBytes(): number {
    const payloadBytes = this.#frameView.getUint32(0, true);
    if (payloadBytes === TRAILER_MARK) return TRAILER_BYTES;
    if (payloadBytes <= BLOCK_PAYLOAD_BYTES_MAX) return BLOCK_HEADER_BYTES + payloadBytes;
    throw malformedSnapshot(
      this.#at,
      `a payload of at most ${BLOCK_PAYLOAD_BYTES_MAX} bytes`,
      `${payloadBytes} bytes`,
    );
  }

  #takeTrailer(): void {
    const totals = decodeSnapshotTrailer(this.#frame.subarray(0, TRAILER_BYTES), this.#chain, this.#at);
    if (this.#reader?.isBetweenRecords !== true) {
      throw malformedSnapshot(this.#at, 'the rest of a record', 'the trailer');
    }
    const counted = this.#counter.finish();
    for (const total of ['entries', 'tombstones', 'entriesDigest', 'tombstonesDigest'] as const) {
      if (totals[total] === counted[total]) continue;
      throw malformedSnapshot(
        this.#at + snapshotTrailerLayout.offsets[total],
        `the trailer's ${total} field to match the records`,
        'a different value',
      );
    }
    this.#totals = counted;
  }

  /** The records that end in the payload of the block. */
  *#records(payload: Uint8Array): Generator<MarkedRecord, void, undefined> {
    const payloadAt = this.#at + BLOCK_HEADER_BYTES;
    for (const [key, record, system] of this.#reader!.read(payload, payloadAt)) {
      if (!this.#counter.isInOrder(key, system))
        throw malformedSnapshot(this.#at, 'keys in ascending order', 'a key out of order');
      this.#counter.count(key, record, system);
      yield [key, record, system];
    }
  }
}
