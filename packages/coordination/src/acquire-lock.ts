/** Waits for a lock: the key `locks/<name>`, which is written only if it is absent. */
import { ArgumentRangeError, ArgumentTypeError, CodedError, errorCode, utf8 } from '@htkv/state';
import { checkKnownOptions, checkRange, type Entry, type KvStore, type Position } from '@htkv/store';
import { checkStore } from '@htkv/store/internal';

import { HeldLock, versionOf, withdraw, type Claim, type Lock } from './lock.ts';

export interface LockOptions {
  /** Milliseconds after which the lock of a holder that has died is free; from 100. 10 seconds unless given. */
  readonly ttl?: number | undefined;
  /** Ends the waiting, which rejects with its reason. It does not release a lock that is held. */
  readonly signal?: AbortSignal | undefined;
  /** False rejects with `COORDINATION_LOCK_TAKEN` instead of waiting. */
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
/** Timers have 32 bits. */
const TIMER_MS_MAX = 2 ** 31 - 1;
/** The least wait for an expiry. It doubles while the store's clock is later than expected. */
const RETRY_MS_FIRST = 10;
const RETRY_MS_MAX = 1_000;
/** A value begins with a UUID and a line break. */
const ID = /^[\da-f-]{36}\n/;

/**
 * Resolves when the caller holds the lock of this name, which renews itself until it is released. Waiters are woken by a watch, in
 * no particular order. Rejects with a `TypeError` or `RangeError`, with the reason of `signal`, and as the store's calls do.
 */
export async function acquireLock(store: KvStore, name: string, options: LockOptions = {}): Promise<Lock> {
  const key = keyOf(store, name);
  const { ttl, signal, wait, value } = checkOptions(options);
  const claim: Claim = { store, key, value: utf8(`${crypto.randomUUID()}\n${value}`), ttl };
  signal?.throwIfAborted();
  const acquiring = claimWhenFree(claim, wait, signal);
  if (signal === undefined) return acquiring;
  // A call of a store that does not respond ends only with that store's own time-out.
  const { promise: aborted, reject } = Promise.withResolvers<never>();
  const giveUp = (): void => {
    reject(signal.reason);
    acquiring.then((lock) => lock.release()).catch(() => undefined);
  };
  signal.addEventListener('abort', giveUp);
  return Promise.race([acquiring, aborted]).finally(() => signal.removeEventListener('abort', giveUp));
}

async function claimWhenFree(claim: Claim, wait: boolean, signal: AbortSignal | undefined): Promise<Lock> {
  const { store, key } = claim;
  let last: { readonly version: number; readonly retryMs: number } | undefined;
  for (;;) {
    signal?.throwIfAborted();
    const lock = await tryClaim(claim);
    if (lock !== undefined) return lock;
    if (!wait) throw new CodedError('COORDINATION_LOCK_TAKEN', 'another holder has the lock');
    // Writes nothing. A watch from its sequence on misses no release, however long it takes to begin.
    const { sequence } = await store.commit([], { conditions: [{ key, version: undefined }] });
    const entry = await store.getEntry(key);
    if (entry === undefined) continue;
    const retryMs =
      last?.version === entry.version ? Math.min(RETRY_MS_MAX, 2 * last.retryMs) : RETRY_MS_FIRST;
    last = { version: entry.version, retryMs };
    await whenFree(claim, entry, { since: sequence, signal, retryMs });
  }
}

/** Who holds a lock now; undefined if it is free. */
export async function lockHolder(store: KvStore, name: string): Promise<LockHolder | undefined> {
  const key = keyOf(store, name);
  const entry = await store.getEntry(key);
  return (
    entry && { value: new TextDecoder().decode(entry.value).replace(ID, ''), expiresAt: entry.expiresAt }
  );
}

async function tryClaim(claim: Claim): Promise<Lock | undefined> {
  const { store, key, value, ttl } = claim;
  const sentAt = performance.now();
  try {
    // A token that a crash could give out again would fence nothing.
    if ((await store.put(key, value, { ttl, ifAbsent: true, durability: 'disk' })) !== 'applied')
      return undefined;
    const version = await versionOf(claim);
    return version === undefined ? undefined : new HeldLock(claim, version, sentAt);
  } catch (error) {
    // The write may have been made.
    void withdraw(claim);
    throw error;
  }
}

/** Resolves when the entry is deleted, or when the expiry time of its last write has probably passed. */
async function whenFree(
  { store, key }: Claim,
  entry: Entry,
  { since, signal, retryMs }: { since: Position; signal: AbortSignal | undefined; retryMs: number },
): Promise<void> {
  const changes = store.watch({ key, since, signal });
  let timer: ReturnType<typeof setTimeout> | undefined;
  const endAtExpiry = ({ expiresAt, timestamp }: Pick<Entry, 'expiresAt' | 'timestamp'>): void => {
    clearTimeout(timer);
    if (expiresAt === undefined) return;
    // However wrong this machine's clock is, no more is left than the entry had when it was written.
    const leftMs = Math.min(expiresAt - Date.now(), expiresAt - timestamp, TIMER_MS_MAX);
    timer = setTimeout(() => void changes.return(), Math.max(retryMs, leftMs));
  };
  try {
    endAtExpiry(entry);
    for await (const change of changes) {
      if (change.type === 'delete') return;
      endAtExpiry(change);
    }
  } catch (error) {
    if (errorCode(error) !== 'ENGINE_SEQUENCE_COMPACTED') throw error;
  } finally {
    clearTimeout(timer);
  }
}

function keyOf(store: KvStore, name: string): string {
  checkStore(store);
  if (typeof name === 'string' && name !== '' && name.isWellFormed()) return `locks/${name}`;
  throw new ArgumentTypeError('expected the name of a lock to be well-formed text that is not empty');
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
  if (typeof ttl !== 'number')
    throw new ArgumentTypeError(`expected ttl to be a number, got a ${typeof ttl}`);
  if (!Number.isInteger(ttl) || ttl < TTL_MS_MIN || ttl > TIMER_MS_MAX)
    throw new ArgumentRangeError(
      `expected ttl to be an integer from ${TTL_MS_MIN} to ${TIMER_MS_MAX}, got ${ttl}`,
    );
  if (typeof wait !== 'boolean') throw new ArgumentTypeError('expected wait to be a boolean');
  if (typeof value !== 'string' || !value.isWellFormed())
    throw new ArgumentTypeError('expected value to be well-formed text');
  return { ttl, signal, wait, value };
}
