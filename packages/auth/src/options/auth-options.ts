/** The options of an `AuthService`, checked when it is created. An unknown option is an error. */
import { randomBytes } from 'node:crypto';

import { checkKnownOptions } from '@htkv/store';

import type { AuthEvent } from '../base/event.ts';
import { kindOf, wrongType } from '../base/failure.ts';
import type { RandomBytes } from '../base/identifier.ts';
import { checkWhole } from '../base/option-checks.ts';
import type { IsKnownBadPassword, PasswordPolicy } from '../rules/password-policy.ts';
import type { PasswordForm } from '../rules/password.ts';

/** Throttling of failed logins, per username. */
export interface ThrottleOptions {
  /**
   * The number of failures allowed before delays begin. It also limits concurrent logins per username.
   * Default: 5.
   */
  readonly freeAttempts?: number | undefined;
  /** The initial delay in milliseconds, which doubles with each further failure. Default: 1,000. */
  readonly delayMs?: number | undefined;
  /** The maximum delay in milliseconds. Default: 300,000. */
  readonly delayMsMax?: number | undefined;
  /**
   * Milliseconds after the last failure until the failure count is reset. Must be at least `delayMsMax`.
   * Default: 86,400,000 (one day).
   */
  readonly forgetAfterMs?: number | undefined;
  /**
   * Locks a username after this many consecutive failures, until `forgetAfterMs` has passed or
   * `resetPassword` is called. SP 800-63B specifies 100. A limit lets an attacker lock a user out, except
   * from a `source` that the user has logged in from before. Default: unlimited.
   */
  readonly failuresMax?: number | undefined;
}

export interface AuthOptions {
  /**
   * Returns milliseconds since the epoch. It should agree with the engine's clock. Default: the system clock.
   */
  readonly now?: (() => number) | undefined;
  /** Returns cryptographically secure random bytes. Default: the system's random source. */
  readonly randomBytes?: RandomBytes | undefined;
  /**
   * The policy for new passwords; existing ones stay valid. `'nist'` is recommended: following SP 800-63B-4,
   * it requires 15 characters and rejects easily guessed passwords. Default: `'any'`.
   */
  readonly passwordPolicy?: PasswordPolicy | undefined;
  /**
   * How string passwords are normalised before hashing. Byte arrays are never changed. Default: `'nfkc'` with
   * the `'nist'` policy, otherwise `'exact'` (no normalisation).
   */
  readonly passwordForm?: PasswordForm | undefined;
  /**
   * Returns whether to reject a new password, for example because it appears in a list of breached passwords.
   * Default: no check.
   */
  readonly isKnownBadPassword?: IsKnownBadPassword | undefined;
  /**
   * An audit listener, called for logins, throttling, and changes to users, passwords and API keys. Rejected
   * API keys are reported, but accepted ones are not. Errors from the listener are passed to `onNoteFailure`.
   */
  readonly onEvent?: ((event: AuthEvent) => void | Promise<void>) | undefined;
  readonly throttle?: ThrottleOptions | undefined;
  /** The minimum interval between updates of a user's `lastLogin`, in milliseconds. Default: 1,000. */
  readonly lastLoginIntervalMs?: number | undefined;
  /** The minimum interval between updates of an API key's `lastUsed`, in milliseconds. Default: 60,000. */
  readonly lastUsedIntervalMs?: number | undefined;
  /** How long the old token of a rotated key stays valid, in milliseconds. Default: 3,600,000 (one hour). */
  readonly rotationOverlapMs?: number | undefined;
  /**
   * Receives errors that do not fail a call: from updating `lastLogin` and `lastUsed`, resetting the failure
   * count, rehashing, `onEvent`, and damaged records omitted from a list. By default, they are ignored.
   */
  readonly onNoteFailure?: ((error: unknown) => void) | undefined;
}

export interface CheckedThrottle {
  readonly freeAttempts: number;
  readonly delayMs: number;
  readonly delayMsMax: number;
  readonly forgetAfterMs: number;
  readonly failuresMax: number;
}

