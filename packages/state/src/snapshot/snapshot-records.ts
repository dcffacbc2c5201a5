/**
 * Encodes and decodes the records of a portable snapshot: a header of 32 bytes, the key, the value. A record may span
 * blocks.
 */

import { GrowingBytes } from '../bytes/growing-bytes.ts';
import { PLACE_BYTES_MAX, VALUE_BYTES_MAX } from '../command/command.ts';
import type { Entry, Tombstone } from '../command/entry.ts';
import type { SnapshotRecord } from '../machine/state-view.ts';
import { malformedSnapshot } from './malformed-snapshot.ts';
import { SnapshotFeature, SnapshotRecordKind, snapshotRecordLayout } from './snapshot-layout.ts';

/** A record of a snapshot, with a mark for that of a system key. */
export type MarkedRecord = readonly [...SnapshotRecord, system: true | undefined];

type HeaderField = keyof typeof snapshotRecordLayout.sizes;

interface PendingRecord {
  readonly kind: number;
  readonly system: true | undefined;
  readonly outside: true | undefined;
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt: number;
  readonly key: GrowingBytes;
  readonly value: GrowingBytes;
}

const HEADER_BYTES = snapshotRecordLayout.totalBytes;
const KINDS: ReadonlySet<number> = new Set(Object.values(SnapshotRecordKind));
/** The difference between the kind of a system key's record and that of a user key's. */
const SYSTEM = SnapshotRecordKind.systemEntry - SnapshotRecordKind.entry;
/** The difference between the kind of an entry with an offloaded value and that of a local one. */
const OFFLOADED = SnapshotRecordKind.offloadedEntry - SnapshotRecordKind.entry;

/** The record header, which precedes the key, in a new array. */
export function encodeRecordHeader(
  key: Uint8Array,
  record: Entry | Tombstone,
  system: true | undefined,
): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES);
  const view = new DataView(bytes.buffer);
  snapshotRecordLayout.write(view, 0, 'kind', kindOf(record) + (system === true ? SYSTEM : 0));
  snapshotRecordLayout.write(view, 0, 'keyBytes', key.length);
  snapshotRecordLayout.write(view, 0, 'version', record.version);
  snapshotRecordLayout.write(view, 0, 'timestamp', record.timestamp);
  if ('deleted' in record) return bytes;
  snapshotRecordLayout.write(view, 0, 'valueBytes', record.value.length);
  snapshotRecordLayout.write(view, 0, 'expiresAt', record.expiresAt ?? 0);
  return bytes;
}

/** Assembles records from the payloads of blocks. */
export class SnapshotRecordReader {
  readonly #latestVersion: number;
  readonly #features: number;
  readonly #header: Uint8Array = new Uint8Array(HEADER_BYTES);
  readonly #headerView: DataView = new DataView(this.#header.buffer);
  #headerBytes = 0;
  /** The current record, once its header is complete. */
  #pending: PendingRecord | undefined;

  /** No record is newer than `latestVersion`; `features` are those of the header. */
  constructor(latestVersion: number, features: number) {
    this.#latestVersion = latestVersion;
    this.#features = features;
  }

  /** Whether no record is incomplete. */
  get isBetweenRecords(): boolean {
    return this.#headerBytes === 0;
  }

  /**
   * The records that end in `payload`, which is at offset `at` of the snapshot. Throws
   * `STATE_MALFORMED_SNAPSHOT`.
   */
  *read(payload: Uint8Array, at: number): Generator<MarkedRecord, void, undefined> {
    for (let offset = 0; offset < payload.length || this.#pending !== undefined;) {
      if (this.#pending === undefined) {
        const count = Math.min(HEADER_BYTES - this.#headerBytes, payload.length - offset);
        this.#header.set(payload.subarray(offset, offset + count), this.#headerBytes);
        this.#headerBytes += count;
        offset += count;
        if (this.#headerBytes < HEADER_BYTES) return;
        this.#pending = this.#readHeader(at + offset - HEADER_BYTES);
      }
      const { key, value } = this.#pending;
      offset += key.take(payload, offset);
      offset += value.take(payload, offset);
      if (!key.isFull || !value.isFull) return;
      yield [key.bytes, recordOf(this.#pending), this.#pending.system];
      this.#pending = undefined;
      this.#headerBytes = 0;
    }
  }

  /** `at` is the approximate offset of the header in the snapshot. */
  #readHeader(at: number): PendingRecord {
    const stated = this.#field('kind', at);
    if (!this.#isKind(stated)) {
      throw malformedSnapshot(at, 'a kind of record that the header allows', `kind ${stated}`);
    }
    const outside = stated > OFFLOADED ? true : undefined;
    const system = stated - (outside === true ? OFFLOADED : 0) > SYSTEM ? true : undefined;
    const kind = stated - (outside === true ? OFFLOADED : 0) - (system === true ? SYSTEM : 0);
    const version = this.#field('version', at);
    if (version === 0 || version > this.#latestVersion) {
      throw malformedSnapshot(at, `a version from 1 to ${this.#latestVersion}`, String(version));
    }
    const valueBytes = this.#field('valueBytes', at);
    const valueBytesMax = outside === true ? PLACE_BYTES_MAX : VALUE_BYTES_MAX;
    if (valueBytes > valueBytesMax) {
      throw malformedSnapshot(at, `a value of at most ${valueBytesMax} bytes`, `${valueBytes} bytes`);
    }
    const expiresAt = this.#field('expiresAt', at);
    const isExpiryTaken = kind !== SnapshotRecordKind.entryWithExpiry && expiresAt !== 0;
    const isValueTaken = kind === SnapshotRecordKind.tombstone && valueBytes !== 0;
    if (isExpiryTaken || isValueTaken || this.#field('reserved', at) !== 0) {
      throw malformedSnapshot(at, `zeros in the unused fields of record kind ${kind}`, 'other bytes');
    }
    const timestamp = this.#field('timestamp', at);
    const key = new GrowingBytes(this.#field('keyBytes', at));
    const value = new GrowingBytes(valueBytes);
    return { kind, system, outside, version, timestamp, expiresAt, key, value };
  }

  #isKind(stated: number): boolean {
    const isOffloaded = stated > OFFLOADED;
    const isSystem = stated - (isOffloaded ? OFFLOADED : 0) > SYSTEM;
    const needed =
      (isOffloaded ? SnapshotFeature.offloadedValues : 0) | (isSystem ? SnapshotFeature.systemKeys : 0);
    return KINDS.has(stated) && (needed & ~this.#features) === 0;
  }

  #field(field: HeaderField, at: number): number {
    const integer = snapshotRecordLayout.read(this.#headerView, 0, field);
    if (integer !== undefined) return integer;
    throw malformedSnapshot(
      at + snapshotRecordLayout.offsets[field],
      `${field} to be a safe integer`,
      'a larger one',
    );
  }
}

function recordOf({ kind, outside, version, timestamp, expiresAt, value }: PendingRecord): Entry | Tombstone {
  if (kind === SnapshotRecordKind.tombstone) return { deleted: true, version, timestamp };
  const offloaded = outside === true ? { outside } : undefined;
  const entry = { value: value.bytes, version, timestamp, ...offloaded };
  return kind === SnapshotRecordKind.entry ? entry : { ...entry, expiresAt };
}

function kindOf(record: Entry | Tombstone): number {
  if ('deleted' in record) return SnapshotRecordKind.tombstone;
  const kind = record.expiresAt === undefined ? SnapshotRecordKind.entry : SnapshotRecordKind.entryWithExpiry;
  return record.outside === true ? kind + OFFLOADED : kind;
}
