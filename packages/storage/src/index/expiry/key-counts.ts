/**
 * Counts the keys whose newest record is a delete or has an expiry time. All threads share the counts. The
 * expiry times themselves are kept by the thread that opened the store, and by each thread that has needed
 * them; they are updated from the shared list of changes. A thread that has missed too many changes scans the
 * log for them again.
 */
import { assert } from '@htkv/base';

import type { ControlBlock } from '../../threads/control-block.ts';
import { EXPIRY_CHANGES } from '../../threads/shared-memory.ts';
import { Field } from '../../threads/store-fields.ts';
import { ExpiryTimes, keptExpiry } from './expiry-times.ts';

/** What the counts need of a record. */
export interface CountedRecord {
  readonly isDelete: boolean;
  /** Milliseconds since the epoch; undefined without an expiry time. */
  readonly expiresAt: number | undefined;
  /** True for a set of a system key. */
  readonly system: true | undefined;
}

/** Key counts as recovery has determined them. */
export interface RecoveredCounts {
  /** Number of keys, deleted ones included. */
  readonly keys: number;
  readonly deletedKeys: number;
  readonly keysWithExpiry: number;
  /** System keys that are not deleted. */
  readonly systemKeys: number;
}

/** The counts of a new store. */
export const NO_KEYS: RecoveredCounts = Object.freeze({
  keys: 0,
  deletedKeys: 0,
  keysWithExpiry: 0,
  systemKeys: 0,
});

const LIVE: CountedRecord = Object.freeze({ isDelete: false, expiresAt: undefined, system: undefined });
const SYSTEM: CountedRecord = Object.freeze({ isDelete: false, expiresAt: undefined, system: true });
const DELETED: CountedRecord = Object.freeze({ isDelete: true, expiresAt: undefined, system: undefined });

export function countedRecord(
  isDelete: boolean,
  expiresAt: number | undefined,
  system: true | undefined,
): CountedRecord {
  if (isDelete) return DELETED;
  if (expiresAt === undefined) return system === true ? SYSTEM : LIVE;
  return { isDelete, expiresAt, system };
}

/** Keys of one key space whose newest record is a set. */
export function keysSet(control: ControlBlock, system: true | undefined): number {
  const systemKeys = control.get(Field.systemKeys);
  return system === true ? systemKeys : control.get(Field.keys) - control.get(Field.deletedKeys) - systemKeys;
}

/** Changes applied at a time, which takes a fraction of a millisecond. */
const CHANGES_AT_ONCE = 1024;
/** Instead of a change number: the expiry times are not known. */
const NEVER = Number.NEGATIVE_INFINITY;

/** A running scan for expiry times; see `expiry-search.ts`. */
export interface Search {
  readonly found: ExpiryTimes;
  step(): boolean;
}

export class KeyCounts {
  readonly #control: ControlBlock;
  readonly #changes: ExpiryChanges;
  readonly #newSearch: () => Search;
  /** The scan that runs while not all expiry times are known; `#expiryTimes` is its result so far. */
  #search: Search | undefined;
  /** Expiry times of the newest records. */
  #expiryTimes = new ExpiryTimes();
  /**
   * Number of the last change that `#expiryTimes` includes. A new store has no changes, so 0 is right for it.
   */
  #changesSeen = 0;

  constructor(control: ControlBlock, changes: ExpiryChanges, newSearch: () => Search) {
    this.#newSearch = newSearch;
    this.#control = control;
    this.#changes = changes;
  }

  /** Keys in the index, deleted ones included. */
  get keys(): number {
    return this.#control.get(Field.keys);
  }

  /** Stages that the record at `address` replaces the one at `previous`; undefined for none. */
  stage(
    address: number,
    record: CountedRecord | undefined,
    previous: number,
    replaced: CountedRecord | undefined,
  ): void {
    const control = this.#control;
    const added = (record === undefined ? 0 : 1) - (replaced === undefined ? 0 : 1);
    if (added !== 0) control.stage(Field.keys, control.get(Field.keys) + added);
    const deleted = (record?.isDelete === true ? 1 : 0) - (replaced?.isDelete === true ? 1 : 0);
    if (deleted !== 0) control.stage(Field.deletedKeys, control.get(Field.deletedKeys) + deleted);
    if (added !== 0 || deleted !== 0) control.stage(Field.keyChanges, control.get(Field.keyChanges) + 1);
    const system = (record?.system === true ? 1 : 0) - (replaced?.system === true ? 1 : 0);
    if (system !== 0) control.stage(Field.systemKeys, control.get(Field.systemKeys) + system);
    if (record?.expiresAt !== undefined || replaced?.expiresAt !== undefined) {
      this.stageExpiry(address, record?.expiresAt, previous, replaced?.expiresAt, record?.system);
    }
  }

