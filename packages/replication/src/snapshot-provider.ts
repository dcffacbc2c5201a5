/**
 * Access to the state of a store: a view for comparing replicas, and a portable snapshot for initializing a
 * new one.
 */

import type { SnapshotChunks, SnapshotPosition, SnapshotSummary, StateView } from '@htkv/state';

/**
 * A snapshot as a stream of bytes in the format of `serializeSnapshot`. It can be read more than once, and keeps the
 * state that it shows until it is disposed.
 */
export interface SnapshotStream extends AsyncIterable<Uint8Array>, Disposable {
  /** The point in the commit order that the snapshot shows. */
  readonly position: SnapshotPosition;
}

export interface SnapshotProvider {
  /** The state after the write with {@link latestSequence}; later writes do not show in it. */
  snapshotState(): StateView;
  /** The sequence of the last applied write; 0 before the first. */
  latestSequence(): number;
  /** The highest version of any applied write; 0 before the first. */
  latestVersion(): number;
  /**
   * Takes a point-in-time snapshot, and resolves once all writes in it are durable. If one of them is lost
   * first, it rejects with that write's error.
   */
  takeSnapshot(): Promise<SnapshotStream>;
  /**
   * Installs a snapshot in a store that was never written to, and resolves when everything is durable. The
   * store then has the state, the latest sequence and the latest version of the snapshot. No other call may
   * write in the meantime. If it rejects after it has begun, the store is unusable, and its calls say so.
   */
  installSnapshot(chunks: SnapshotChunks): Promise<SnapshotSummary>;
}
