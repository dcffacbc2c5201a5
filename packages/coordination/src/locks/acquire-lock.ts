/** Waits for a lock: the key `locks/<name>`, which is written only if it is absent. */
import { CodedError, utf8 } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';
import { checkKnownOptions, type KvStore } from '@htkv/store';
import { checkInteger, checkRange, checkStore, TIMER_MS_MAX, untilAborted } from '@htkv/store/internal';

import { waitInLine } from './line.ts';
import { tryClaim, type Claim, type Lock } from './lock.ts';

export interface LockOptions {
  /** Milliseconds until the lock expires if its holder dies. Minimum: 100. Default: 10,000. */
  readonly ttl?: number | undefined;
  /** Aborts the wait, which then rejects with the signal's reason. It does not release an acquired lock. */
  readonly signal?: AbortSignal | undefined;
  /**
   * If `false`, rejects with `COORDINATION_LOCK_TAKEN` instead of waiting, and takes a free lock ahead of any
   * waiters. Default: `true`.
   */
  readonly wait?: boolean | undefined;
  /** A string that others can read with {@link lockHolder}, such as a leader's address. */
  readonly value?: string | undefined;
}

export interface LockHolder {
  /** The `value` that the holder passed. For a lock written by another tool, the entire stored value. */
  readonly value: string;
  readonly expiresAt: number | undefined;
}

const TTL_MS = 10_000;
const TTL_MS_MIN = 100;
/** A value begins with a UUID and a line break. */
const ID = /^[\da-f-]{36}\n/;

/**
 * Acquires the named lock, which is renewed automatically until it is released. Waiters are served in order
 * of arrival. Rejects with a `TypeError`, a `RangeError`, the reason of `signal`, or the store's errors.
 */
export async function acquireLock(store: KvStore, name: string, options: LockOptions = {}): Promise<Lock> {
  const key = keyOf(store, name);
  const { ttl, signal, wait, value } = checkOptions(options);
  const claim: Claim = { store, key, value: utf8(`${crypto.randomUUID()}\n${value}`), ttl };
  signal?.throwIfAborted();
  if (wait) return waitInLine(claim, name, signal);
  const claiming = tryClaim(claim);
  // A call of a store that does not respond ends only with that store's own time-out.
  const lock = await untilAborted(claiming, signal).catch((error: unknown) => {
    claiming.then((late) => late?.release()).catch(() => undefined);
    throw error;
  });
  if (lock === undefined) throw new CodedError('COORDINATION_LOCK_TAKEN', 'the lock is already held');
  return lock;
}

/** Resolves with the current holder of a lock, or `undefined` if it is free. */
export async function lockHolder(store: KvStore, name: string): Promise<LockHolder | undefined> {
  const key = keyOf(store, name);
  const entry = await store.getEntry(key);
  return (
    entry && { value: new TextDecoder().decode(entry.value).replace(ID, ''), expiresAt: entry.expiresAt }
  );
}

function keyOf(store: KvStore, name: string): string {
  checkStore(store);
  if (typeof name === 'string' && name !== '' && name.isWellFormed()) return `locks/${name}`;
  throw new ArgumentTypeError('the lock name must be a non-empty, well-formed string');
}

function checkOptions(options: LockOptions): {
  ttl: number;
  signal: AbortSignal | undefined;
  wait: boolean;
  value: string;
} {
  checkKnownOptions(options, ['ttl', 'signal', 'wait', 'value'], 'options');
  const { ttl = TTL_MS, signal, wait = true, value = '' } = options;
  checkRange({ signal });
  checkInteger('ttl', ttl, TTL_MS_MIN, TIMER_MS_MAX);
  if (typeof wait !== 'boolean') throw new ArgumentTypeError('wait must be a boolean');
  if (typeof value !== 'string' || !value.isWellFormed())
    throw new ArgumentTypeError('value must be a well-formed string');
  return { ttl, signal, wait, value };
}
