/** The port through which the state machine reads record headers and commits changes. */

import type { KeyBounds, Move } from './command.ts';
import type { EntryHead } from './entry.ts';

/** Replaces the key's record by an entry. Bytes are borrowed for the call they are passed to. */
export interface SetMutation {
  readonly type: 'set';
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt?: number | undefined;
  readonly system?: true | undefined;
  /**
   * Set if the value only moves between tiers; the entry already has this version, timestamp and expiry time.
   */
  readonly move?: Move | undefined;
}

/** Replaces the key's record by a tombstone. Bytes are borrowed for the call they are passed to. */
export interface DeleteMutation {
  readonly type: 'delete';
  readonly key: Uint8Array;
  readonly version: number;
  readonly timestamp: number;
  readonly system?: true | undefined;
}

/**
 * A decided change, to be applied without further checks. A mutation may be the stamped command itself, so objects
 * can have more properties than are listed here; those are to be ignored.
 */
export type Mutation = SetMutation | DeleteMutation;

/** Looks up the header of a key's newest record, tombstones included. */
export interface HeadReader {
  /**
   * The header of the newest record of `key`, or `undefined` if there is none. An expired entry is still a
   * record. Callers read the object before the next call on the port and do not keep it, so an implementation
   * may reuse one. With `system`, `key` is a system key, distinct from a user key of the same bytes.
   */
  head(key: Uint8Array, system?: true): EntryHead | undefined;
}

export interface StatePort extends HeadReader {
  /**
   * The keys of a range with the headers of their newest records, in key order, tombstones and expired
   * entries included. Each is borrowed until the next one, and nothing is written during the iteration.
   */
  headsIn(range: KeyBounds): Iterable<readonly [key: Uint8Array, header: EntryHead]>;
  /**
   * Applies all changes in order, as one atomic unit: visible together, durable together. `mutations` is never empty
   * and may name a key more than once; the array and its bytes are borrowed until the call returns. If it throws,
   * nothing was changed.
   */
  commit(mutations: readonly Mutation[]): void;
}
