/** Creates, changes, rotates, lists and revokes API keys. */
import { errorCode, type Entry } from '@htkv/engine';

import { catchUp } from '../base/auth-store.ts';
import { change, type PlannedChange } from '../base/change.ts';
import { momentAfter } from '../base/coarse-time.ts';
import { apiKeyExpired, apiKeyNotFound, userNotFound } from '../base/failure.ts';
import { isKeyId, isUserId, newKeyId, newToken } from '../base/identifier.ts';
import type { ServiceContext } from '../login/service-context.ts';
import {
  checkApiKeyChanges,
  checkApiKeyOptions,
  checkLabel,
  checkRotateOptions,
  type ApiKeyChanges,
  type ApiKeyOptions,
  type RotateOptions,
} from '../options/api-key-options.ts';
import {
  apiKeyRecord,
  decodeApiKey,
  type ApiKeyRecord,
  type StoredApiKey,
  type StoredSecret,
} from '../records/api-key-record.ts';
import {
  apiKeyKey,
  apiKeyMetadataKey,
  apiKeyRecordName,
  keyEpochKey,
  userKey,
} from '../records/key-space.ts';
import { metadataBytes, sealMetadata } from '../records/metadata.ts';
import { apiKeyMetadata, apiKeyWrite, apiKeyWrites, ownedKeyWrite } from '../records/record-writes.ts';
import { isExpired } from './api-key-check.ts';
import { isOfCurrentEpoch, keyEpoch } from './key-epoch.ts';
import { ownedKeyIds, ownerOf, revocation } from './owned-keys.ts';

/** An API key's record and its token. The token cannot be retrieved later. */
export type IssuedApiKey = [record: ApiKeyRecord, token: string];

export class ApiKeys {
  readonly #context: ServiceContext;

  constructor(context: ServiceContext) {
    this.#context = context;
  }

  async create(
    userId: string,
    label: string | undefined,
    metadata: unknown,
    options: ApiKeyOptions,
  ): Promise<IssuedApiKey> {
    const { store, encryptor, options: service, secret, emit } = this.#context;
    checkLabel(label);
    const { scopes, expiresAt } = checkApiKeyOptions(options, service.now());
    const plain = metadataBytes(metadata);
    if (!isUserId(userId)) throw userNotFound();
    await catchUp(store);
    const keys = await secret.keys();
    const issued = await change<IssuedApiKey>(store, () => {
      const owner = store.getEntry(userKey(userId));
      if (owner === undefined) throw userNotFound();
      const keyId = newKeyId(service.randomBytes);
      const token = newToken(keyId, service.randomBytes);
      const key: StoredApiKey = {
        keyId,
        ownerId: userId,
        label,
        scopes,
        createdAt: service.now(),
        expiresAt,
        lastUsed: undefined,
        metadata: sealMetadata(encryptor, apiKeyRecordName(keyId), plain),
        secrets: [{ mac: keys.tokenMac(token) }],
        epoch: keyEpoch(store, keyEpochKey(userId)),
      };
      const writes = [
        ...apiKeyWrites(key, { ifAbsent: true }),
        ownedKeyWrite(key),
        // Writes the owner's record unchanged, so that a concurrent deletion of the owner conflicts with this write.
        { type: 'set' as const, key: userKey(userId), value: owner.value, ifVersion: owner.version },
      ];
      return { writes, result: [apiKeyRecord(key, key.metadata), token] };
    });
    emit('apiKeyCreated', { userId, keyId: issued[0].keyId });
    return issued;
  }

