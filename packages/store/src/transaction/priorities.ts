/**
 * Priority for transactions that keep conflicting with other writers of their thread. Such a transaction makes a claim, and later
 * writes to what it reads wait until it has committed or the claim has expired. Everything waits only for what is older, so nothing
 * deadlocks or starves. Versions keep the writes correct with or without claims.
 */
import { keyText } from '@htkv/state';

import { realTime } from '../base/real-time.ts';
import { KeyLocks } from './key-locks.ts';
import { isInsideClaim, type Claim, type ClaimedReads } from './outside-writes.ts';

/** How long a claim lasts beyond twice the duration of an attempt. */
const CLAIM_MS = 1_000;
/** The longest that one claim delays a write. */
const CLAIM_MS_MAX = 10_000;

interface OpenClaim {
  readonly age: number;
  /** Those of the previous attempt stay protected, so that no write is in flight when the next one reads. */
  reads: readonly ClaimedReads[];
}

interface HeldWrite {
  readonly age: number;
  readonly keys: readonly Uint8Array[];
  readonly start: () => void;
}

export class Priorities {
  /** The transactions that share these priorities also queue for each other. */
  readonly locks: KeyLocks = new KeyLocks();
  readonly #claims = new Set<OpenClaim>();
  #held: HeldWrite[] = [];
  /** The keys of held writes that belong to no claim. Later writes of these keys keep their order. */
  readonly #heldKeys = new Set<string>();
  #lastAge = 0;
  /** The age of the claim whose commit is being made. */
  #committingAge: number | undefined;

  /** Whether every write may start at once. */
  get isIdle(): boolean {
    return this.#claims.size === 0;
  }

  /** `attemptMs` is how long the transaction's last attempt without a claim took. */
  claim(attemptMs: number): Claim {
    const open: OpenClaim = { age: (this.#lastAge += 1), reads: [] };
    const claims = this.#claims.add(open);
    const end = (): void => {
      cancelTimer();
      if (claims.delete(open)) this.#startHeld();
    };
    const cancelTimer = realTime.later(Math.min(CLAIM_MS + 2 * attemptMs, CLAIM_MS_MAX), end);
    return {
      get hasEnded() {
        return !claims.has(open);
      },
      protect: (reads) => void (open.reads = [...open.reads.slice(-1), reads]),
      commit: (submit) => {
        this.#committingAge = open.age;
        try {
          return submit();
        } finally {
          this.#committingAge = undefined;
        }
      },
      end,
    };
  }

  /** Calls `write`, which must not throw, once no older claim protects any of `keys`. That may be at once. */
  admit<Result>(keys: readonly Uint8Array[], write: () => Promise<Result>): Promise<Result> {
    // A callback that writes outside its transaction would wait for itself.
    if (isInsideClaim()) return write();
    const age = this.#committingAge ?? (this.#lastAge += 1);
    return new Promise((resolve) => this.#startOrHold({ age, keys, start: () => resolve(write()) }));
  }

  #startOrHold(write: HeldWrite): void {
    const claims = [...this.#claims];
    const isClaimed = claims.some(({ age }) => age === write.age);
    const older = claims.filter(({ age }) => age < write.age).flatMap(({ reads }) => reads);
    const mustWait = (key: Uint8Array): boolean =>
      older.some((reads) => reads.covers(key)) || (!isClaimed && this.#heldKeys.has(keyText(key)));
    if (!write.keys.some(mustWait)) return write.start();
    this.#held.push(write);
    if (!isClaimed) for (const key of write.keys) this.#heldKeys.add(keyText(key));
  }

  #startHeld(): void {
    const held = this.#held;
    this.#held = [];
    this.#heldKeys.clear();
    for (const write of held) this.#startOrHold(write);
  }
}
