/**
 * The records of the log, format 1: a barrier, a reset of the clock, a lease, or an entry with the commits of one node. `docs/internals/format.md` has
 * the bytes. The format number also covers the rules that decide outcomes, so a node stops at a number that
 * it does not know.
 */
import { crc32 } from 'node:zlib';

import { clusterFailure } from '../base/failure.ts';

export interface EncodedCommit {
  /** The batch, as `encodeCommand` returns it. */
  readonly batch: Uint8Array;
  readonly requestId: string | undefined;
}

export interface WriterEntry {
  readonly node: string;
  /** Identifies one run of the node: the index of its first barrier. */
  readonly epoch: number;
  /** Counts the entries of that run, from 1. */
  readonly serial: number;
  readonly commits: readonly EncodedCommit[];
}

export const BARRIER: Uint8Array = Uint8Array.of(0);

/** Sets the time back to that of this record. */
export const CLOCK_RESET: Uint8Array = Uint8Array.of(3);

export function isClockReset(data: Uint8Array): boolean {
  return data.length === 1 && data[0] === CLOCK_RESET[0];
}

/** How long the other nodes wait for the sender of a lease record. */
export const LEASE_MS = 1_000;

const FORMAT = 1;
const LEASE = 2;
const CHECKSUM = 1;
const EPOCH = 5;
const SERIAL = 11;
const NODE_LENGTH = 17;
const HEADER_BYTES = 18;
const COUNTER_BYTES = 6;
/** The length of the request id in 2 bytes, and that of the batch in 4. */
const COMMIT_HEADER_BYTES = 6;

/** A lease record is sent only after the member list allows it. */
export function encodeLease(epoch: number): Uint8Array {
  const bytes = Buffer.alloc(1 + COUNTER_BYTES, LEASE);
  bytes.writeUIntLE(epoch, 1, COUNTER_BYTES);
  return bytes;
}

/** The epoch of the holder; undefined for any other record. */
export function decodeLease(data: Uint8Array): number | undefined {
  if (data[0] !== LEASE || data.length !== 1 + COUNTER_BYTES) return undefined;
  return Buffer.from(data).readUIntLE(1, COUNTER_BYTES);
}

export function commitBytes({ batch, requestId = '' }: EncodedCommit): number {
  return COMMIT_HEADER_BYTES + Buffer.byteLength(requestId) + batch.length;
}

export function encodeEntry({ node, epoch, serial, commits }: WriterEntry): Uint8Array {
  let offset = HEADER_BYTES + node.length;
  const bytes = Buffer.allocUnsafe(commits.reduce((sum, commit) => sum + commitBytes(commit), offset));
  bytes[0] = FORMAT;
  bytes.writeUIntLE(epoch, EPOCH, COUNTER_BYTES);
  bytes.writeUIntLE(serial, SERIAL, COUNTER_BYTES);
  bytes[NODE_LENGTH] = bytes.write(node, HEADER_BYTES, 'latin1');
  for (const { batch, requestId = '' } of commits) {
    const idBytes = bytes.write(requestId, offset + COMMIT_HEADER_BYTES);
    bytes.writeUInt16LE(idBytes, offset);
    bytes.writeUInt32LE(batch.length, offset + 2);
    offset += COMMIT_HEADER_BYTES + idBytes;
    bytes.set(batch, offset);
    offset += batch.length;
  }
  bytes.writeUInt32LE(crc32(bytes.subarray(EPOCH)), CHECKSUM);
  return bytes;
}

/**
 * Decodes an entry; undefined for a barrier, a reset or a lease. The batches are views of `data`. Throws
 * `CLUSTER_LOG_UNREADABLE`.
 */
export function decodeEntry(data: Uint8Array): (WriterEntry & { readonly checksum: number }) | undefined {
  if ((data.length === 1 && data[0] === BARRIER[0]) || isClockReset(data)) return undefined;
  if (decodeLease(data) !== undefined) return undefined;
  if (data[0] !== FORMAT) {
    throw clusterFailure(
      'CLUSTER_LOG_UNREADABLE',
      `its format is ${data[0]}, but this version reads only format ${FORMAT}; upgrade this node`,
    );
  }
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.length);
  let offset = 0;
  const skip = (length: number): number => {
    if (offset + length > bytes.length)
      throw clusterFailure('CLUSTER_LOG_UNREADABLE', 'it is truncated; check the disks of the log servers');
    offset += length;
    return offset - length;
  };
  skip(HEADER_BYTES);
  const checksum = bytes.readUInt32LE(CHECKSUM);
  if (checksum !== crc32(bytes.subarray(EPOCH)))
    throw clusterFailure(
      'CLUSTER_LOG_UNREADABLE',
      'its checksum is wrong; check the disks of the log servers',
    );
  const node = bytes.toString('latin1', skip(bytes[NODE_LENGTH]!), offset);
  const commits: EncodedCommit[] = [];
  while (offset < bytes.length) {
    const header = skip(COMMIT_HEADER_BYTES);
    const requestId = bytes.toString('utf8', skip(bytes.readUInt16LE(header)), offset) || undefined;
    const length = bytes.readUInt32LE(header + 2);
    commits.push({ batch: new Uint8Array(data.buffer, data.byteOffset + skip(length), length), requestId });
  }
  const epoch = bytes.readUIntLE(EPOCH, COUNTER_BYTES);
  return { node, epoch, serial: bytes.readUIntLE(SERIAL, COUNTER_BYTES), commits, checksum };
}
