/**
 * The interface of the package: users with passwords, and API keys, kept in a store.
 *
 * Every change is one atomic batch with conditions, so it is correct on any engine that keeps the contract of
 * batches, also with several threads or behind a replicated log. Reads are synchronous inside; calls return promises
 * because hashing takes time. They reject with a coded error.
 */
import type { EnvelopeEncryptor, SecretHasher } from '@htkv/crypto';
import { errorCode } from '@htkv/engine';

import { ApiKeyCheck } from '../api-keys/api-key-check.ts';
import { ApiKeys, type IssuedApiKey } from '../api-keys/api-keys.ts';
import { revokeDespiteFaults } from '../api-keys/revoke-despite-faults.ts';
import { authStoreOf, type AuthStore, type ReplicatedAuthStore } from '../base/auth-store.ts';
import { createEmitter } from '../base/event.ts';
import { kindOf, wrongMasterKey, wrongType } from '../base/failure.ts';
import { isKeyId, isUserId, parseToken } from '../base/identifier.ts';
import { BestEffortWrites } from '../base/best-effort-writes.ts';
import type { ServiceContext } from '../login/service-context.ts';
import { Throttle } from '../login/throttle.ts';
import {
  checkId,
  type ApiKeyChanges,
  type ApiKeyOptions,
  type AuthenticateOptions,
  type RotateOptions,
} from '../options/api-key-options.ts';
import { checkOptions, type AuthOptions } from '../options/auth-options.ts';
import type { ApiKeyRecord } from '../records/api-key-record.ts';
import { apiKeyRecordName, userRecordName } from '../records/key-space.ts';
import { openMetadata } from '../records/metadata.ts';
import { StoredSecret } from '../records/stored-secret.ts';
import type { UserRecord } from '../records/user-record.ts';
import {
  checkPasswordOptions,
  type ChangePasswordOptions,
  type LoginOptions,
  type NewPasswordOptions,
  type Password,
} from '../rules/password.ts';
import { PasswordLogin } from '../users/password-login.ts';
import { UserAccounts } from '../users/user-accounts.ts';
import { REPLICA_CHECK, type ReplicaCheck } from './replica-check.ts';
import { rewrapAll, type RewrapOptions, type RewrapReport } from './rewrap.ts';

const NO_OPTIONS = {};

export class AuthService {
  readonly #context: ServiceContext;
  readonly #accounts: UserAccounts;
  readonly #login: PasswordLogin;
  readonly #apiKeys: ApiKeys;
  readonly #apiKeyCheck: ApiKeyCheck;

