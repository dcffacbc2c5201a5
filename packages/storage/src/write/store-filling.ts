/**
 * Fills an empty store with the state of another one, such that an incomplete copy is never mistaken for a
 * complete one: before the first write, a durable manifest marks the store as incomplete, until everything is
 * durable. Meanwhile there are no other writes, and a store that was left incomplete does not open.
 *
 * A filled store continues from the other one's position: its commit order, versions and time.
 */
import { assert } from '@htkv/base';

import { Field, FillingState } from '../threads/store-fields.ts';
import { storeEnded } from '../base/failure.ts';
import { storeIncomplete, storeNotEmpty } from '../store-options.ts';
import type { StoreParts } from '../store-parts.ts';
import type { RecordWrite } from '../format/stored-record.ts';
import type { LockedWrites } from './locked-writes.ts';

/** Position of the other store. */
export interface FilledPosition {
  readonly lastSequence: number;
  readonly highestVersion: number;
  /** The latest time that it has used, in milliseconds since the epoch. */
  readonly time: number;
}

/** What filling needs of the store. */
export interface FillingOwner {
  readonly hasEnded: boolean;
  withLock(step: () => void): void;
  requireWritable(): void;
  commit(durable: boolean): void;
}

type FillingParts = Pick<StoreParts, 'control' | 'clock' | 'identity' | 'index'>;

export class StoreFilling {
  readonly #parts: FillingParts;
  readonly #owner: FillingOwner;
  readonly #writing: Pick<LockedWrites, 'publish' | 'apply'>;

  constructor(parts: FillingParts, owner: FillingOwner, writing: Pick<LockedWrites, 'publish' | 'apply'>) {
    this.#parts = parts;
    this.#owner = owner;
    this.#writing = writing;
  }

  /** Throws `STORAGE_INCOMPLETE` while the store is being filled, and after that has failed. */
  requireNone(): void {
    if (this.#parts.control.block.get(Field.filling) === FillingState.none) return;
    throw storeIncomplete(this.#parts.identity.directory);
  }

  /**
   * Begins to fill the store. Throws `STORAGE_NOT_EMPTY`, `STORAGE_INCOMPLETE` if it is already being filled,
   * and what writing throws; then nothing has changed.
   */
  begin(): void {
    this.#step(() => {
      const { control, identity, index } = this.#parts;
      this.#owner.requireWritable();
      this.requireNone();
      const lastSequence = control.block.get(Field.lastSequence);
      if (lastSequence > 0 || index.keys > 0) throw storeNotEmpty(identity.directory, lastSequence);
      control.block.set(Field.filling, FillingState.underWay);
      try {
        this.#writing.publish();
      } catch (error) {
        control.block.set(Field.filling, FillingState.none);
        throw error;
      }
    });
  }

  /** Adds records of new keys. Throws what `apply` of the store throws. */
  apply(writes: readonly RecordWrite[]): void {
    this.#step(() => {
      this.#owner.requireWritable();
      this.#writing.apply(writes);
    });
  }

  /**
   * Hands applied records to the system, which frees their memory. Throws what `commit` of the store throws.
   */
  write(): void {
    this.#step(() => this.#owner.commit(false));
  }

  /** Makes everything durable, and the store a normal one. Throws what writing throws. */
  finish(position: FilledPosition): void {
    this.#step(() => {
      const { clock } = this.#parts;
      const control = this.#parts.control.block;
      assert(control.get(Field.filling) === FillingState.underWay, 'a filling that ends has begun');
      this.#owner.commit(true);
      clock.note(position.time);
      const lastSequence = Math.max(position.lastSequence, control.get(Field.lastSequence));
      control.stage(Field.lastSequence, lastSequence);
      control.stage(Field.writtenSequence, lastSequence);
      control.stage(Field.durableSequence, lastSequence);
      const highestVersion = Math.max(position.highestVersion, control.get(Field.highestVersion));
      control.stage(Field.highestVersion, highestVersion);
      // The records came in key order, so they are not the history of the store.
      control.stage(Field.compactedSequence, lastSequence);
      control.stage(Field.filling, FillingState.ending);
      control.publish();
      try {
        this.#writing.publish();
      } catch (error) {
        control.set(Field.filling, FillingState.underWay);
        throw error;
      }
      control.set(Field.filling, FillingState.none);
    });
  }

  #step(step: () => void): void {
    if (this.#owner.hasEnded) throw storeEnded();
    this.#owner.withLock(step);
  }
}
