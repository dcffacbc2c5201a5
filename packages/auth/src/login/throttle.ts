/**
 * Counts failed logins under a name, and delays the next login accordingly.
 *
 * The count is stored under a keyed hash of the name, whether or not a user has it, so it does not reveal who is a
 * user. It survives a restart and is visible to every thread. A login during the delay is refused without checking
 * the password, and is not counted. The delay has a maximum, and old counts are forgotten.
 *
 * An attacker who sends a guess whenever a delay ends must not keep the user out. So a delay ends before the
 * reported time, at a moment that only the store knows: a user who keeps trying comes before an attacker who waits
 * for that time. A source that has logged in under the name before has a count of its own.
 */
import { createHash } from 'node:crypto';

import { errorCode, type SingleInput } from '@htkv/engine';
import { backOff } from '@htkv/store/internal';

import type { AuthStore } from '../base/auth-store.ts';
import { change } from '../base/change.ts';
import { isDue, momentAfter } from '../base/coarse-time.ts';
import type { CheckedThrottle } from '../options/auth-options.ts';
import { decodeAttempts, encodeAttempts, type Attempts } from '../records/attempts-record.ts';
import { attemptsKey } from '../records/key-space.ts';
import type { Condition } from '../records/record-writes.ts';

const FAILURES_MAX = 2 ** 31;
/** For how long after its last login a source has a count of its own. */
const SOURCE_KNOWN_MS = 90 * 86_400_000;
/** A source's last login is recorded at most this often. */
const SOURCE_REFRESH_MS = 86_400_000;
/**
 * How far the clocks of several machines may differ. If a failure is further in the future, the clock was set
 * back, and a delay that cannot be measured must not last forever.
 */
const CLOCK_SKEW_MS_MAX = 3_600_000;

export class Throttle {
  readonly #store: AuthStore;
  readonly #policy: CheckedThrottle;
  readonly #now: () => number;

  constructor(store: AuthStore, policy: CheckedThrottle, now: () => number) {
    this.#store = store;
    this.#policy = policy;
    this.#now = now;
  }

