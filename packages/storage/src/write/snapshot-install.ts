/**
 * Snapshot install: loads the state of another store into an empty one, such that an incomplete copy is never
 * mistaken for a complete one: before the first write, a durable manifest marks the store as incomplete,
 * until everything is durable. Meanwhile there are no other writes, and a store that was left incomplete does
 * not open.
 *
 * Afterwards the store continues from the other one's position: its commit order, versions and time.
 */
import { assert } from '@htkv/base';

import { storeEnded, storeIncomplete, storeNotEmpty } from '../base/failure.ts';
import type { RecordWrite } from '../format/stored-record.ts';
import type { LogContext } from '../log/log-context.ts';
import { Field, InstallState } from '../threads/store-fields.ts';
import type { LockedWrites } from './locked-writes.ts';

/** Local constants, since the compiler does not treat imported ones as constant, and each read checks them. */
const INSTALLING = Field.install;
const NONE = InstallState.none;

/** The position of the store from which the snapshot was taken. */
export interface InstalledPosition {
  readonly lastSequence: number;
  readonly highestVersion: number;
  /** The latest time used by the source store, in milliseconds since the epoch. */
  readonly time: number;
}

export class SnapshotInstall {
  readonly #context: LogContext;
  readonly #control: LogContext['control'];
  readonly #writing: LockedWrites;

  constructor(context: LogContext, writing: LockedWrites) {
    this.#context = context;
    this.#control = context.control;
    this.#writing = writing;
  }

  /** Throws `STORAGE_INCOMPLETE` during a snapshot install, and after one has failed. */
  requireNone(): void {
    if (this.#control.get(INSTALLING) === NONE) return;
    throw storeIncomplete(this.#context.identity.directory);
  }

  /**
   * Begins a snapshot install. Throws `STORAGE_NOT_EMPTY`, `STORAGE_INCOMPLETE` if one is already in
   * progress, or a write error. A failure changes nothing.
   */
  begin(): void {
    this.#step(() => {
      const { control, identity, index } = this.#context;
      this.#context.guard.requireWritable();
      this.requireNone();
      const lastSequence = control.get(Field.lastSequence);
      if (lastSequence > 0 || index.keys > 0) throw storeNotEmpty(identity.directory, lastSequence);
      control.set(Field.install, InstallState.underWay);
      try {
        this.#context.guard.publish();
      } catch (error) {
        control.set(Field.install, InstallState.none);
        throw error;
      }
    });
  }

  /** Adds records for new keys. Throws the same errors as `LogStore.apply`. */
  apply(writes: readonly RecordWrite[]): void {
    this.#step(() => {
      this.#context.guard.requireWritable();
      this.#writing.apply(writes);
    });
  }

  /**
   * Writes applied records to the operating system to free their memory. Throws the same errors as
   * `LogStore.commit`.
   */
  write(): void {
    this.#step(() => this.#context.guard.commit(false));
  }

  /** Makes all records durable and returns the store to normal operation. Propagates write errors. */
  finish(position: InstalledPosition): void {
    this.#step(() => {
      const { clock, control } = this.#context;
      assert(control.get(Field.install) === InstallState.underWay, 'a snapshot install that ends has begun');
      this.#context.guard.commit(true);
      clock.note(position.time);
      // The records came in key order, so they are not the history of the store.
      this.#stagePosition(position);
      control.stage(Field.install, InstallState.ending);
      control.publish();
      try {
        this.#context.guard.publish();
      } catch (error) {
        control.set(Field.install, InstallState.underWay);
        throw error;
      }
      control.set(Field.install, InstallState.none);
    });
  }

  /**
   * Continues the commit order and the versions from a higher position, durably. The changes up to there count as compacted.
   * Throws what writing throws.
   */
  skipTo(position: Omit<InstalledPosition, 'time'>): void {
    this.#step(() => {
      this.requireNone();
      this.#context.guard.commit(true);
      this.#stagePosition(position);
      this.#control.publish();
      this.#context.guard.publish();
    });
  }

  #stagePosition(position: Omit<InstalledPosition, 'time'>): void {
    const control = this.#control;
    const lastSequence = Math.max(position.lastSequence, control.get(Field.lastSequence));
    control.stage(Field.lastSequence, lastSequence);
    control.stage(Field.writtenSequence, lastSequence);
    control.stage(Field.durableSequence, lastSequence);
    const highestVersion = Math.max(position.highestVersion, control.get(Field.highestVersion));
    control.stage(Field.highestVersion, highestVersion);
    control.stage(Field.writtenVersion, highestVersion);
    control.stage(Field.compactedSequence, lastSequence);
  }

  #step(step: () => void): void {
    if (this.#context.guard.hasEnded) throw storeEnded();
    this.#context.session.run(step);
  }
}
