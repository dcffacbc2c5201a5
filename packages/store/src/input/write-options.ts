/** The options and other arguments of writing calls, and their checks. */
import type { Durability } from '@htkv/replication';
import type { Atomicity, Entry } from '@htkv/state';
import {
  ArgumentRangeError,
  ArgumentTypeError,
  checkAtomicity,
  checkConditions,
  checkTimestamp,
  copyBytes,
} from '@htkv/state/internal';

import { checkKnownOptions, shown } from '../base/known-options.ts';
import { givenContextOf, withContext } from '../base/write-context.ts';
import { valueBytes, type BytesLike } from './key-bytes.ts';
import { checkMilliseconds } from './likely-mistakes.ts';

/** When a write counts as complete. */
export interface DurabilityOption {
  /** Default: the store's configured durability. Without one, `*Sync` methods use `'os'`. */
  readonly durability?: Durability | undefined;
}

/** Conditions for a write. If one fails, the outcome is `conflict`. */
export interface DeleteOptions extends DurabilityOption {
  /** Write only if the key exists with exactly this version. */
  readonly ifVersion?: number | undefined;
  /** Write only if the key exists. */
  readonly ifPresent?: boolean | undefined;
}

export interface PutOptions extends DeleteOptions {
  /** Write only if the key does not exist. */
  readonly ifAbsent?: boolean | undefined;
  /** When the entry expires, in milliseconds since the epoch. */
  readonly expiresAt?: number | undefined;
  /** Time to live in milliseconds. Cannot be used with `expiresAt`. */
  readonly ttl?: number | undefined;
}

export interface ExpiryOptions extends DurabilityOption {
  /** When the entry expires, in milliseconds since the epoch. */
  readonly expiresAt?: number | undefined;
  /** Time to live in milliseconds. Cannot be used with `expiresAt`. */
  readonly ttl?: number | undefined;
}

/**
 * The new value, or a function that computes it from the current entry. The function may be called more than
 * once.
 */
export type ValueChange = BytesLike | ((entry: Entry) => BytesLike);

export interface BatchOptions extends DurabilityOption {
  /**
   * Whether a rejected command cancels the whole batch. By default, a failed condition does, and a command with an outdated
   * `version` is skipped.
   */
  readonly atomic?: Atomicity | undefined;
}

/** Stands for options that were not given, and needs no check. */
export const NO_OPTIONS: PutOptions = Object.freeze({});

const PUT_OPTIONS = ['durability', 'ifVersion', 'ifPresent', 'ifAbsent', 'expiresAt', 'ttl'];
const DELETE_OPTIONS = ['durability', 'ifVersion', 'ifPresent'];
const BATCH_OPTIONS = ['durability', 'atomic'];
const COMMIT_OPTIONS = [...BATCH_OPTIONS, 'conditions', 'ranges', 'freesRoom'];
const SUBMIT_OPTIONS = ['durability'];

export function checkPutOptions(options: PutOptions): void {
  checkNames(options, PUT_OPTIONS);
  checkConditions(options);
  checkExpiry(options);
}

export function checkExpiry({ expiresAt, ttl }: Pick<PutOptions, 'expiresAt' | 'ttl'>): void {
  if (expiresAt !== undefined) checkTimestamp(expiresAt, 'expiresAt');
  if (ttl === undefined) return;
  checkTimestamp(ttl, 'ttl');
  if (expiresAt !== undefined) throw new ArgumentTypeError('ttl cannot be used with expiresAt');
}

export function checkDeleteOptions(options: DeleteOptions): void {
  checkNames(options, DELETE_OPTIONS);
  checkConditions(options);
}

export function checkBatchOptions(options: BatchOptions): void {
  checkNames(options, BATCH_OPTIONS);
  checkAtomicity(options.atomic);
}

/** Checks the names and the durability; the conditions are checked with the command. */
export function checkCommitOptions(options: BatchOptions): void {
  checkNames(options, COMMIT_OPTIONS);
}

export function checkSubmitOptions(options: DurabilityOption): void {
  checkNames(options, SUBMIT_OPTIONS);
}

function checkNames(options: DurabilityOption, known: readonly string[]): void {
  checkKnownOptions(options, known, 'options');
  if (options.durability !== undefined) checkDurability(options.durability);
}

/** Throws a `TypeError` unless `durability` is one of the three levels. */
export function checkDurability(durability: unknown): asserts durability is Durability {
  if (durability === 'memory' || durability === 'os' || durability === 'disk') return;
  throw new ArgumentTypeError(`durability must be 'memory', 'os' or 'disk', received ${shown(durability)}`);
}

/** The time `ttl` milliseconds after `now`. Throws a `RangeError` if it is not a safe integer. */
export function expiryAfter(now: number, ttl: number): number {
  const expiresAt = now + ttl;
  if (Number.isSafeInteger(expiresAt)) return expiresAt;
  throw new ArgumentRangeError(`ttl is too large for the expiry time to be a safe integer, received ${ttl}`);
}

/** Only the durability of `options`, with their context. */
export function durabilityOf(options: DurabilityOption): DurabilityOption {
  const { durability } = options;
  return withContext(durability === undefined ? {} : { durability }, givenContextOf(options));
}

/** The expiry time that `options` give; undefined for none. Throws a `TypeError` or `RangeError`. */
export function expiryOf(options: ExpiryOptions, now: () => number): number | undefined {
  checkKnownOptions(options, ['durability', 'expiresAt', 'ttl'], 'options');
  const { durability, expiresAt, ttl } = options;
  if (durability !== undefined) checkDurability(durability);
  checkExpiry(options);
  if (expiresAt !== undefined) checkMilliseconds(expiresAt, { now });
  return ttl === undefined ? expiresAt : expiryAfter(now(), ttl);
}

/** `change` with a copy of its bytes, for a store that applies it after the call has returned. Throws a `TypeError` or `RangeError`. */
export function ownChange(change: ValueChange): ValueChange {
  return typeof change === 'object' ? copyBytes(valueBytes(change)) : change;
}

/**
 * Turns a change into a function from the entry to the new bytes. That function throws a `TypeError` or
 * `RangeError`.
 */
export function changeOf(change: ValueChange): (entry: Entry) => Uint8Array {
  if (typeof change === 'function') return (entry) => valueBytes(change(entry));
  const value = valueBytes(change);
  return () => value;
}
