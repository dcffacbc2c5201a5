/**
 * The keys of the records; all begin with `auth/`.
 *
 *     auth/user/<user id>                       the record of a user
 *     auth/user_metadata/<user id>              the user's metadata, encrypted; absent if there is none
 *     auth/user_by_name/<normalised name>       the user's id, as text
 *     auth/apikey/<key id>                      the record of an API key
 *     auth/apikey_metadata/<key id>             the key's metadata, encrypted; absent if there is none
 *     auth/apikey_by_user/<user id>             the epoch of the user's API keys; absent for the first
 *     auth/apikey_by_user/<user id>/<key id>    empty; an index of the API keys of each user
 *     auth/attempts/<64 hex>                    failed logins of one name, known or not; a keyed hash of the name
 *     auth/attempts/<64 hex>/<64 hex>           the same for one source that has logged in under the name
 *     auth/secret                               the secret from which the hashing keys are derived, encrypted
 *
 * Metadata is bound to the key of the record that it belongs to. It has an entry of its own, so that a login and a check
 * of a token read and write little.
 */
import { AUTH_FOLDERS, AUTH_KEYS } from '@htkv/store/internal';

const encoder = new TextEncoder();
const decoder = new TextDecoder();

// The prefixes include the beginning of an id: a key such as `auth/user/42` is a program's own.
export const USER_PREFIX: Uint8Array = encoder.encode(AUTH_KEYS.users);
export const USER_NAME_PREFIX: Uint8Array = encoder.encode(AUTH_FOLDERS.userByName);
export const API_KEY_PREFIX: Uint8Array = encoder.encode(AUTH_KEYS.apiKeys);
export const API_KEY_METADATA_PREFIX: Uint8Array = encoder.encode(`${AUTH_FOLDERS.apiKeyMetadata}key-`);
export const OWNED_KEYS_PREFIX: Uint8Array = encoder.encode(`${AUTH_FOLDERS.apiKeyByUser}usr-`);
/** The key of the secret's record. It is text, because an encrypted field is bound to it. */
export const SECRET_RECORD: string = AUTH_KEYS.secret;

/** What follows `auth/<kind>/` in the key of a record. */
export function idIn(key: Uint8Array): string {
  return decoder.decode(key).split('/').slice(2).join('/');
}

/** The record of a user, as text: what its encrypted fields are bound to. */
export function userRecordName(userId: string): string {
  return `${AUTH_FOLDERS.user}${userId}`;
}

/** The record of an API key, as text: what its encrypted fields are bound to. */
export function apiKeyRecordName(keyId: string): string {
  return `${AUTH_FOLDERS.apiKey}${keyId}`;
}

export function userKey(userId: string): Uint8Array {
  return encoder.encode(userRecordName(userId));
}

export function userMetadataKey(userId: string): Uint8Array {
  return encoder.encode(`${AUTH_FOLDERS.userMetadata}${userId}`);
}

/** `indexName` is normalised; see `username.ts`. */
export function userNameKey(indexName: string): Uint8Array {
  return encoder.encode(`${AUTH_FOLDERS.userByName}${indexName}`);
}

export function apiKeyKey(keyId: string): Uint8Array {
  return encoder.encode(apiKeyRecordName(keyId));
}

export function apiKeyMetadataKey(keyId: string): Uint8Array {
  return encoder.encode(`${AUTH_FOLDERS.apiKeyMetadata}${keyId}`);
}

export function keyEpochKey(userId: string): Uint8Array {
  return encoder.encode(`${AUTH_FOLDERS.apiKeyByUser}${userId}`);
}

/** The prefix of the index entries for one user's API keys. */
export function ownedPrefix(userId: string): Uint8Array {
  return encoder.encode(`${AUTH_FOLDERS.apiKeyByUser}${userId}/`);
}

export function ownedKey(userId: string, keyId: string): Uint8Array {
  return encoder.encode(`${AUTH_FOLDERS.apiKeyByUser}${userId}/${keyId}`);
}

/** `tag` is that of a name, or of a name and a source. */
export function attemptsKey(tag: string): Uint8Array {
  return encoder.encode(`${AUTH_FOLDERS.attempts}${tag}`);
}

export function secretKey(): Uint8Array {
  return encoder.encode(SECRET_RECORD);
}
