/**
 * The record of one key: an entry, or the tombstone of a delete. A tombstone keeps the version of the delete, so that
 * an older write that arrives later still loses.
 */

/** The value of a key with its metadata. */
export interface Entry {
  readonly value: Uint8Array;
  /** A positive safe integer. */
  readonly version: number;
  /** Milliseconds since the epoch, from the command. */
  readonly timestamp: number;
  /** When the entry expires, in milliseconds since the epoch. */
  readonly expiresAt?: number | undefined;
  /** The value is offloaded, and `value` is its tier pointer. */
  readonly outside?: true | undefined;
}

/** The record of a deleted key. */
export interface Tombstone {
  readonly deleted: true;
  /** A positive safe integer. */
  readonly version: number;
  /** Milliseconds since the epoch, from the command. */
  readonly timestamp: number;
}

/** The header of an entry or tombstone, without the value: all that {@link decide} needs. */
export interface EntryHead {
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt?: number | undefined;
  /** True for a tombstone. */
  readonly deleted: boolean;
}

/** A time before every expiry time: a state read at this time also shows expired entries. */
export const BEFORE_EVERY_EXPIRY: number = Number.NEGATIVE_INFINITY;

/** Whether the entry has expired: true from `expiresAt` on, inclusive. */
export function isExpired(header: { readonly expiresAt?: number | undefined }, now: number): boolean {
  return header.expiresAt !== undefined && now >= header.expiresAt;
}

/**
 * Whether the key was deleted or has expired at least `graceMs` before `now`. Its old version then no longer makes a
 * write stale, as if the key had never been written.
 */
export function isForgotten(header: EntryHead, now: number, graceMs: number): boolean {
  const goneSince = header.deleted ? header.timestamp : header.expiresAt;
  return goneSince !== undefined && goneSince + graceMs <= now;
}

/** Whether the key counts as present at `now`: it has a record that is neither a tombstone nor expired. */
export function isPresent(header: EntryHead | undefined, now: number): header is EntryHead {
  return header !== undefined && !header.deleted && !isExpired(header, now);
}
