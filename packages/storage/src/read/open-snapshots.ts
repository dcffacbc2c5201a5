/** The open snapshots of one thread, in the order in which they were taken: the first is the oldest. */
import { keysSet } from '../index/expiry/key-counts.ts';
import type { IndexContext } from '../index/index-context.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';
import type { RecordView } from './record-view.ts';
import { StoreSnapshot } from './store-snapshot.ts';

export class OpenSnapshots {
  readonly #context: IndexContext;
  readonly #control: ControlBlock;
  readonly #view: RecordView;
  readonly #open: StoreSnapshot[] = [];

  constructor(context: IndexContext, view: RecordView) {
    this.#context = context;
    this.#control = context.control;
    this.#view = view;
  }

  /**
   * Takes a snapshot at time `now` of the keys that `view` reads, those of users by default. The caller holds the
   * writer lock. O(1).
   */
  take(now: number, view: RecordView = this.#view): StoreSnapshot {
    const control = this.#control;
    const hasExpiryTimes = control.get(Field.keysWithDeadline) > 0;
    const snapshot: StoreSnapshot = new StoreSnapshot(view, this.#context.seqlock, control, {
      sequence: control.get(Field.lastSequence),
      highestVersion: control.get(Field.highestVersion),
      liveKeys: hasExpiryTimes ? undefined : keysSet(control, view.system),
      takenAt: now,
      release: () => this.#release(snapshot),
    });
    this.#open.push(snapshot);
    this.#pin();
    return snapshot;
  }

  /** Ends all snapshots when the thread leaves the store. */
  end(): void {
    this.#open.length = 0;
    this.#pin();
  }

  /** O(snapshots taken since). */
  #release(snapshot: StoreSnapshot): void {
    const index = this.#open.lastIndexOf(snapshot);
    // After `end`, the slot may belong to another thread.
    if (index < 0) return;
    this.#open.splice(index, 1);
    this.#pin();
  }

  #pin(): void {
    const { pins, slot } = this.#context;
    const oldest = this.#open[0];
    if (oldest === undefined) pins.clear(slot);
    else pins.set(slot, this.#open.length, oldest);
  }
}