  /**
   * Creates an auth service on `engine`, which the caller remains responsible for closing. Several services
   * can share an engine or store if their encryptors have the same master keys. Throws a `TypeError` or
   * `RangeError` for invalid arguments.
   */
  constructor(
    engine: AuthStore | ReplicatedAuthStore,
    hasher: SecretHasher,
    encryptor: EnvelopeEncryptor,
    options: AuthOptions = NO_OPTIONS,
  ) {
    requireMethod(engine, 'submitBatch', 'engine');
    requireMethod(hasher, 'verify', 'hasher');
    requireMethod(encryptor, 'decrypt', 'encryptor');
    const store = authStoreOf(engine);
    const checked = checkOptions(options);
    const bestEffort = new BestEffortWrites(checked.onNoteFailure);
    this.#context = {
      store,
      hasher,
      encryptor,
      options: checked,
      secret: new StoredSecret(store, encryptor, checked.randomBytes, bestEffort),
      throttle: new Throttle(store, checked.throttle, checked.now),
      bestEffort,
      emit: createEmitter(checked.onEvent, checked.now, bestEffort),
    };
    this.#accounts = new UserAccounts(this.#context);
    this.#login = new PasswordLogin(this.#context);
    this.#apiKeys = new ApiKeys(this.#context);
    this.#apiKeyCheck = new ApiKeyCheck(this.#context);
    const check: ReplicaCheck = (token) => this.#apiKeyCheck.authenticateNow(parseToken(token), []);
    Object.defineProperty(this, REPLICA_CHECK, { value: check });
  }

  /**
   * Creates a user; resolves when the user is on disk. Rejects with `AUTH_USERNAME_TAKEN`, `AUTH_PASSWORD_REFUSED`,
   * or a `TypeError` or `RangeError` for an invalid name or password. `password` is borrowed until then.
   */
  createUser(username: string, password: Password): Promise<UserRecord> {
    return this.#accounts.create(username, password, undefined);
  }

  /**
   * Like {@link createUser}, with metadata that is stored encrypted. A string is encoded as UTF-8. An empty
   * value stores none.
   */
  createUserWithMetadata(
    username: string,
    password: Password,
    metadata?: string | Uint8Array,
  ): Promise<UserRecord> {
    return this.#accounts.create(username, password, metadata);
  }

  /**
   * Creates a user from a password hash exported by another system. Accepts PHC strings and bcrypt hashes,
   * including the htpasswd, PHP, LDAP, Django, Flask and passlib formats. Rejects with
   * `CRYPTO_HASH_MALFORMED` or `CRYPTO_HASH_REFUSED` if the hasher cannot verify the hash. The password is
   * rehashed at the next login.
   */
  importUser(username: string, passwordHash: string, metadata?: string | Uint8Array): Promise<UserRecord> {
    return this.#accounts.import(username, passwordHash, metadata);
  }

  /** The user with that name, ignoring case; `undefined` if there is none. */
  findUser(username: string): Promise<UserRecord | undefined> {
    return this.#accounts.byName(username);
  }

  async getUser(userId: string): Promise<UserRecord | undefined> {
    checkId(userId, 'userId');
    return this.#accounts.byId(userId);
  }

  /** Lists all users, sorted by id. Damaged records are skipped and reported to `onNoteFailure`. O(users). */
  listUsers(): Promise<UserRecord[]> {
    return this.#accounts.list();
  }

  /**
   * Replaces a user's metadata. A string is encoded as UTF-8, and an empty value removes the metadata.
   * Resolves with `false` if the user does not exist.
   */
  async setUserMetadata(userId: string, metadata: string | Uint8Array): Promise<boolean> {
    checkId(userId, 'userId');
    return this.#accounts.setMetadata(userId, metadata);
  }

  /**
   * Atomically deletes a user and their API keys, even if the user's record is damaged. Resolves with `false`
   * if the user does not exist. The id is never reused.
   */
  async deleteUser(userId: string): Promise<boolean> {
    checkId(userId, 'userId');
    return revokeDespiteFaults(this.#context, { userId }, this.#accounts.delete(userId));
  }

  /**
   * Checks a user's password. Resolves with `false` if it is wrong, if the user is unknown, or if either
   * string is malformed. Rejects with `AUTH_THROTTLED` after too many failures for the username, whether or
   * not the user exists.
   */
  async verifyPassword(
    username: string,
    password: Password,
    options: LoginOptions = NO_OPTIONS,
  ): Promise<boolean> {
    return this.#login.verify(username, password, checkPasswordOptions(options, ['source']).source);
  }

  /**
   * Changes the password if `oldPassword` is correct, and otherwise resolves with `false`. The attempt counts
   * as a login for throttling. API keys stay valid unless `revokeApiKeys` is set. Rejects with
   * `AUTH_THROTTLED` after too many failures, and with `AUTH_PASSWORD_REFUSED`, a `TypeError` or a
   * `RangeError` for an unacceptable new password.
   */
  async changePassword(
    username: string,
    oldPassword: Password,
    newPassword: Password,
    options: ChangePasswordOptions = NO_OPTIONS,
  ): Promise<boolean> {
    const checked = checkPasswordOptions(options, ['source', 'revokeApiKeys']);
    return this.#login.change(username, oldPassword, newPassword, checked);
  }

  /**
   * Replaces the password without checking the old one, for administrators, and resets the failure count;
   * false if there is no such user. API keys stay valid unless `revokeApiKeys` is given. Rejects with
   * `AUTH_PASSWORD_REFUSED`, a `TypeError` or a `RangeError` for an unacceptable new password.
   */
  async resetPassword(
    userId: string,
    newPassword: Password,
    options: NewPasswordOptions = NO_OPTIONS,
  ): Promise<boolean> {
    checkId(userId, 'userId');
    const { revokeApiKeys } = checkPasswordOptions(options, ['revokeApiKeys']);
    const reset = this.#accounts.resetPassword(userId, newPassword, revokeApiKeys);
    return revokeApiKeys ? revokeDespiteFaults(this.#context, { userId }, reset) : reset;
  }

  /**
   * Creates an API key for a user. The token cannot be retrieved later, because only a keyed hash is stored.
   * Rejects with `AUTH_USER_NOT_FOUND`, or a `RangeError` for an `expiresAt` that is not in the future.
   */
  createApiKey(userId: string, label?: string, options?: ApiKeyOptions): Promise<IssuedApiKey> {
    return this.createApiKeyWithMetadata(userId, label, undefined, options);
  }

  /**
   * Like {@link createApiKey}, with metadata that is stored encrypted. A string is encoded as UTF-8. An empty
   * value stores none.
   */
  async createApiKeyWithMetadata(
    userId: string,
    label?: string,
    metadata?: string | Uint8Array,
    options: ApiKeyOptions = NO_OPTIONS,
  ): Promise<IssuedApiKey> {
    checkId(userId, 'userId');
    return this.#apiKeys.create(userId, label, metadata, options);
  }

  /**
   * Resolves with the API key for `token`. Resolves with `undefined` if the token is malformed, not a string
   * or has the wrong secret, or if the key is unknown, expired, revoked or lacks a required scope.
   */
  authenticateApiKey(
    token: string,
    options: AuthenticateOptions = NO_OPTIONS,
  ): Promise<ApiKeyRecord | undefined> {
    return this.#apiKeyCheck.authenticate(token, options);
  }

  /**
   * Lists a user's API keys, sorted by id; empty for an unknown user. Expired keys remain listed for 30 days.
   * Damaged records are skipped and reported to `onNoteFailure`.
   */
  async listApiKeys(userId: string): Promise<ApiKeyRecord[]> {
    checkId(userId, 'userId');
    return this.#apiKeys.list(userId);
  }

  /**
   * Updates a key's label, scopes, expiry time or metadata, and resolves with the new record. Omitted
   * properties are unchanged. The update applies immediately to all of the key's tokens. Rejects with
   * `AUTH_API_KEY_NOT_FOUND`.
   */
  async updateApiKey(keyId: string, changes: ApiKeyChanges): Promise<ApiKeyRecord> {
    checkId(keyId, 'keyId');
    return this.#apiKeys.update(keyId, changes);
  }

  /**
   * Issues a new token for a key. The previous token stays valid for `overlapMs`, and older ones are
   * invalidated immediately. Rejects with `AUTH_API_KEY_NOT_FOUND` or `AUTH_API_KEY_EXPIRED`.
   */
  async rotateApiKey(keyId: string, options: RotateOptions = NO_OPTIONS): Promise<IssuedApiKey> {
    checkId(keyId, 'keyId');
    return this.#apiKeys.rotate(keyId, options);
  }

  /** Revokes a key immediately. Resolves with `false` if it does not exist. */
  async revokeApiKey(keyId: string): Promise<boolean> {
    checkId(keyId, 'keyId');
    return revokeDespiteFaults(this.#context, { keyId }, this.#apiKeys.revoke(keyId));
  }

  /** Atomically revokes all of a user's API keys, and resolves with the number revoked. */
  async revokeApiKeys(userId: string): Promise<number> {
    checkId(userId, 'userId');
    return revokeDespiteFaults(this.#context, { userId }, this.#apiKeys.revokeAll(userId));
  }

  /**
   * The decrypted metadata of `user`, owned by the caller; `undefined` if there is none. Rejects with the encryptor's
   * errors.
   */
  async decryptUserMetadata(user: Pick<UserRecord, 'userId' | 'metadata'>): Promise<Uint8Array | undefined> {
    if (typeof user?.userId !== 'string' || !isUserId(user.userId))
      throw wrongType('decryptUserMetadata requires a user record with a valid userId');
    return openMetadata(this.#context.encryptor, userRecordName(user.userId), user.metadata);
  }

  /**
   * The decrypted metadata of `key`, owned by the caller; `undefined` if there is none. Rejects with the encryptor's
   * errors.
   */
  async decryptApiKeyMetadata(
    key: Pick<ApiKeyRecord, 'keyId' | 'metadata'>,
  ): Promise<Uint8Array | undefined> {
    if (typeof key?.keyId !== 'string' || !isKeyId(key.keyId))
      throw wrongType(
        'decryptApiKeyMetadata requires an API key record, as returned by authenticateApiKey()',
      );
    return openMetadata(this.#context.encryptor, apiKeyRecordName(key.keyId), key.metadata);
  }

  /**
   * Rewraps all encrypted data with the current master key, without decrypting the data itself. Records that
   * are damaged or use an unknown master key are skipped and listed in the report. O(records).
   */
  rewrapMetadata(options: RewrapOptions = NO_OPTIONS): Promise<RewrapReport> {
    return rewrapAll(this.#context, options);
  }

  /**
   * Rejects with `AUTH_MASTER_KEY_WRONG` if the store was written with a different master key. Call it at
   * startup to detect a wrong key before the first login. It does not modify the store.
   */
  async check(): Promise<void> {
    try {
      this.#context.secret.existingKeys();
    } catch (error) {
      throw errorCode(error) === 'CRYPTO_KEY_UNKNOWN' ? wrongMasterKey(error) : error;
    }
  }

  /** Resolves when all background writes have ended; await it before closing the engine. */
  settled(): Promise<void> {
    return this.#context.bestEffort.settled();
  }
}

function requireMethod(part: unknown, method: string, name: string): void {
  const found: unknown = typeof part === 'object' && part !== null ? Reflect.get(part, method) : undefined;
  if (typeof found !== 'function')
    throw wrongType(`${name} must have a method ${method}(), received ${kindOf(part)}`);
}
