/**
 * Writes a state as a portable snapshot: its records in key order, entries and tombstones merged, in blocks with
 * chained checksums. The format is independent of how a store keeps its records; the same state gives the same bytes.
 * `docs/internals/format.md` describes it.
 *
 * Memory: two blocks, and what the view holds for the current record.
 */

import { compareBytes } from '@htkv/base';
import { ArgumentRangeError, valueOutside } from '@htkv/base/internal';

import { checkKey, checkTimestamp, checkValue, checkVersion } from '../command/check-fields.ts';
import type { Entry, Tombstone } from '../command/entry.ts';
import { BEFORE_EVERY_EXPIRY } from '../command/entry.ts';
import type { SnapshotRecord, StateView } from '../machine/state-view.ts';
import {
  chainedChecksum,
  encodeSnapshotHeader,
  encodeSnapshotTrailer,
  type SnapshotPosition,
  type SnapshotSummary,
} from './snapshot-frame.ts';
import {
  BLOCK_PAYLOAD_BYTES_MAX,
  snapshotBlockLayout,
  SnapshotFeature,
  snapshotHeaderLayout,
} from './snapshot-layout.ts';
import { encodeRecordHeader, type MarkedRecord } from './snapshot-records.ts';
import { TotalsCounter } from './snapshot-totals.ts';

/** A source whose entries and tombstones already come merged in key order. */
export interface RecordSource {
  records(): Iterable<SnapshotRecord>;
  /** The records of all system keys, in key order. */
  systemRecords?(): Iterable<SnapshotRecord>;
  /** Whether there may be entries with offloaded values. A source without this method has none. */
  hasValuesOutside?(): boolean;
  /** Whether damaged keys may be left out. The system records then end with their list, and are read after all others. */
  readonly skipsDamaged?: boolean | undefined;
  /** @internal An empty chunk follows after so many records, at which the caller may pause. */
  readonly recordsPerStep?: number | undefined;
  /** The highest version of any record that was ever written; 0 before the first. */
  latestVersion(): number;
}

/** The source of a snapshot: a view of a state, or its records in order. */
export type SnapshotSource =
  | Pick<StateView, 'entries' | 'tombstones' | 'latestVersion' | 'systemRecords' | 'hasValuesOutside'>
  | RecordSource;

const NOTHING = new Uint8Array(0);
const BLOCK_HEADER_BYTES = snapshotBlockLayout.totalBytes;

/**
 * Yields a snapshot of `view` in caller-owned chunks of at most 65,544 bytes, and returns its summary. The
 * view must not change during iteration. Expired entries are included, because their versions still apply.
 *
 * `position` defaults to sequence 0, time 0 and the view's latest version.
 *
 * @throws RangeError (`VALIDATION_RANGE`) if a record is newer than the latest version,
 * `STORAGE_VALUE_OUTSIDE` for an offloaded value in a view that reports none, and any error from the view
 */
export function* serializeSnapshot(
  view: SnapshotSource,
  position: Partial<SnapshotPosition> = {},
): Generator<Uint8Array, SnapshotSummary, undefined> {
  const { lastSequence = 0, latestVersion = view.latestVersion(), takenAt = 0, maxLogSize = 0 } = position;
  checkTimestamp(lastSequence, 'lastSequence');
  checkTimestamp(latestVersion, 'latestVersion');
  checkTimestamp(takenAt, 'takenAt');
  checkTimestamp(maxLogSize, 'maxLogSize');
  const stated = { lastSequence, latestVersion, takenAt, ...(maxLogSize > 0 && { maxLogSize }) };
  const skipsDamaged = 'skipsDamaged' in view && view.skipsDamaged === true;
  const system = (view.systemRecords?.() ?? [])[Symbol.iterator]();
  const firstSystemRecord = skipsDamaged ? undefined : system.next();
  const hasOffloaded = view.hasValuesOutside?.() === true;
  const features =
    (skipsDamaged ? SnapshotFeature.skippedKeys : 0) |
    (firstSystemRecord?.done === true ? 0 : SnapshotFeature.systemKeys) |
    (hasOffloaded ? SnapshotFeature.offloadedValues : 0);
  const header = encodeSnapshotHeader(stated, features);
  const blocks = new BlockWriter(
    new DataView(header.buffer).getUint32(snapshotHeaderLayout.offsets.checksum, true),
  );
  yield header;
  const totals = new TotalsCounter();
  const { recordsPerStep = Infinity } = view as RecordSource;
  let count = 0;
  for (const [key, record, isSystem] of allRecords(view, system, firstSystemRecord)) {
    checkRecord(key, record, latestVersion, hasOffloaded);
    totals.count(key, record, isSystem);
    const recordHeader = encodeRecordHeader(key, record, isSystem);
    const parts = [recordHeader, key, 'deleted' in record ? NOTHING : record.value];
    for (const part of parts) {
      for (let offset = blocks.add(part, 0); blocks.isFull; offset = blocks.add(part, offset)) {
        yield blocks.finish();
      }
    }
    if ((count += 1) % recordsPerStep === 0) yield NOTHING;
  }
  if (!blocks.isEmpty) yield blocks.finish();
  yield encodeSnapshotTrailer(totals.finish(), blocks.chain);
  return { ...stated, ...totals.finish() };
}

