/**
 * A lock that is held: an entry with an expiry time, which its holder writes again after a third of that time. Its value has a
 * random id, by which the holder recognises it after a write whose outcome it has not learned.
 */
import { CodedError, equalBytes, errorCode, utf8, withOwnBytes } from '@htkv/state';
import { PartOfStore, type Commit, type CommitOptions, type KvStore, type SingleInput } from '@htkv/store';
import {
  addLastStep,
  commitWithReceipt,
  joinTransaction,
  type AnyTransaction,
  type PrefixedTransaction,
} from '@htkv/store/internal';

export interface Lock extends AsyncDisposable {
  /** Higher than that of every earlier holder. Send it along to what the lock protects, which refuses lower ones. */
  readonly token: number;
  /** Aborts with `COORDINATION_LOCK_LOST` when the lock is released, taken away, or was not renewed in time. */
  readonly signal: AbortSignal;
  /** A commit of the store that is applied only while this lock is held. Else it rejects with `COORDINATION_LOCK_LOST`. */
  commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit>;
  /** Makes a transaction of the same store commit only while this lock is held. Else that rejects with `COORDINATION_LOCK_LOST`. */
  check(transaction: AnyTransaction): void;
  /** Idempotent, and never rejects: if the store cannot be reached, it resolves when the lock has expired. */
  release(): Promise<void>;
}

/** The entry of a lock. */
export interface Claim {
  readonly store: KvStore;
  readonly key: string;
  readonly value: Uint8Array;
  readonly ttl: number;
}

const RENEWALS_PER_TTL = 3;
/** After a failed renewal, the next comes so much sooner. */
const RETRIES_PER_TTL = 10;

export class HeldLock implements Lock {
  readonly token: number;
  readonly #claim: Claim;
  readonly #ended = new AbortController();
  #version: number;
  #renewing: Promise<void> | undefined;
  #releasing: Promise<void> | undefined;
  #renewal: ReturnType<typeof setTimeout> | undefined;
  #deadline: ReturnType<typeof setTimeout> | undefined;

  /** `sentAt` is the monotonic time before the write of `version` began. */
  constructor(claim: Claim, version: number, sentAt: number) {
    this.#claim = claim;
    this.token = version;
    this.#version = version;
    this.#extend(sentAt);
  }

  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  async commit(lent: readonly SingleInput[], lentOptions: CommitOptions = {}): Promise<Commit> {
    const { store, key } = this.#claim;
    commitWithReceipt(lent, lentOptions);
    const [commands, options] = withOwnBytes([lent, lentOptions] as const);
    for (;;) {
      await this.#renewing;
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
    const isView = store instanceof PartOfStore;
    const wholeKey = isView ? store.whole.keys.add(key) : utf8(key);
    this.signal.throwIfAborted();
    // The version of that moment: one that was read earlier would make each renewal a conflict.
    addLastStep(isView ? (joined as PrefixedTransaction).whole : joined, async () => {
      await this.#renewing;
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
    this.#end('it was released');
    const { promise: expired, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, this.#claim.ttl);
    await Promise.race([expired, Promise.resolve(this.#renewing).then(() => withdraw(this.#claim))]);
    clearTimeout(timer);
  }

  /** Counts from before the write, so the holder gives up no later than the store does. */
  #extend(sentAt: number): void {
    if (this.signal.aborted) return;
    const { ttl } = this.#claim;
    const leftMs = sentAt + ttl - performance.now();
    clearTimeout(this.#deadline);
    this.#deadline = setTimeout(() => this.#end('it was not renewed in time'), leftMs);
    this.#renewIn(Math.min(ttl, leftMs) / RENEWALS_PER_TTL);
  }

  #renewIn(delayMs: number): void {
    if (this.signal.aborted) return;
    this.#renewal = setTimeout(() => void (this.#renewing = this.#renew()), delayMs);
  }

  async #renew(): Promise<void> {
    const { store, key, value, ttl } = this.#claim;
    const sentAt = performance.now();
    try {
      const outcome = await store.put(key, value, { ttl, ifVersion: this.#version, durability: 'disk' });
      await this.#confirm();
      if (outcome === 'applied') this.#extend(sentAt);
      else this.#renewIn(0);
    } catch (error) {
      if (errorCode(error)?.endsWith('_CLOSED') === true) this.#end('its store is closed', error);
      this.#renewIn(ttl / RETRIES_PER_TTL);
    }
  }

  /** Reads the version of the entry. Rejects with `COORDINATION_LOCK_LOST` if that is no longer this holder's. */
  async #confirm(): Promise<number> {
    const version = await versionOf(this.#claim);
    if (version === undefined) this.#end('it has expired, or was deleted');
    this.signal.throwIfAborted();
    this.#version = Math.max(this.#version, version!);
    return version!;
  }

  #end(reason: string, cause?: unknown): void {
    clearTimeout(this.#renewal);
    clearTimeout(this.#deadline);
    this.#ended.abort(lockLost(reason, cause));
  }
}

/** The version of the entry, if it is this claim. */
export async function versionOf({ store, key, value }: Claim): Promise<number | undefined> {
  const entry = await store.getEntry(key);
  return entry !== undefined && equalBytes(entry.value, value) ? entry.version : undefined;
}

/** Deletes the entry, if it is this claim. Never rejects: the entry expires. */
export async function withdraw(claim: Claim): Promise<void> {
  try {
    const ifVersion = await versionOf(claim);
    if (ifVersion !== undefined) await claim.store.delete(claim.key, { ifVersion });
  } catch {}
}

function lockLost(reason: string, cause?: unknown): Error {
  return new CodedError('COORDINATION_LOCK_LOST', `the lock is not held: ${reason}`, { cause });
}
