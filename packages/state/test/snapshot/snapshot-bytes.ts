/**
 * Snapshots for tests: written whole, read in chunks, and given valid checksums again after a change, so that
 * the change reaches the checks that follow the checksums.
 */

import { utf8 } from '@htkv/base';
import { crc32 } from '@htkv/base/internal';

import { KvState } from '../../src/machine/kv-state.ts';
import { restoreSnapshot, type SnapshotChunks } from '../../src/snapshot/restore-snapshot.ts';
import { serializeSnapshot, type SnapshotSource } from '../../src/snapshot/serialize-snapshot.ts';
import {
  chainedChecksum,
  type SnapshotPosition,
  type SnapshotSummary,
} from '../../src/snapshot/snapshot-frame.ts';

/** All bytes of the snapshot of `view`. */
export function snapshotBytes(view: SnapshotSource, position?: Partial<SnapshotPosition>): Uint8Array {
  return joined([...serializeSnapshot(view, position)]);
}

export function joined(chunks: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, offset);
    offset += chunk.length;
  }
  return bytes;
}

/** `bytes` split at each offset in `cuts`, which may be any numbers. */
export function pieces(bytes: Uint8Array, cuts: readonly number[]): Uint8Array[] {
  const places = cuts.map((cut) => cut % (bytes.length + 1)).sort((left, right) => left - right);
  const chunks: Uint8Array[] = [];
  let start = 0;
  for (const end of [...places, bytes.length]) {
    chunks.push(bytes.subarray(start, end));
    start = end;
  }
  return chunks;
}

export interface Restored {
  readonly state: KvState;
  readonly summary: SnapshotSummary;
}

/** The state in memory that a snapshot is restored to. */
export async function restored(chunks: SnapshotChunks): Promise<Restored> {
  const state = new KvState();
  const summary = await restoreSnapshot(chunks, {
    put: (key, record) => state.insertSnapshot(key, record),
    putSystem: (key, record) => state.insertSnapshot(key, record, true),
  });
  return { state, summary };
}

/** A state with every kind of record, and edge cases for a reader. */
export function smallState(): KvState {
  const state = new KvState();
  state.insertSnapshot(utf8('greeting'), { value: utf8('hello'), version: 3, timestamp: 1_700_000_000_000 });
  state.insertSnapshot(utf8('session'), { value: utf8('x'), version: 4, timestamp: 7, expiresAt: 9 });
  state.insertSnapshot(utf8('gone'), { deleted: true, version: 5, timestamp: 8 });
  state.insertSnapshot(utf8('greeting'), { value: utf8('text'), version: 2, timestamp: 8 }, true);
  state.insertSnapshot(utf8('a'), { deleted: true, version: 1, timestamp: 8 }, true);
  state.insertSnapshot(utf8(''), { value: utf8(''), version: 1, timestamp: 0, expiresAt: 0 });
  return state;
}

/** Recomputes all checksums, as far as the boundaries of the structures can still be found. */
export function withValidChecksums(bytes: Uint8Array): Uint8Array {
  const copy = bytes.slice();
  const view = new DataView(copy.buffer);
  if (copy.length < 48) return copy;
  let chain = crc32(copy.subarray(0, 44));
  view.setUint32(44, chain, true);
  for (let at = 48; at + 8 <= copy.length;) {
    const payloadBytes = view.getUint32(at, true);
    const length = payloadBytes === 0 ? 40 : 8 + payloadBytes;
    if (at + length > copy.length) break;
    chain = chainedChecksum(copy.subarray(at, at + length), length, chain);
    view.setUint32(at + 4, chain, true);
    at += length;
  }
  return copy;
}