  /** Failures since the last success that are not forgotten yet. */
  failures(nameTag: string): number {
    const attempts = this.#attempts(nameTag);
    return attempts === undefined ? 0 : countedFailures(attempts, this.#now(), this.#policy);
  }

  /** How many logins under the name may run at the same time: after a failure, one. */
  width(nameTag: string): number {
    return this.failures(nameTag) === 0 ? this.#policy.freeAttempts : 1;
  }

  /** Milliseconds until the next login under the name, as reported to callers; 0 if there is no delay. */
  waitMs(nameTag: string): number {
    const attempts = this.#attempts(nameTag);
    return attempts === undefined ? 0 : waitMs(attempts, this.#now(), this.#policy);
  }

  /**
   * The delay to report if a login under the name is refused now; 0 once the delay has in fact ended, which
   * is earlier than reported.
   */
  refusalMs(nameTag: string): number {
    const attempts = this.#attempts(nameTag);
    if (attempts === undefined) return 0;
    const reported = waitMs(attempts, this.#now(), this.#policy);
    return reported > earlyMs(nameTag, attempts, this.#policy) ? reported : 0;
  }

  /** The writes that reset the failure count of the name and forget its sources. */
  forgetAll(nameTag: string): readonly SingleInput[] {
    return this.#store.getPrefix(attemptsKey(nameTag)).map(([key]) => ({ type: 'delete', key }));
  }

  /** Whether the source has logged in before; `sourceTag` is the tag of the name and the source. */
  isKnown(sourceTag: string): boolean {
    return this.#store.get(attemptsKey(sourceTag)) !== undefined;
  }

  /** The writes that give a source a count of its own, and reset it; none if that was done within a day. */
  remember(sourceTag: string): readonly SingleInput[] {
    const key = attemptsKey(sourceTag);
    const entry = this.#store.getEntry(key);
    const attempts = this.#attempts(sourceTag);
    const now = this.#now();
    if (attempts?.failures === 0 && !isDue(attempts.lastFailureAt, now, SOURCE_REFRESH_MS)) return [];
    const value = encodeAttempts({ failures: 0, lastFailureAt: now });
    return [{ type: 'set', key, value, expiresAt: momentAfter(now, SOURCE_KNOWN_MS), ...unchanged(entry) }];
  }

  /** Counts a failure. Resolves when every thread sees it; it becomes durable a little later. */
  recordFailure(nameTag: string, isSource: boolean): Promise<void> {
    const keptMs = isSource ? SOURCE_KNOWN_MS : this.#policy.forgetAfterMs;
    return change(this.#store, () => this.#planFailure(nameTag, keptMs), 'memory');
  }

  /** The writes that reset the failure count of the name; none if it is 0. */
  forget(nameTag: string): readonly SingleInput[] {
    const key = attemptsKey(nameTag);
    const entry = this.#store.getEntry(key);
    return entry === undefined ? [] : [{ type: 'delete', key, ifVersion: entry.version }];
  }

  #planFailure(nameTag: string, keptMs: number): { writes: readonly SingleInput[]; result: undefined } {
    const key = attemptsKey(nameTag);
    const entry = this.#store.getEntry(key);
    const lastFailureAt = this.#now();
    const failures = Math.min(this.failures(nameTag) + 1, FAILURES_MAX);
    const value = encodeAttempts({ failures, lastFailureAt });
    const expiresAt = momentAfter(lastFailureAt, keptMs);
    return { writes: [{ type: 'set', key, value, expiresAt, ...unchanged(entry) }], result: undefined };
  }

  /** A damaged record counts as none, and the next failure replaces it: it must not keep the user out. */
  #attempts(nameTag: string): Attempts | undefined {
    const bytes = this.#store.get(attemptsKey(nameTag));
    if (bytes === undefined) return undefined;
    try {
      return decodeAttempts(bytes);
    } catch (error) {
      if (errorCode(error) === 'AUTH_RECORD_CORRUPT') return undefined;
      throw error;
    }
  }
}

/** The condition that the entry has not been written since it was read. */
function unchanged(entry: { readonly version: number } | undefined): Condition {
  return entry === undefined ? { ifAbsent: true } : { ifVersion: entry.version };
}

/** The failures that still count at `now`. */
export function countedFailures(attempts: Attempts, now: number, policy: CheckedThrottle): number {
  return now - attempts.lastFailureAt >= policy.forgetAfterMs ? 0 : attempts.failures;
}

/** The remaining delay at `now`. */
export function waitMs(attempts: Attempts, now: number, policy: CheckedThrottle): number {
  const elapsed = now - attempts.lastFailureAt;
  const isMeasurable = elapsed > -CLOCK_SKEW_MS_MAX;
  return isMeasurable ? Math.max(0, delayMs(countedFailures(attempts, now, policy), policy) - elapsed) : 0;
}

/** The delay after so many failures. */
function delayMs(failures: number, policy: CheckedThrottle): number {
  if (failures < policy.freeAttempts) return 0;
  if (failures >= policy.failuresMax) return policy.forgetAfterMs;
  return backOff(policy.delayMs, policy.delayMsMax, failures - policy.freeAttempts);
}

/**
 * How long before its time the delay after the last failure ends: up to half of it. Unpredictable without the
 * keyed hash of the name, and the same on every machine. 0 for a name that has reached `failuresMax`.
 */
function earlyMs(nameTag: string, attempts: Attempts, policy: CheckedThrottle): number {
  const { failures, lastFailureAt } = attempts;
  if (failures >= policy.failuresMax) return 0;
  const digest = createHash('sha256').update(`${nameTag} ${failures} ${lastFailureAt}`).digest();
  return (delayMs(failures, policy) / 2) * (digest.readUInt32BE() / 2 ** 32);
}
