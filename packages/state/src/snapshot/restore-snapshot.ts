/**
 * Reads a portable snapshot: each record goes to a sink as soon as the checksum of its block was verified. Only the
 * end of the snapshot proves that it is complete, so a sink must not use what it got before `finish`.
 */

import { ArgumentTypeError } from '@htkv/base/internal';

import type { Entry, Tombstone } from '../command/entry.ts';
import { SnapshotDecoder } from './snapshot-decoder.ts';
import type { SnapshotPosition, SnapshotSummary } from './snapshot-frame.ts';

/** The bytes of a snapshot in chunks of any size, as Node streams and web streams give them. */
export type SnapshotChunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** Receives a restored state. If a method returns a promise, it is awaited before the next call. */
export interface SnapshotSink {
  /** The first call, as soon as the header has been read. */
  begin?(position: SnapshotPosition): void | Promise<void>;
  /** Receives one record, in ascending key order. The sink owns both arrays. */
  put(key: Uint8Array, record: Entry | Tombstone): void | Promise<void>;
  /**
   * Takes one record of a system key; these come after all user keys. Both arrays belong to the sink. A sink
   * without this method skips them.
   */
  putSystem?(key: Uint8Array, record: Entry | Tombstone): void | Promise<void>;
  /** The last call: the snapshot is complete. Without this call, the records are not a valid state. */
  finish?(summary: SnapshotSummary): void | Promise<void>;
}

/**
 * Reads a snapshot into `sink` and resolves with a summary. A sink that does nothing only checks the snapshot.
 *
 * @throws CodedError `STATE_MALFORMED_SNAPSHOT` for bytes that are not a complete snapshot,
 *   `STATE_SNAPSHOT_UNSUPPORTED` for one of a newer format; TypeError (`VALIDATION_TYPE`) for a chunk that is
 *   not a `Uint8Array`; what `chunks` and the sink throw is passed on
 */
export async function restoreSnapshot(chunks: SnapshotChunks, sink: SnapshotSink): Promise<SnapshotSummary> {
  const decoder = new SnapshotDecoder();
  let hasBegun = false;
  for await (const chunk of chunks) {
    if (!(chunk instanceof Uint8Array)) {
      throw new ArgumentTypeError(`each chunk must be a Uint8Array, received ${typeof chunk}`);
    }
    for (const [key, record, system] of decoder.push(chunk)) {
      if (!hasBegun) {
        hasBegun = true;
        await sink.begin?.(decoder.position!);
      }
      const pending = system === true ? sink.putSystem?.(key, record) : sink.put(key, record);
      if (pending !== undefined) await pending;
    }
    if (!hasBegun && decoder.position !== undefined) {
      hasBegun = true;
      await sink.begin?.(decoder.position);
    }
  }
  const summary = decoder.finish();
  await sink.finish?.(summary);
  return summary;
}
