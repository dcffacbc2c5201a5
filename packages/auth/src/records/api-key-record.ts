/**
 * The record of an API key, as it is stored and as callers get it. Only a keyed hash of the token is stored, and two
 * of them while a rotation overlaps.
 */
import { isKeyId, isUserId } from '../base/identifier.ts';
import { decodeRecord, encodeRecord } from './record-codec.ts';

/** An API key. Times are in milliseconds since the epoch. */
export interface ApiKeyRecord {
  /** `key-` and 16 hexadecimal digits; tokens of the key begin with it. */
  readonly keyId: string;
  /** The user to whom the key belongs. */
  readonly ownerId: string;
  readonly label: string | undefined;
  /** The key's scopes. An empty list grants nothing. */
  readonly scopes: readonly string[];
  readonly createdAt: number;
  /** When the key expires. */
  readonly expiresAt: number | undefined;
  /** The last successful use, accurate to `lastUsedIntervalMs`; undefined before the first. */
  readonly lastUsed: number | undefined;
  /** The encrypted metadata; undefined if there is none. */
  readonly metadata: Uint8Array | undefined;
}

/** A valid token of the key. */
export interface StoredSecret {
  /** Keyed hash of the token, 32 bytes. */
  readonly mac: Uint8Array;
  /** From this time on the token is invalid; undefined for the newest one. */
  readonly validUntil?: number | undefined;
}

/** An API key as it is stored. It only holds metadata if it is from before metadata had an entry of its own. */
export interface StoredApiKey extends ApiKeyRecord {
  /** Newest first; one, or two while a rotation overlaps. */
  readonly secrets: readonly StoredSecret[];
  /** The epoch of its owner's keys in which it was created; see `api-keys/key-epoch.ts`. */
  readonly epoch?: number | undefined;
}

const MAC_BYTES = 32;
const SECRETS_MAX = 2;

export function encodeApiKey(key: StoredApiKey): Uint8Array {
  const { keyId, ownerId, label, scopes, createdAt, expiresAt, lastUsed, metadata, epoch } = key;
  const secrets = key.secrets.map(({ mac, validUntil }) =>
    validUntil === undefined ? { mac } : { mac, validUntil },
  );
  return encodeRecord({
    keyId,
    ownerId,
    label,
    scopes,
    createdAt,
    expiresAt,
    lastUsed,
    metadata,
    secrets,
    epoch,
  });
}

/** Throws `AUTH_RECORD_CORRUPT` or `AUTH_RECORD_UNSUPPORTED`, whose message names the key by `id`. */
export function decodeApiKey(bytes: Uint8Array, id?: string): StoredApiKey {
  return decodeRecord(bytes, id === undefined ? 'an API key' : `the API key ${id}`, (fields) => {
    const keyId = fields.text('keyId');
    if (!isKeyId(keyId)) fields.refuse('keyId');
    const ownerId = fields.text('ownerId');
    if (!isUserId(ownerId)) fields.refuse('ownerId');
    const secrets = fields.list('secrets', (secret) => {
      const mac = secret.bytes('mac');
      if (mac.length !== MAC_BYTES) secret.refuse('mac');
      return { mac, validUntil: secret.optionalCount('validUntil') };
    });
    if (secrets.length < 1 || secrets.length > SECRETS_MAX) fields.refuse('secrets');
    return {
      keyId,
      ownerId,
      label: fields.optionalText('label'),
      scopes: fields.texts('scopes'),
      createdAt: fields.count('createdAt'),
      expiresAt: fields.optionalCount('expiresAt'),
      lastUsed: fields.optionalCount('lastUsed'),
      metadata: fields.optionalBytes('metadata'),
      secrets,
      epoch: fields.optionalCount('epoch'),
    };
  });
}

/** What callers get of a stored key. */
export function apiKeyRecord(key: StoredApiKey, metadata: Uint8Array | undefined): ApiKeyRecord {
  const { keyId, ownerId, label, scopes, createdAt, expiresAt, lastUsed } = key;
  return { keyId, ownerId, label, scopes: [...scopes], createdAt, expiresAt, lastUsed, metadata };
}
