/** Takes the snapshots of an engine, and releases those that were garbage collected without being disposed. */
import type { KeyReads, StoreSnapshot } from '@htkv/storage';

import type { Clock } from '../base/clock.ts';
import { Snapshot, type SnapshotOwner } from './snapshot.ts';

export class Snapshots {
  readonly #store: KeyReads;
  readonly #clock: Clock;
  readonly #owner: SnapshotOwner;
  #forgotten = 0;
  readonly #collected = new FinalizationRegistry<StoreSnapshot>((shot) => {
    if (shot.isReleased) return;
    this.#forgotten += 1;
    shot.release();
  });

  constructor(store: KeyReads, clock: Clock, requireOpen: () => void) {
    this.#store = store;
    this.#clock = clock;
    this.#owner = {
      requireOpen,
      collectEntries: (range, reverse, limit, query) => store.collectEntries(range, reverse, limit, query),
      advanceOrder: () => store.advanceOrder(),
      // A snapshot from before a reset of the clock must not undo it.
      noteTime: (takenAt) => store.noteTime(Math.min(takenAt, clock.now())),
    };
  }

  /** Snapshots that were garbage collected without being disposed. */
  get forgotten(): number {
    return this.#forgotten;
  }

  take(): Snapshot {
    const shot = this.#store.snapshot(this.#clock.now());
    const snapshot = new Snapshot(this.#owner, shot);
    this.#collected.register(snapshot, shot);
    return snapshot;
  }

  /**
   * As {@link take}, for a caller that always disposes it: not registering it saves a tenth of a small
   * transaction.
   */
  takeBriefly(): Snapshot {
    return new Snapshot(this.#owner, this.#store.snapshot(this.#clock.now()));
  }
}