function* allRecords(
  view: SnapshotSource,
  system: Iterator<SnapshotRecord>,
  firstSystemRecord: IteratorResult<SnapshotRecord> | undefined,
): Generator<MarkedRecord, void, undefined> {
  for (const record of 'records' in view ? view.records() : recordsInOrder(view))
    yield [...record, undefined];
  for (let next = firstSystemRecord ?? system.next(); next.done !== true; next = system.next())
    yield [...next.value, true];
}

/** Entries and tombstones as one sequence, ascending by key. */
export function* recordsInOrder(
  view: Pick<StateView, 'entries' | 'tombstones'>,
): Generator<SnapshotRecord, void, undefined> {
  const entries = view.entries(BEFORE_EVERY_EXPIRY)[Symbol.iterator]();
  const tombstones = view.tombstones()[Symbol.iterator]();
  let entry = entries.next();
  let tombstone = tombstones.next();
  while (entry.done !== true || tombstone.done !== true) {
    const isEntryNext =
      tombstone.done === true ||
      (entry.done !== true && compareBytes(entry.value[0], tombstone.value[0]) < 0);
    if (isEntryNext && entry.done !== true) {
      yield entry.value;
      entry = entries.next();
    } else if (tombstone.done !== true) {
      yield tombstone.value;
      tombstone = tombstones.next();
    }
  }
}

/** Splits a stream of bytes into blocks. */
class BlockWriter {
  /** The checksum of the previous block, from which the next one is continued. */
  chain: number;
  #block: Uint8Array = newBlock();
  #end: number = BLOCK_HEADER_BYTES;

  constructor(chain: number) {
    this.chain = chain;
  }

  get isEmpty(): boolean {
    return this.#end === BLOCK_HEADER_BYTES;
  }

  get isFull(): boolean {
    return this.#end === this.#block.length;
  }

  /** Adds `bytes` from `offset` on until the block is full; returns the offset of the first byte that was not added. */
  add(bytes: Uint8Array, offset: number): number {
    const count = Math.min(bytes.length - offset, this.#block.length - this.#end);
    this.#block.set(count === bytes.length ? bytes : bytes.subarray(offset, offset + count), this.#end);
    this.#end += count;
    return offset + count;
  }

  /** Returns the finished block, owned by the caller, and begins the next one. */
  finish(): Uint8Array {
    const block = this.#block.subarray(0, this.#end);
    const view = new DataView(block.buffer);
    snapshotBlockLayout.write(view, 0, 'payloadBytes', this.#end - BLOCK_HEADER_BYTES);
    this.chain = chainedChecksum(block, this.#end, this.chain);
    snapshotBlockLayout.write(view, 0, 'checksum', this.chain);
    this.#block = newBlock();
    this.#end = BLOCK_HEADER_BYTES;
    return block;
  }
}

function newBlock(): Uint8Array {
  return new Uint8Array(BLOCK_HEADER_BYTES + BLOCK_PAYLOAD_BYTES_MAX);
}

function checkRecord(
  key: Uint8Array,
  record: Entry | Tombstone,
  latestVersion: number,
  mayBeOffloaded: boolean,
): void {
  checkKey(key);
  checkVersion(record.version);
  checkTimestamp(record.timestamp);
  if (record.version > latestVersion) {
    throw new ArgumentRangeError(
      `latestVersion must not be lower than any record's version (${record.version}), received ${latestVersion}`,
    );
  }
  if ('deleted' in record) return;
  if (record.outside === true && !mayBeOffloaded) throw valueOutside();
  checkValue(record.value);
  if (record.expiresAt !== undefined) checkTimestamp(record.expiresAt, 'expiresAt');
}
