/** Records as callers pass and receive them, independent of their layout in the log. */
import { recordBytes, RecordType, type RecordHead } from './record.ts';
import type { AddressSpace } from './address.ts';

/** One write. The store copies key and value before `apply` returns. */
export type RecordWrite =
  | {
      readonly type: 'set';
      readonly key: Uint8Array;
      readonly value: Uint8Array;
      readonly version: number;
      readonly timestamp: number;
      readonly expiresAt?: number | undefined;
      readonly system?: true | undefined;
      /**
       * See `move` of {@link WriteDraft}: offloads the value (`outside`), or makes it local again (`inside`).
       */
      readonly move?: 'outside' | 'inside' | undefined;
    }
  | {
      readonly type: 'delete';
      readonly key: Uint8Array;
      readonly version: number;
      readonly timestamp: number;
      readonly system?: true | undefined;
    };

/** What is known of a write before it has a sequence and version: enough to reserve space for it. */
export type WriteDraft =
  | {
      readonly type: 'set';
      readonly key: Uint8Array;
      readonly value: Uint8Array;
      readonly expiresAt?: number | undefined;
      readonly system?: true | undefined;
      /**
       * Offloads the value of the newest record (`outside`), or makes it local again (`inside`); the record's
       * other fields stay.
       */
      readonly move?: 'outside' | 'inside' | undefined;
    }
  | {
      readonly type: 'delete';
      readonly key: Uint8Array;
      readonly system?: true | undefined;
      /** Without `version` or `ifVersion`, a key that the index does not have gets no tombstone. */
      readonly version?: number | undefined;
      readonly ifVersion?: number | undefined;
    };

/** The newest record of a key, without its value. */
export interface StoredHead {
  readonly deleted: boolean;
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt: number | undefined;
  readonly sequence: number;
}

/** The newest record of a key, with the length and location of its value. */
export interface StoredValueHead extends StoredHead {
  /** Length of the value, or of its tier pointer. */
  readonly valueBytes: number;
  /** The value is offloaded. */
  readonly outside?: true | undefined;
}

/** The newest record of a key, with its value: empty for a delete, owned by the caller. */
export interface StoredEntry extends StoredHead, StoredValueHead {
  readonly value: Uint8Array;
}

/** Converts a record header for callers. */
export function storedHeader(header: RecordHead): StoredValueHead {
  return {
    deleted: header.type === RecordType.delete,
    version: header.version,
    timestamp: header.timestamp,
    expiresAt: header.expiresAt,
    sequence: header.sequence,
    valueBytes: header.valueBytes,
    outside: header.outside,
  };
}

/** Converts a record header and its value for callers. */
export function storedEntry(header: RecordHead, value: Uint8Array): StoredEntry {
  return {
    deleted: header.type === RecordType.delete,
    version: header.version,
    timestamp: header.timestamp,
    expiresAt: header.expiresAt,
    sequence: header.sequence,
    valueBytes: header.valueBytes,
    outside: header.outside,
    value,
  };
}

/** Length of a write's record in the log; `separated` if its value gets a file of its own. */
export function bytesOfWrite(write: WriteDraft, separated: boolean): number {
  if (write.type === 'delete') return recordBytes(write.key.length, 0, false, false);
  // A moved value keeps its expiry time, if it has one.
  const mayExpire = write.expiresAt !== undefined || write.move !== undefined;
  return recordBytes(write.key.length, write.value.length, mayExpire, separated);
}

/**
 * An upper bound of the space that writes take in the log: it includes values that get a file of their own.
 */
export function bytesOfWrites(writes: readonly WriteDraft[], addresses: AddressSpace): number {
  return writes.reduce((sum, write) => sum + addresses.aligned(bytesOfWrite(write, false)), 0);
}