export interface CheckedOptions {
  readonly now: () => number;
  readonly randomBytes: RandomBytes;
  readonly passwordPolicy: PasswordPolicy;
  readonly passwordForm: PasswordForm;
  readonly isKnownBadPassword: IsKnownBadPassword;
  readonly onEvent: ((event: AuthEvent) => void | Promise<void>) | undefined;
  readonly throttle: CheckedThrottle;
  readonly lastLoginIntervalMs: number;
  readonly lastUsedIntervalMs: number;
  readonly rotationOverlapMs: number;
  readonly onNoteFailure: (error: unknown) => void;
}

const OPTIONS = [
  'now',
  'randomBytes',
  'passwordPolicy',
  'passwordForm',
  'isKnownBadPassword',
  'onEvent',
  'throttle',
  'lastLoginIntervalMs',
  'lastUsedIntervalMs',
  'rotationOverlapMs',
  'onNoteFailure',
];
const THROTTLE_OPTIONS = ['freeAttempts', 'delayMs', 'delayMsMax', 'forgetAfterMs', 'failuresMax'];

/** The options with their defaults. Throws a `TypeError` or `RangeError`. */
export function checkOptions(options: AuthOptions): CheckedOptions {
  checkKnownOptions(options, OPTIONS, 'options');
  const { passwordPolicy = 'any' } = options;
  if (passwordPolicy !== 'any' && passwordPolicy !== 'nist') {
    throw wrongType("passwordPolicy must be 'any' or 'nist'");
  }
  const { passwordForm = passwordPolicy === 'nist' ? 'nfkc' : 'exact' } = options;
  if (passwordForm !== 'exact' && passwordForm !== 'nfkc') {
    throw wrongType("passwordForm must be 'exact' or 'nfkc'");
  }
  return {
    now: wholeMilliseconds(checkFunction(options.now, 'now') ?? (() => Date.now())),
    randomBytes: exactly(checkFunction(options.randomBytes, 'randomBytes') ?? randomBytes),
    passwordPolicy,
    passwordForm,
    isKnownBadPassword: checkFunction(options.isKnownBadPassword, 'isKnownBadPassword') ?? (() => false),
    onEvent: checkFunction(options.onEvent, 'onEvent'),
    throttle: checkThrottle(options.throttle ?? {}),
    lastLoginIntervalMs: checkWhole(options.lastLoginIntervalMs ?? 1_000, 'lastLoginIntervalMs'),
    lastUsedIntervalMs: checkWhole(options.lastUsedIntervalMs ?? 60_000, 'lastUsedIntervalMs'),
    rotationOverlapMs: checkWhole(options.rotationOverlapMs ?? 3_600_000, 'rotationOverlapMs'),
    onNoteFailure: checkFunction(options.onNoteFailure, 'onNoteFailure') ?? (() => undefined),
  };
}

/** A clock whose times fit into records: `now` rounded down to whole milliseconds. */
function wholeMilliseconds(now: () => number): () => number {
  return () => checkWhole(Math.trunc(now()), 'the time that now() returns');
}

/** A random source that returns exactly the requested number of bytes, or throws. */
function exactly(source: RandomBytes): RandomBytes {
  return (count) => {
    const bytes: unknown = source(count);
    if (bytes instanceof Uint8Array && bytes.length === count) return bytes;
    throw wrongType(`randomBytes must return ${count} bytes`);
  };
}

function checkThrottle(options: ThrottleOptions): CheckedThrottle {
  checkKnownOptions(options, THROTTLE_OPTIONS, 'throttle');
  const freeAttempts = checkWhole(options.freeAttempts ?? 5, 'throttle.freeAttempts', 1);
  const delayMs = checkWhole(options.delayMs ?? 1_000, 'throttle.delayMs', 1);
  const delayMsMax = checkWhole(options.delayMsMax ?? 300_000, 'throttle.delayMsMax', delayMs);
  const forgetAfterMs = checkWhole(options.forgetAfterMs ?? 86_400_000, 'throttle.forgetAfterMs', delayMsMax);
  const { failuresMax = Number.MAX_SAFE_INTEGER } = options;
  checkWhole(failuresMax, 'throttle.failuresMax', freeAttempts);
  return { freeAttempts, delayMs, delayMsMax, forgetAfterMs, failuresMax };
}

function checkFunction<Value>(value: Value | undefined, name: string): Value | undefined {
  if (value === undefined || typeof value === 'function') return value;
  throw wrongType(`${name} must be a function, received ${kindOf(value)}`);
}
