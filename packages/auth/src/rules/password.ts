/**
 * Converts a typed password to the bytes that are hashed: all of them, never a part. Lengths are checked before any
 * work that grows with them. Bytes are taken as they are. Text is only normalised on request, and each record says
 * how its password was normalised, so that changing the option locks no user out.
 */
import { checkKnownOptions } from '@htkv/store';

import { kindOf, outOfRange, wrongType } from '../base/failure.ts';

/** Maximum length of a password, in bytes as they are hashed. */
export const PASSWORD_BYTES_MAX = 1024;

/** `'nfkc'` normalises strings to NFKC before hashing. `'exact'` leaves them unchanged. */
export type PasswordForm = 'exact' | 'nfkc';

export type Password = string | Uint8Array;

export interface LoginOptions {
  /**
   * Identifies where the login comes from, such as an IP address or a random device cookie; at most 1,024
   * characters. A source that has logged in as this user within 90 days has a separate failure count, so
   * failures from elsewhere do not delay it. Stored as a keyed hash.
   */
  readonly source?: string | undefined;
}

export interface NewPasswordOptions {
  /** Also revoke all of the user's API keys, in the same batch. Default: `false`. */
  readonly revokeApiKeys?: boolean | undefined;
}

export type ChangePasswordOptions = LoginOptions & NewPasswordOptions;

export interface CheckedChangeOptions {
  readonly source: string | undefined;
  readonly revokeApiKeys: boolean;
}

const SOURCE_LENGTH_MAX = 1_024;
const encoder = new TextEncoder();

/** The options with their defaults; `known` are those that the call has. Throws a `TypeError` or `RangeError`. */
export function checkPasswordOptions(
  options: ChangePasswordOptions,
  known: readonly (keyof ChangePasswordOptions)[],
): CheckedChangeOptions {
  checkKnownOptions(options, known, 'options');
  const { source, revokeApiKeys = false } = options;
  if (typeof revokeApiKeys !== 'boolean')
    throw wrongType(`revokeApiKeys must be a boolean, received ${kindOf(revokeApiKeys)}`);
  if (source !== undefined && typeof source !== 'string')
    throw wrongType(`source must be a string, received ${kindOf(source)}`);
  if (source !== undefined && source.length > SOURCE_LENGTH_MAX)
    throw outOfRange(
      `source must be at most ${SOURCE_LENGTH_MAX} characters long, received ${source.length}`,
    );
  return { source, revokeApiKeys };
}

/** The bytes to hash for a new password. Throws a `TypeError` or `RangeError` for an invalid one. */
export function newPasswordBytes(password: unknown, form: PasswordForm): Uint8Array {
  const bytes = passwordBytes(password, form);
  if (bytes !== undefined) return bytes;
  throw outOfRange(`password must be well-formed Unicode and 1 to ${PASSWORD_BYTES_MAX} bytes long`);
}

/**
 * The bytes to verify; `undefined` for an input that cannot be a password. Throws a `TypeError` for anything but text
 * or bytes. Bytes are borrowed, not copied.
 */
export function passwordBytes(password: unknown, form: PasswordForm): Uint8Array | undefined {
  if (password instanceof Uint8Array) return withinLimits(password);
  if (typeof password !== 'string') {
    throw wrongType(`password must be a string or a Uint8Array, received ${kindOf(password)}`);
  }
  if (password.length > PASSWORD_BYTES_MAX || !password.isWellFormed()) return undefined;
  return withinLimits(encoder.encode(form === 'nfkc' ? password.normalize('NFKC') : password));
}

function withinLimits(bytes: Uint8Array): Uint8Array | undefined {
  return bytes.length > 0 && bytes.length <= PASSWORD_BYTES_MAX ? bytes : undefined;
}