  /** Addresses of up to `most` newest records that have expired by `time`. Costs as much as {@link live}. */
  expiredAddresses(time: number, most?: number): Uint32Array {
    if (this.#control.get(Field.keysWithExpiry) === 0) return new Uint32Array();
    while (this.learnExpiryTimes());
    return this.#expiryTimes.addressesUntil(time, most);
  }

  /**
   * Keys of one key space that are neither deleted nor expired at `now`. O(keys with an expiry time); O(log) if those are not
   * known.
   */
  live(now: number, system: true | undefined): number {
    const control = this.#control;
    const count = keysSet(control, system);
    if (control.get(Field.keysWithExpiry) === 0) return count;
    while (this.learnExpiryTimes());
    return count - this.#expiryTimes.countUntil(now, system);
  }

  /**
   * User keys that are neither deleted nor expired at `now`. Any thread may call it at any time, with a copy
   * of the control block; expired keys count as long as this thread does not know all expiry times.
   */
  liveIn(fields: Float64Array, now: number): number {
    const count = fields[Field.keys]! - fields[Field.deletedKeys]! - fields[Field.systemKeys]!;
    const isKnown = fields[Field.keysWithExpiry] !== 0 && this.#catchUp(fields[Field.expiryChanges]!);
    return isKnown ? count - this.#expiryTimes.countUntil(now, undefined) : count;
  }

  /**
   * Begins with the counts of recovery. `expiryTimes` are the expiry times of the newest records; undefined if
   * they are not known, and have to be read from the log.
   */
  restore(counts: RecoveredCounts, expiryTimes: ExpiryTimes | undefined): void {
    const control = this.#control;
    control.stage(Field.keys, counts.keys);
    control.stage(Field.keyChanges, counts.keys);
    control.stage(Field.deletedKeys, counts.deletedKeys);
    control.stage(Field.keysWithExpiry, counts.keysWithExpiry);
    control.stage(Field.systemKeys, counts.systemKeys);
    control.stage(Field.expiryChanges, 1);
    this.#changes.noteAnything(1);
    control.publish();
    if (expiryTimes === undefined) return;
    this.#expiryTimes = expiryTimes;
    this.#changesSeen = 1;
  }

  /**
   * Scans one more log page for expiry times, if not all are known; returns false when done. The caller holds
   * the writer lock. Called in the background, so that the first count does not have to scan the whole log.
   */
  learnExpiryTimes(): boolean {
    const changes = this.#control.get(Field.expiryChanges);
    if (this.#control.get(Field.keysWithExpiry) === 0) return false;
    if (!this.#applyChanges(changes)) {
      this.#search = this.#newSearch();
      this.#expiryTimes = this.#search.found;
      this.#changesSeen = changes;
    }
    if (this.#search?.step() === true) return true;
    this.#search = undefined;
    return false;
  }

  /** `ExpiryTimes.hasFewUntil`; also false unless it knows the time of every key that has one. It scans at most one page. */
  hasFewExpired(time: number, testsMax: number, most: number): boolean {
    const isKnown =
      !this.learnExpiryTimes() && this.#expiryTimes.size === this.#control.get(Field.keysWithExpiry);
    return isKnown && this.#expiryTimes.hasFewUntil(time, testsMax, most);
  }

  /** Called whenever the writer lock was taken: applies changes before the shared list overwrites them. */
  follow(): void {
    const changes = this.#control.get(Field.expiryChanges);
    if (changes - this.#changesSeen >= CHANGES_AT_ONCE) this.#applyChanges(changes);
  }

  /** Counts again after a thread died during a rollback. O(keys). */
  recount(records: Iterable<CountedRecord>): void {
    let keys = 0;
    let deleted = 0;
    let expiryTimes = 0;
    let systemKeys = 0;
    for (const { isDelete, expiresAt, system } of records) {
      keys += 1;
      if (system === true) systemKeys += 1;
      if (isDelete) deleted += 1;
      if (expiresAt !== undefined) expiryTimes += 1;
    }
    const control = this.#control;
    control.stage(Field.keys, keys);
    control.stage(Field.deletedKeys, deleted);
    control.stage(Field.keysWithExpiry, expiryTimes);
    control.stage(Field.systemKeys, systemKeys);
    const changes = control.get(Field.expiryChanges) + 1;
    control.stage(Field.expiryChanges, changes);
    this.#changes.noteAnything(changes);
    control.publish();
  }

  /**
   * Applies the latest changes without the writer lock: fails if writers have overwritten the changes in the
   * meantime.
   */
  #catchUp(changes: number): boolean {
    const seen = this.#changesSeen;
    if (seen >= changes) return true;
    if (!this.#applyChanges(changes)) return false;
    if (this.#control.peek(Field.expiryChanges) - seen < EXPIRY_CHANGES) return true;
    this.#changesSeen = NEVER;
    this.#search = undefined;
    return false;
  }

  /** Applies the latest changes; false if some are no longer known, and the log has to be scanned again. */
  #applyChanges(changes: number): boolean {
    const isKnown = this.#changes.apply(this.#expiryTimes, this.#changesSeen, changes);
    this.#changesSeen = isKnown ? changes : NEVER;
    if (!isKnown) this.#search = undefined;
    return isKnown;
  }

  /** Stages the change of expiry times when the record at `address` replaces the one at `previous`. */
  stageExpiry(
    address: number,
    expiresAt: number | undefined,
    previous: number,
    replaced: number | undefined,
    system: true | undefined,
  ): void {
    const control = this.#control;
    const changes = control.get(Field.expiryChanges) + 1;
    const added = (expiresAt === undefined ? 0 : 1) - (replaced === undefined ? 0 : 1);
    control.stage(Field.expiryChanges, changes);
    control.stage(Field.keysWithExpiry, control.get(Field.keysWithExpiry) + added);
    const kept = expiresAt === undefined ? undefined : keptExpiry(expiresAt, system);
    this.#changes.note(changes, address, kept, previous);
  }
}

/** Instead of an expiry time: the new record has none. */
const NONE = Number.POSITIVE_INFINITY;
/**
 * Instead of an expiry time: unknown changes were made, so all expiry times have to be read from the log
 * again.
 */
const ANYTHING = Number.NEGATIVE_INFINITY;

/**
 * The latest changes of expiry times, in shared memory, so that each thread that keeps all expiry times can
 * follow the changes of the others. A ring buffer, indexed by change number.
 *
 * ```
 * per change, 16 bytes: | address of the new record | address of the one before | expiry time |
 * ```
 *
 * A change is written when it is staged, under the writer lock. If it is not published, the next change gets
 * its number and overwrites it.
 */
export class ExpiryChanges {
  readonly #addresses: Uint32Array;
  readonly #expiryTimes: Float64Array;

  /** `memory` has two numbers for each of {@link EXPIRY_CHANGES}. */
  constructor(memory: Float64Array) {
    this.#expiryTimes = memory;
    this.#addresses = new Uint32Array(memory.buffer, memory.byteOffset, memory.length * 2);
  }

  /**
   * Records change number `change`: the record at `address` replaced the one at `previous`; 0 for none.
   * `expiry` is as in {@link ExpiryTimes}.
   */
  note(change: number, address: number, expiry: number | undefined, previous: number): void {
    const at = change % EXPIRY_CHANGES;
    this.#addresses[at * 4] = address;
    this.#addresses[at * 4 + 1] = previous;
    this.#expiryTimes[at * 2 + 1] = expiry ?? NONE;
  }

  /** Records that unknown changes were made. */
  noteAnything(change: number): void {
    this.#expiryTimes[(change % EXPIRY_CHANGES) * 2 + 1] = ANYTHING;
  }

  /**
   * Updates `expiryTimes` from change number `from` to `to`. Returns false if some changes are no longer known;
   * `expiryTimes` is then invalid. O(changes).
   */
  apply(expiryTimes: ExpiryTimes, from: number, to: number): boolean {
    assert(to >= from, 'what is published stays so');
    // One slot is left out: an unpublished change may have overwritten it.
    if (to - from >= EXPIRY_CHANGES) return false;
    for (let change = from + 1; change <= to; change += 1) {
      const at = change % EXPIRY_CHANGES;
      const expiry = this.#expiryTimes[at * 2 + 1]!;
      if (expiry === ANYTHING) return false;
      expiryTimes.delete(this.#addresses[at * 4 + 1]!);
      if (expiry !== NONE) expiryTimes.set(this.#addresses[at * 4]!, expiry);
    }
    return true;
  }
}
