/** The options of an `AuthService`, checked when it is created. An unknown option is an error. */
import { randomBytes } from 'node:crypto';

import { checkKnownOptions } from '@htkv/engine/store';

import type { AuthEvent } from '../base/event.ts';
import { kindOf, wrongType } from '../base/failure.ts';
import type { RandomBytes } from '../base/identifier.ts';
import { checkWhole } from '../base/option-checks.ts';
import type { IsKnownBadPassword, PasswordPolicy } from '../rules/password-policy.ts';
import type { PasswordForm } from '../rules/password.ts';

/** How failed logins delay further ones under the same name. */
export interface ThrottleOptions {
  /** Failures without a delay; 5 unless given. Also the number of logins under one name that run at the same time. */
  readonly freeAttempts?: number | undefined;
  /** The delay after the last free failure in milliseconds, doubled by each further one; 1,000 unless given. */
  readonly delayMs?: number | undefined;
  /** The maximum delay in milliseconds; 300,000 unless given. */
  readonly delayMsMax?: number | undefined;
  /**
   * Time in milliseconds after the last failure when failures are forgotten; 86,400,000 (a day) unless given. At
   * least `delayMsMax`.
   */
  readonly forgetAfterMs?: number | undefined;
  /**
   * After so many failures in a row, logins under the name are refused until the failures are forgotten or
   * `resetPassword` is called. Unlimited unless given: with it, an attacker can lock a user out, except from a `source` that
   * the user has logged in from. SP 800-63B asks for 100.
   */
  readonly failuresMax?: number | undefined;
}

export interface AuthOptions {
  /**
   * Returns milliseconds since the epoch; the system's clock unless given. The engine's clock should show the same
   * time.
   */
  readonly now?: (() => number) | undefined;
  /** Returns cryptographically secure random bytes; the system's random source unless given. */
  readonly randomBytes?: RandomBytes | undefined;
  /**
   * What new passwords must be; `'any'` unless given. `'nist'` is recommended: it follows SP 800-63B-4, which
   * requires 15 characters and refuses easily guessed passwords. Existing passwords stay valid.
   */
  readonly passwordPolicy?: PasswordPolicy | undefined;
  /**
   * How text is normalised before it is hashed; unless given `'nfkc'` with the policy `'nist'`, else `'exact'`, not at all.
   * Bytes are never changed.
   */
  readonly passwordForm?: PasswordForm | undefined;
  /**
   * Whether a new password must be refused, for example because it is on a list of stolen ones. None is refused
   * unless given.
   */
  readonly isKnownBadPassword?: IsKnownBadPassword | undefined;
  /**
   * Called for logins, throttling, and changes to users, passwords and API keys, for an audit log. A refused
   * key is an event, an accepted one is not. The listener's errors go to `onNoteFailure`.
   */
  readonly onEvent?: ((event: AuthEvent) => void | Promise<void>) | undefined;
  readonly throttle?: ThrottleOptions | undefined;
  /** `lastLogin` is written at most once in this time for each user; 1,000 unless given. */
  readonly lastLoginIntervalMs?: number | undefined;
  /** `lastUsed` is written at most once in this time for each API key; 60,000 unless given. */
  readonly lastUsedIntervalMs?: number | undefined;
  /** How long the old token of a rotated key stays valid; 3,600,000 unless given. */
  readonly rotationOverlapMs?: number | undefined;
  /**
   * Called with the errors that no call reports: of writing `lastLogin` and `lastUsed`, resetting the failure count after
   * a success, rehashing, and `onEvent`, and of damaged records that a list leaves out. These errors are ignored unless
   * given.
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
