/** Waits for a lock: the key `locks/<name>`, which is written only if it is absent. */
import { ArgumentTypeError, CodedError, utf8 } from '@htkv/state';
import { checkKnownOptions, checkRange, type KvStore } from '@htkv/store';
import { checkInteger, checkStore, TIMER_MS_MAX, untilAborted } from '@htkv/store/internal';

import { waitInLine } from './line.ts';
import { tryClaim, type Claim, type Lock } from './lock.ts';

export interface LockOptions {
  /** Milliseconds after which the lock of a holder that has died is free; from 100. 10 seconds unless given. */
  readonly ttl?: number | undefined;
  /** Ends the waiting, which rejects with its reason. It does not release a lock that is held. */
  readonly signal?: AbortSignal | undefined;
  /** False rejects with `COORDINATION_LOCK_TAKEN` instead of waiting, and takes a free lock without regard to waiters. */
  readonly wait?: boolean | undefined;
  /** Text for others to read with {@link lockHolder}, such as the address of a leader. */
  readonly value?: string | undefined;
}

export interface LockHolder {
  /** What the holder has given as `value`; of a lock that another tool has written, its whole value. */
  readonly value: string;
  readonly expiresAt: number | undefined;
}

const TTL_MS = 10_000;
const TTL_MS_MIN = 100;
/** A value begins with a UUID and a line break. */
const ID = /^[\da-f-]{36}\n/;

/**
 * Resolves when the caller holds the lock of this name, which renews itself until it is released. Waiters get it in the order
 * of their arrival. Rejects with a `TypeError` or `RangeError`, with the reason of `signal`, and as the store's calls do.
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

/** Who holds a lock now; undefined if it is free. */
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
