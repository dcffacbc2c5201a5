/**
 * Creates, finds, lists and deletes users, and resets passwords. A user's record and name are written together, and
 * only if neither exists. So of several users who want one name exactly one gets it, and a crash never leaves one
 * without the other.
 */
import { adoptedHash, type SecretHasher } from '@htkv/crypto';
import { errorCode, type SingleInput } from '@htkv/engine';

import { ownedKeyIds, revocation } from '../api-keys/owned-keys.ts';
import { catchUp, type AuthStore } from '../base/auth-store.ts';
import { change } from '../base/change.ts';
import { usernameTaken } from '../base/failure.ts';
import { isUserId, newUserId } from '../base/identifier.ts';
import type { ServiceContext } from '../login/service-context.ts';
import { allUsers, userById, userByName } from '../login/user-lookup.ts';
import {
  USER_NAME_PREFIX,
  userKey,
  userMetadataKey,
  userNameKey,
  userRecordName,
} from '../records/key-space.ts';
import { metadataBytes, sealMetadata } from '../records/metadata.ts';
import { userMetadata, userWrite, userWrites, type Condition } from '../records/record-writes.ts';
import { decodeUser, userRecord, type StoredUser, type UserRecord } from '../records/user-record.ts';
import { requireGoodPassword } from '../rules/password-policy.ts';
import { newPasswordBytes, type Password } from '../rules/password.ts';
import { checkUsername, lookUpName, type Username } from '../rules/username.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export class UserAccounts {
  readonly #context: ServiceContext;

  constructor(context: ServiceContext) {
    this.#context = context;
  }

  async create(username: string, password: Password, metadata: unknown): Promise<UserRecord> {
    const { store, hasher, options, emit } = this.#context;
    const name = checkUsername(username);
    const { passwordForm } = options;
    const bytes = newPasswordBytes(password, passwordForm);
    const plain = metadataBytes(metadata);
    await requireGoodPassword(options, password, name.shown);
    await catchUp(store);
    // An early check that saves the hash; the condition on the write decides.
    freeName(store, name.indexed);
    await this.#context.secret.keys();
    const user = await this.#add(name, { passwordHash: await hasher.hash(bytes), passwordForm }, plain);
    emit('userCreated', { userId: user.userId });
    return user;
  }

  /** Creates a user with a hash that another system has made. */
  async import(username: string, theirHash: string, metadata: unknown): Promise<UserRecord> {
    const { hasher, emit } = this.#context;
    const name = checkUsername(username);
    const plain = metadataBytes(metadata);
    const passwordHash = adoptedHash(theirHash);
    await requireAcceptable(hasher, passwordHash);
    await catchUp(this.#context.store);
    // Other systems take passwords as they are typed.
    const user = await this.#add(name, { passwordHash, passwordForm: 'exact' }, plain);
    emit('userImported', { userId: user.userId });
    return user;
  }

  async #add(
    { shown, indexed }: Username,
    password: Pick<StoredUser, 'passwordHash' | 'passwordForm'>,
    plain: Uint8Array | undefined,
  ): Promise<UserRecord> {
    const { store, encryptor, options, secret, throttle } = this.#context;
    const nameTag = (await secret.keys()).nameTag(indexed);
    return change(store, () => {
      const condition = freeName(store, indexed);
      const userId = newUserId(options.randomBytes);
      const user: StoredUser = {
        userId,
        username: shown,
        ...password,
        createdAt: options.now(),
        metadata: sealMetadata(encryptor, userRecordName(userId), plain),
      };
      const writes: readonly SingleInput[] = [
        { type: 'set', key: userNameKey(indexed), value: encoder.encode(userId), ...condition },
        ...userWrites(user, { ifAbsent: true }),
        // Failed logins from before the name had a user must not delay that user.
        ...throttle.forgetAll(nameTag),
      ];
      return { writes, result: userRecord(user, 0, user.metadata) };
    });
  }

  async byId(userId: string): Promise<UserRecord | undefined> {
    await catchUp(this.#context.store);
    const user = userById(this.#context.store, userId);
    return user === undefined ? undefined : this.#recordOf(user);
  }

  async byName(username: string): Promise<UserRecord | undefined> {
    const name = lookUpName(username);
    await catchUp(this.#context.store);
    const user = name === undefined ? undefined : userByName(this.#context.store, name);
    return user === undefined ? undefined : this.#recordOf(user);
  }

  async list(): Promise<UserRecord[]> {
    const { store, options } = this.#context;
    await catchUp(store);
    return allUsers(store, options.onNoteFailure).map((user) => this.#recordOf(user));
  }

  /** Deletes the user, the name and all API keys of the user as one batch. False if there is no such user. */
  async delete(userId: string): Promise<boolean> {
    const { store, emit } = this.#context;
    await catchUp(store);
    const isDeleted = await change(store, () => {
      const key = userKey(userId);
      const entry = isUserId(userId) ? store.getEntry(key) : undefined;
      if (entry === undefined) return { writes: [], result: false };
      const writes: readonly SingleInput[] = [
        // Creating an API key rewrites its owner's record, so this condition also ensures that the list of keys is
        // complete.
        { type: 'delete', key, ifVersion: entry.version, ifPresent: true },
        { type: 'delete', key: userMetadataKey(userId) },
        ...namesOf(store, userId, entry.value).map((name) => ({ type: 'delete' as const, key: name })),
        ...ownedKeyIds(store, userId).flatMap((keyId) => revocation(userId, keyId)),
      ];
      return { writes, result: true };
    });
    if (isDeleted) emit('userDeleted', { userId });
    return isDeleted;
  }

  /** Replaces the metadata; none removes it. False if there is no such user. */
  async setMetadata(userId: string, metadata: unknown): Promise<boolean> {
    const { store, encryptor } = this.#context;
    const envelope = sealMetadata(encryptor, userRecordName(userId), metadataBytes(metadata));
    await catchUp(store);
    return change(store, () => {
      const entry = isUserId(userId) ? store.getEntry(userKey(userId)) : undefined;
      if (entry === undefined) return { writes: [], result: false };
      const user = { ...decodeUser(entry.value, userId), metadata: envelope };
      const writes = [...userWrites(user, { ifVersion: entry.version })];
      if (envelope === undefined) writes.push({ type: 'delete', key: userMetadataKey(userId) });
      return { writes, result: true };
    });
  }

  /** Sets the password whatever is written concurrently, so that the user can log in again. */
  async resetPassword(userId: string, password: Password, revokes: boolean): Promise<boolean> {
    const { store, hasher, options, secret, throttle, emit } = this.#context;
    const bytes = newPasswordBytes(password, options.passwordForm);
    await catchUp(store);
    const user = userById(store, userId);
    if (user === undefined) return false;
    await requireGoodPassword(options, password, user.username);
    const name = lookUpName(user.username);
    const nameTag = name === undefined ? undefined : (await secret.keys()).nameTag(name);
    const passwordHash = await hasher.hash(bytes);
    const isReset = await change(store, () => {
      const key = userKey(userId);
      const entry = store.getEntry(key);
      if (entry === undefined) return { writes: [], result: false };
      const current = decodeUser(entry.value, userId);
      const next: StoredUser = { ...current, passwordHash, passwordForm: options.passwordForm };
      const writes: readonly SingleInput[] = [
        userWrite(next, { ifVersion: entry.version }),
        ...(name === undefined ? [] : restoredName(store, name, userId)),
        ...(nameTag === undefined ? [] : throttle.forgetAll(nameTag)),
        ...(revokes ? ownedKeyIds(store, userId).flatMap((keyId) => revocation(userId, keyId)) : []),
      ];
      return { writes, result: true };
    });
    if (isReset) emit('passwordReset', { userId });
    return isReset;
  }

  #recordOf(user: StoredUser): UserRecord {
    const { store, secret, throttle } = this.#context;
    const name = lookUpName(user.username);
    const keys = secret.existingKeys();
    const failures = name === undefined || keys === undefined ? 0 : throttle.failures(keys.nameTag(name));
    return userRecord(user, failures, userMetadata(store, user));
  }
}

/**
 * Rejects as a login would for a hash that the hasher does not accept. A hasher validates the hash first and
 * then refuses the unpaired surrogate as a secret, so no hash is computed.
 */
async function requireAcceptable(hasher: SecretHasher, passwordHash: string): Promise<void> {
  try {
    await hasher.verify('\uD800', passwordHash);
  } catch (error) {
    if (errorCode(error) !== 'CRYPTO_SECRET_REFUSED') throw error;
  }
}

/**
 * The condition under which the name can be taken. Throws `AUTH_USERNAME_TAKEN` if a user has it. A name whose user's
 * record is gone is free: only removing the record by hand leaves one.
 */
function freeName(store: AuthStore, indexName: string): Condition {
  const entry = store.getEntry(userNameKey(indexName));
  if (entry === undefined) return { ifAbsent: true };
  const userId = decoder.decode(entry.value);
  if (!isUserId(userId) || store.get(userKey(userId)) !== undefined) throw usernameTaken();
  return { ifVersion: entry.version };
}

/** The write that gives a user's name its index entry again, if a salvage has lost it and nobody has taken the name since. */
function restoredName(store: AuthStore, indexName: string, userId: string): readonly SingleInput[] {
  const key = userNameKey(indexName);
  try {
    if (store.get(key) !== undefined) return [];
  } catch (error) {
    if (errorCode(error) === 'STORAGE_CORRUPT') return [];
    throw error;
  }
  return [{ type: 'set', key, value: encoder.encode(userId), ifAbsent: true }];
}

/** The index entries of the user's name. O(1), but O(users) if the record is damaged. */
function namesOf(store: AuthStore, userId: string, record: Uint8Array): readonly Uint8Array[] {
  const isOf = (value: Uint8Array | undefined): boolean =>
    value !== undefined && decoder.decode(value) === userId;
  try {
    const name = lookUpName(decodeUser(record, userId).username);
    const key = name === undefined ? undefined : userNameKey(name);
    return key !== undefined && isOf(store.get(key)) ? [key] : [];
  } catch (error) {
    if (errorCode(error) !== 'AUTH_RECORD_CORRUPT') throw error;
  }
  const names = store.getPrefix(USER_NAME_PREFIX).filter(([, value]) => isOf(value));
  return names.map(([key]) => key);
}
