/**
 * The record of a user, as it is stored and as callers get it. The hash of the password never leaves the package;
 * metadata leaves it encrypted, and is opened with `decryptUserMetadata`.
 */
import { isUserId } from '../base/identifier.ts';
import type { PasswordForm } from '../rules/password.ts';
import { decodeRecord, encodeRecord } from './record-codec.ts';

/** A user. Times are in milliseconds since the epoch. */
export interface UserRecord {
  /** `usr-` and 16 hexadecimal digits. */
  readonly userId: string;
  /** The name as it was given, trimmed. */
  readonly username: string;
  readonly createdAt: number;
  /** The last successful login, accurate to `lastLoginIntervalMs`; undefined before the first. */
  readonly lastLogin: number | undefined;
  /** The number of failed logins since the last successful one. It is reset after `forgetAfterMs`. */
  readonly failedAttempts: number;
  /** The encrypted metadata; undefined if there is none. */
  readonly metadata: Uint8Array | undefined;
}

/** A user as it is stored. */
export interface StoredUser {
  readonly userId: string;
  readonly username: string;
  readonly passwordHash: string;
  readonly passwordForm: PasswordForm;
  readonly createdAt: number;
  readonly lastLogin?: number | undefined;
  /** Only in records from before metadata had an entry of its own. */
  readonly metadata?: Uint8Array | undefined;
}

export function encodeUser(user: StoredUser): Uint8Array {
  const { userId, username, passwordHash, passwordForm, createdAt, lastLogin, metadata } = user;
  return encodeRecord({ userId, username, passwordHash, passwordForm, createdAt, lastLogin, metadata });
}

/** Throws `AUTH_RECORD_CORRUPT` or `AUTH_RECORD_UNSUPPORTED`, whose message names the user by `id`. */
export function decodeUser(bytes: Uint8Array, id?: string): StoredUser {
  return decodeRecord(bytes, id === undefined ? 'a user' : `the user ${id}`, (fields) => {
    const userId = fields.text('userId');
    if (!isUserId(userId)) fields.refuse('userId');
    const form = fields.text('passwordForm');
    return {
      userId,
      username: fields.text('username'),
      passwordHash: fields.text('passwordHash'),
      passwordForm: form === 'exact' || form === 'nfkc' ? form : fields.refuse('passwordForm'),
      createdAt: fields.count('createdAt'),
      lastLogin: fields.optionalCount('lastLogin'),
      metadata: fields.optionalBytes('metadata'),
    };
  });
}

/** What callers get of a stored user. */
export function userRecord(
  user: StoredUser,
  failedAttempts: number,
  metadata: Uint8Array | undefined,
): UserRecord {
  const { userId, username, createdAt, lastLogin } = user;
  return { userId, username, createdAt, lastLogin, failedAttempts, metadata };
}