  /** Changes what `changes` names and leaves the rest. */
  async update(keyId: string, changes: ApiKeyChanges): Promise<ApiKeyRecord> {
    const { store, encryptor, options: service } = this.#context;
    const { metadata, ...fields } = checkApiKeyChanges(changes, service.now());
    const envelope = sealMetadata(encryptor, apiKeyRecordName(keyId), metadataBytes(metadata));
    await catchUp(store);
    const record = await this.#change(keyId, (key, { version }) => {
      const before = apiKeyMetadata(store, key);
      const next = { ...key, ...fields, metadata: metadata === undefined ? before : envelope };
      // Rewrites all entries of the key, because they share its expiry time.
      const condition = { ifVersion: version };
      const staysInline = metadata === undefined && key.metadata !== undefined;
      const keyWrites = staysInline ? [apiKeyWrite(next, condition)] : apiKeyWrites(next, condition);
      const writes = [...keyWrites, ownedKeyWrite(next)];
      if (next.metadata === undefined) writes.push({ type: 'delete', key: apiKeyMetadataKey(keyId) });
      return { writes, result: apiKeyRecord(next, next.metadata) };
    });
    this.#context.emit('apiKeyChanged', { userId: record.ownerId, keyId });
    return record;
  }

  async rotate(keyId: string, options: RotateOptions): Promise<IssuedApiKey> {
    const { store, options: service, secret } = this.#context;
    const overlapMs = checkRotateOptions(options, service.rotationOverlapMs);
    if (!isKeyId(keyId)) throw apiKeyNotFound();
    await catchUp(store);
    const keys = await secret.keys();
    const issued = await this.#change<IssuedApiKey>(keyId, (key, { version, expiresAt }) => {
      if (isExpired(key.expiresAt, service.now())) throw apiKeyExpired();
      const token = newToken(keyId, service.randomBytes);
      const validUntil = momentAfter(service.now(), overlapMs);
      const secrets: StoredSecret[] = [{ mac: keys.tokenMac(token) }];
      const [newest] = key.secrets;
      if (newest !== undefined && overlapMs > 0) secrets.push({ mac: newest.mac, validUntil });
      // A key of the first version has no expiry time in the store, and gets none here, like its other entries.
      const writes = [{ ...apiKeyWrite({ ...key, secrets }, { ifVersion: version }), expiresAt }];
      // That is a revocation of the old token, which `keysOfRevocation` has to show.
      if (overlapMs === 0) writes.push({ ...ownedKeyWrite(key), expiresAt });
      return { writes, result: [apiKeyRecord(key, apiKeyMetadata(store, key)), token] };
    });
    this.#context.emit('apiKeyRotated', { userId: issued[0].ownerId, keyId });
    return issued;
  }

  /** Revokes a key; false if there is no such key. */
  async revoke(keyId: string): Promise<boolean> {
    const { store, emit } = this.#context;
    await catchUp(store);
    const isRevoked = await change(store, () => {
      const entry = isKeyId(keyId) ? store.getEntry(apiKeyKey(keyId)) : undefined;
      if (entry === undefined) return { writes: [], result: false };
      const ownerId = ownerOf(store, keyId, entry.value) ?? '';
      const [record, ...others] = revocation(ownerId, keyId);
      return { writes: [{ ...record!, ifVersion: entry.version }, ...others], result: true };
    });
    if (isRevoked) emit('apiKeyRevoked', { keyId });
    return isRevoked;
  }

  /** Revokes all API keys of a user; resolves with how many. */
  async revokeAll(userId: string): Promise<number> {
    const { store, emit } = this.#context;
    await catchUp(store);
    const revoked = await change<readonly string[]>(store, () => {
      const owner = isUserId(userId) ? store.getEntry(userKey(userId)) : undefined;
      const keyIds = owner === undefined ? [] : ownedKeyIds(store, userId);
      if (owner === undefined || keyIds.length === 0) return { writes: [], result: [] };
      const writes = [
        // Rewrites the owner's record unchanged, so that a key that is created concurrently conflicts with
        // this write.
        { type: 'set' as const, key: userKey(userId), value: owner.value, ifVersion: owner.version },
        ...keyIds.flatMap((keyId) => revocation(userId, keyId)),
      ];
      return { writes, result: keyIds, freesRoom: true };
    });
    for (const keyId of revoked) emit('apiKeyRevoked', { userId, keyId });
    return revoked.length;
  }

  async list(userId: string): Promise<ApiKeyRecord[]> {
    const { store, options } = this.#context;
    if (!isUserId(userId)) return [];
    await catchUp(store);
    return ownedKeyIds(store, userId).flatMap((keyId) => {
      try {
        const bytes = store.get(apiKeyKey(keyId));
        // Between the two reads another thread may have revoked the key.
        if (bytes === undefined) return [];
        const key = decodeApiKey(bytes, keyId);
        return isOfCurrentEpoch(store, key) ? [apiKeyRecord(key, apiKeyMetadata(store, key))] : [];
      } catch (error) {
        if (errorCode(error) === undefined) throw error;
        options.onNoteFailure(error);
        return [];
      }
    });
  }

  /** Changes a key that exists; rejects with `AUTH_API_KEY_NOT_FOUND` otherwise. */
  #change<Result>(
    keyId: string,
    plan: (key: StoredApiKey, entry: Entry) => PlannedChange<Result>,
  ): Promise<Result> {
    const { store } = this.#context;
    return change(store, () => {
      const entry = isKeyId(keyId) ? store.getEntry(apiKeyKey(keyId)) : undefined;
      const key = entry === undefined ? undefined : decodeApiKey(entry.value, keyId);
      if (entry === undefined || key === undefined || !isOfCurrentEpoch(store, key)) throw apiKeyNotFound();
      return plan(key, entry);
    });
  }
}
