/**
 * A complete key-value state: the deterministic state machine together with its records. Replicas keep their state in
 * it, snapshots are restored into it, and tests compare a store with it.
 *
 * To use only the decisions, with records kept elsewhere, give {@link StateMachine} a port of its own.
 */

import type { Entry, EntryHead, Tombstone } from '../command/entry.ts';
import { BEFORE_EVERY_EXPIRY } from '../command/entry.ts';
import type { HeadReader, Mutation, StatePort } from '../command/state-port.ts';
import { MemoryEntries } from './memory-entries.ts';
import { StateMachine, type StateMachineOptions } from './state-machine.ts';
import type { SnapshotRecord, StateView } from './state-view.ts';

/** Records that the state machine can write and that can be read as a view. */
export interface StateStore extends StatePort, StateView {}

export class KvState extends StateMachine implements StateView, HeadReader {
  readonly #store: StateStore;

  /** A state over the records of `store`, by default an empty one in memory. */
  constructor(store: StateStore = new MemoryEntries(), options: StateMachineOptions = {}) {
    super(store, options);
    this.#store = store;
  }

  /**
   * Copies `view` into memory. Later commands have the same outcomes on the copy. O(records).
   *
   * The copy's latest version is the highest among the copied records. To assign new versions, start from
   * `view.latestVersion()`, which also covers removed records.
   */
  static from(view: StateView): KvState {
    const state = new KvState();
    for (const [key, entry] of view.entries(BEFORE_EVERY_EXPIRY)) state.insertSnapshot(key, entry);
    for (const [key, tombstone] of view.tombstones()) state.insertSnapshot(key, tombstone);
    for (const [key, record] of view.systemRecords?.() ?? []) state.insertSnapshot(key, record, true);
    return state;
  }

  get size(): number {
    return this.#store.size;
  }

  latestVersion(): number {
    return this.#store.latestVersion();
  }

  head(key: Uint8Array, system?: true): EntryHead | undefined {
    return this.#store.head(key, system);
  }

  get(key: Uint8Array, now?: number): Uint8Array | undefined {
    return this.#store.get(key, now);
  }

  has(key: Uint8Array, now?: number): boolean {
    return this.#store.has(key, now);
  }

  getEntry(key: Uint8Array, now?: number): Entry | undefined {
    return this.#store.getEntry(key, now);
  }

  entries(now?: number): Iterable<[key: Uint8Array, entry: Entry]> {
    return this.#store.entries(now);
  }

  tombstones(): Iterable<[key: Uint8Array, tombstone: Tombstone]> {
    return this.#store.tombstones();
  }

  systemRecords(): Iterable<SnapshotRecord> {
    return this.#store.systemRecords?.() ?? [];
  }

  hasValuesOutside(): boolean {
    return this.#store.hasValuesOutside?.() ?? false;
  }

  /**
   * Stores a record unconditionally, replacing any existing one. Used to install a snapshot's entries and
   * tombstones, including system keys. Bytes are borrowed for the call.
   */
  insertSnapshot(key: Uint8Array, record: Entry | Tombstone, system?: true): void {
    this.#store.commit([mutationOf(key, record, system)]);
  }
}

function mutationOf(key: Uint8Array, record: Entry | Tombstone, system: true | undefined): Mutation {
  const { version, timestamp } = record;
  if ('deleted' in record) return { type: 'delete', key, version, timestamp, system };
  const { value, expiresAt } = record;
  const move = record.outside === true ? 'outside' : undefined;
  return { type: 'set', key, value, version, timestamp, expiresAt, system, move };
}
