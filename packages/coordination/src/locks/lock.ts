/**
 * A lock that is held: an entry with an expiry time, which its holder writes again after a third of that time. Its value has a
 * random id, by which the holder recognises it after a write whose outcome it has not learned.
 */
import { CodedError, utf8 } from '@htkv/state';
import { equalBytes, withOwnBytes } from '@htkv/state/internal';
import { type Commit, type CommitOptions, type KvStore, type SingleInput } from '@htkv/store';
import {
  addLastStep,
  commitWithReceipt,
  inBackground,
  isPrefixedView,
  joinTransaction,
  nextAttempt,
  type AnyTransaction,
  type PrefixedTransaction,
} from '@htkv/store/internal';

import { Lease, LeasePeriod } from '../base/lease.ts';
import { startTimer } from '../base/timers.ts';

export interface Lock extends AsyncDisposable {
  /**
   * A fencing token, higher than that of any previous holder. Pass it to the protected resource, which should
   * reject lower tokens.
   */
  readonly token: number;
  /** Aborts with `COORDINATION_LOCK_LOST` when the lock is released, taken away, or was not renewed in time. */
  readonly signal: AbortSignal;
  /**
   * Commits to the store only if this lock is still held. Otherwise rejects with `COORDINATION_LOCK_LOST`.
   */
  commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit>;
  /**
   * Makes a transaction on the same store conditional on this lock. If the lock is lost, the transaction
   * rejects with `COORDINATION_LOCK_LOST`.
   */
  check(transaction: AnyTransaction): void;
  /**
   * Releases the lock. Idempotent, and never rejects: if the store is unreachable, it resolves once the lock
   * has expired.
   */
  release(): Promise<void>;
}

/** The entry of a lock. */
export interface Claim {
  readonly store: KvStore;
  readonly key: string;
  readonly value: Uint8Array;
  readonly ttl: number;
}

/** A store may be slower than the `ttl` every time. */
const CLAIMS_MAX = 3;

/** Undefined if another has the lock. */
export async function tryClaim(claim: Claim, attempt = 1): Promise<Lock | undefined> {
  const { store, key, value, ttl } = claim;
  const sentAt = performance.now();
  try {
    // A token that a crash could give out again would fence nothing.
    const options = { ttl, ifAbsent: true, durability: 'disk' } as const;
    if ((await store.put(key, value, inBackground(options))) !== 'applied') return undefined;
    const version = await versionOf(claim);
    if (version === undefined) return undefined;
    if (performance.now() < sentAt + ttl || attempt === CLAIMS_MAX)
      return new HeldLock(claim, version, sentAt);
    // The replies took longer than the lease, so another may hold the lock by now.
    await withdraw(claim);
    return await tryClaim(claim, attempt + 1);
  } catch (error) {
    // The write may have been made.
    void withdraw(claim);
    throw error;
  }
}

class HeldLock implements Lock {
  readonly token: number;
  readonly #claim: Claim;
  readonly #lease: Lease;
  #version: number;
  #releasing: Promise<void> | undefined;

  /** `sentAt` is the monotonic time before the write of `version` began. */
  constructor(claim: Claim, version: number, sentAt: number) {
    this.#claim = claim;
    this.token = version;
    this.#version = version;
    this.#lease = new Lease(
      { renew: () => this.#renew(), lost: lockLost },
      new LeasePeriod(claim.ttl, sentAt),
    );
  }

  get signal(): AbortSignal {
    return this.#lease.signal;
  }

  async commit(lent: readonly SingleInput[], lentOptions: CommitOptions = {}): Promise<Commit> {
    const { store, key } = this.#claim;
    commitWithReceipt(lent, lentOptions);
    const [commands, options] = withOwnBytes([lent, lentOptions] as const);
    for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
      await this.#lease.renewing;
      this.signal.throwIfAborted();
      const version = this.#version;
      const commit = await store.commit(commands, {
        ...options,
        conditions: [...(options.conditions ?? []), { key, version }],
      });
      // With the same version, a condition of the caller has failed. With another, a renewal came in between.
      if (commit.applied || (await this.#confirm()) === version) return commit;
    }
  }

  check(transaction: AnyTransaction): void {
    const { store, key } = this.#claim;
    const joined = joinTransaction(store, transaction);
    const isView = isPrefixedView(store);
    const wholeKey = isView ? store.whole.keys.add(key) : utf8(key);
    this.signal.throwIfAborted();
    // The version of that moment: one that was read earlier would make each renewal a conflict.
    addLastStep(isView ? (joined as PrefixedTransaction).whole : joined, async () => {
      await this.#lease.renewing;
      return { key: wholeKey, version: await this.#confirm() };
    });
  }

  release(): Promise<void> {
    this.#releasing ??= this.#release();
    return this.#releasing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  async #release(): Promise<void> {
    this.#lease.end(lockLost('it was released'));
    const { promise: expired, resolve } = Promise.withResolvers<void>();
    const cancelTimer = startTimer(this.#claim.ttl, resolve);
    await Promise.race([expired, Promise.resolve(this.#lease.renewing).then(() => withdraw(this.#claim))]);
    cancelTimer();
  }

  async #renew(): Promise<boolean> {
    const { store, key, value, ttl } = this.#claim;
    const outcome = await store.put(
      key,
      value,
      inBackground({ ttl, ifVersion: this.#version, durability: 'disk' }),
    );
    await this.#confirm();
    return outcome === 'applied';
  }

  /** Reads the version of the entry. Rejects with `COORDINATION_LOCK_LOST` if that is no longer this holder's. */
  async #confirm(): Promise<number> {
    const version = await versionOf(this.#claim);
    if (version === undefined) this.#lease.end(lockLost('it has expired, or was deleted'));
    this.signal.throwIfAborted();
    this.#version = Math.max(this.#version, version!);
    return version!;
  }
}

/** The version of the entry, if it is this claim. */
async function versionOf({ store, key, value }: Claim): Promise<number | undefined> {
  const entry = await store.getEntry(key);
  return entry !== undefined && equalBytes(entry.value, value) ? entry.version : undefined;
}

/** Deletes the entry, if it is this claim. Never rejects: the entry expires. */
async function withdraw(claim: Claim): Promise<void> {
  try {
    const ifVersion = await versionOf(claim);
    // A waiter's watch reports the deletion only once it is on disk.
    if (ifVersion !== undefined)
      await claim.store.delete(claim.key, inBackground({ ifVersion, durability: 'disk' }));
  } catch {}
}

function lockLost(reason: string, cause?: unknown): Error {
  return new CodedError('COORDINATION_LOCK_LOST', `the lock is not held: ${reason}`, { cause });
}
