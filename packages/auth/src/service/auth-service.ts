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
import { isKeyId, isUserId } from '../base/identifier.ts';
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
import { rewrapAll, type RewrapOptions, type RewrapReport } from './rewrap.ts';

const NO_OPTIONS = {};

export class AuthService {
  readonly #context: ServiceContext;
  readonly #accounts: UserAccounts;
  readonly #login: PasswordLogin;
  readonly #apiKeys: ApiKeys;
  readonly #apiKeyCheck: ApiKeyCheck;

  /**
   * Creates a service over `engine`, which still belongs to the caller: this never closes it. Several services may
   * use one engine or store at the same time, if their encryptors have the same master keys. Throws a `TypeError` or
   * `RangeError`.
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
      secret: new StoredSecret(store, encryptor, checked.randomBytes),
      throttle: new Throttle(store, checked.throttle, checked.now),
      bestEffort,
      emit: createEmitter(checked.onEvent, checked.now, bestEffort),
    };
    this.#accounts = new UserAccounts(this.#context);
    this.#login = new PasswordLogin(this.#context);
    this.#apiKeys = new ApiKeys(this.#context);
    this.#apiKeyCheck = new ApiKeyCheck(this.#context);
  }

  /**
   * Creates a user; resolves when the user is on disk. Rejects with `AUTH_USERNAME_TAKEN`, `AUTH_PASSWORD_REFUSED`,
   * or a `TypeError` or `RangeError` for an invalid name or password. `password` is borrowed until then.
   */
  createUser(username: string, password: Password): Promise<UserRecord> {
    return this.#accounts.create(username, password, undefined);
  }

  /**
   * {@link createUser} with metadata, which is stored encrypted. Text means its UTF-8 bytes; empty means
   * none.
   */
  createUserWithMetadata(
    username: string,
    password: Password,
    metadata?: string | Uint8Array,
  ): Promise<UserRecord> {
    return this.#accounts.create(username, password, metadata);
  }

  /**
   * Creates a user with the hash of a password that another system has made, in that system's notation: PHC
   * strings and bcrypt, also as htpasswd, PHP, LDAP, Django, Flask and passlib write them. Rejects with
   * `CRYPTO_HASH_MALFORMED` or `CRYPTO_HASH_REFUSED` for one that the hasher would not verify. The next login
   * makes a new hash.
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

  /**
   * All users, in the order of their ids. One whose record is damaged is left out, and `onNoteFailure` gets an error that
   * names it. O(users).
   */
  listUsers(): Promise<UserRecord[]> {
    return this.#accounts.list();
  }

  /**
   * Replaces the metadata of a user; false if there is no such user. Text means its UTF-8 bytes; empty removes it.
   */
  async setUserMetadata(userId: string, metadata: string | Uint8Array): Promise<boolean> {
    checkId(userId, 'userId');
    return this.#accounts.setMetadata(userId, metadata);
  }

  /**
   * Deletes a user with all API keys, as one batch; false if there is no such user. Works for one whose record is
   * damaged, too. The id is never used again.
   */
  async deleteUser(userId: string): Promise<boolean> {
    checkId(userId, 'userId');
    return revokeDespiteFaults(this.#context, { userId }, this.#accounts.delete(userId));
  }

  /**
   * Whether `password` is that of the user with that name. False for an unknown name, and for text that cannot be a
   * name or password. Rejects with `AUTH_THROTTLED` after too many failures under the name, whether or not a user has
   * it.
   */
  async verifyPassword(
    username: string,
    password: Password,
    options: LoginOptions = NO_OPTIONS,
  ): Promise<boolean> {
    return this.#login.verify(username, password, checkPasswordOptions(options, ['source']).source);
  }

  /**
   * Replaces the password if `oldPassword` is right, which counts and is throttled like a login; false
   * otherwise. API keys stay valid unless `revokeApiKeys` is given. Rejects with `AUTH_THROTTLED` after too
   * many failures, and with `AUTH_PASSWORD_REFUSED`, a `TypeError` or a `RangeError` for an unacceptable new
   * password.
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
   * Creates an API key for a user. The token is only in this result: the store has a keyed hash of it.
   * Rejects with `AUTH_USER_NOT_FOUND`. An `expiresAt` that has passed creates an expired key, with the
   * warning `AUTH_API_KEY_EXPIRED`.
   */
  createApiKey(userId: string, label?: string, options?: ApiKeyOptions): Promise<IssuedApiKey> {
    return this.createApiKeyWithMetadata(userId, label, undefined, options);
  }

  /**
   * {@link createApiKey} with metadata, which is stored encrypted. Text means its UTF-8 bytes; empty means
   * none.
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
   * The key that `token` belongs to; `undefined` for anything else, of whatever type: malformed text, an unknown key,
   * a wrong secret, a key that has expired or was revoked, or one without the required scopes.
   */
  authenticateApiKey(
    token: string,
    options: AuthenticateOptions = NO_OPTIONS,
  ): Promise<ApiKeyRecord | undefined> {
    return this.#apiKeyCheck.authenticate(token, options);
  }

  /**
   * All API keys of a user, in the order of their ids; none for an unknown user. Expired keys are listed for
   * another 30 days. A key whose record is damaged is left out, and `onNoteFailure` gets an error that names
   * it.
   */
  async listApiKeys(userId: string): Promise<ApiKeyRecord[]> {
    checkId(userId, 'userId');
    return this.#apiKeys.list(userId);
  }

  /**
   * Changes label, scopes, expiry time or metadata of a key; what is not given stays. Applies at once, to every token of
   * the key. Resolves with the new record. Rejects with `AUTH_API_KEY_NOT_FOUND`.
   */
  async updateApiKey(keyId: string, changes: ApiKeyChanges): Promise<ApiKeyRecord> {
    checkId(keyId, 'keyId');
    return this.#apiKeys.update(keyId, changes);
  }

  /**
   * Issues a new token for a key. The previous one stays valid for the overlap, any older one is invalid at once.
   * An expired key stays expired. Rejects with `AUTH_API_KEY_NOT_FOUND`.
   */
  async rotateApiKey(keyId: string, options: RotateOptions = NO_OPTIONS): Promise<IssuedApiKey> {
    checkId(keyId, 'keyId');
    return this.#apiKeys.rotate(keyId, options);
  }

  /** Revokes a key at once; false if there is no such key. */
  async revokeApiKey(keyId: string): Promise<boolean> {
    checkId(keyId, 'keyId');
    return revokeDespiteFaults(this.#context, { keyId }, this.#apiKeys.revoke(keyId));
  }

  /** Revokes all API keys of a user at once, as one batch; resolves with how many there were. */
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
      throw wrongType('the argument must be a user record');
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
      throw wrongType('the argument must be an API key record');
    return openMetadata(this.#context.encryptor, apiKeyRecordName(key.keyId), key.metadata);
  }

  /**
   * Rewraps all encrypted data with the current master key, without decrypting the data itself. Damaged
   * records, and those under a master key that is not known, are named in the report and do not stop the
   * others. O(records).
   */
  rewrapMetadata(options: RewrapOptions = NO_OPTIONS): Promise<RewrapReport> {
    return rewrapAll(this.#context, options);
  }

  /**
   * Rejects with `AUTH_MASTER_KEY_WRONG` if the store was written with another master key: call it at the start, so that
   * a wrong key is not found by the first login. Changes nothing.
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
