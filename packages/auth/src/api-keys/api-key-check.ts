/**
 * Checks tokens. A check takes microseconds: a format check, a few reads and one keyed hash. An unknown id and a
 * wrong secret give the same result after the same work, whatever metadata a key has.
 */
import { equalConstantTime } from '@htkv/crypto/internal';

import { catchUp, mayBeOutdated } from '../base/auth-store.ts';
import { change } from '../base/change.ts';
import { isDue } from '../base/coarse-time.ts';
import { parseToken, type ParsedToken } from '../base/identifier.ts';
import type { ServiceContext } from '../login/service-context.ts';
import { checkAuthenticateOptions, type AuthenticateOptions } from '../options/api-key-options.ts';
import {
  apiKeyRecord,
  decodeApiKey,
  encodeApiKey,
  type ApiKeyRecord,
  type StoredApiKey,
  type StoredSecret,
} from '../records/api-key-record.ts';
import type { HashingKeys } from '../records/hashing-keys.ts';
import { apiKeyKey, keyEpochKey, ownedKey, secretKey, userKey } from '../records/key-space.ts';
import { apiKeyMetadata, apiKeyWrite, ownedKeyWrite } from '../records/record-writes.ts';
import { isOfCurrentEpoch } from './key-epoch.ts';

/** A verified token, with the version of the record that it was verified against. */
interface VerifiedToken {
  readonly version: number;
  readonly key: StoredApiKey;
  readonly validUntil: number | undefined;
  /** The keys in the store of the record, and of its owner's epoch. */
  readonly recordKey: Uint8Array;
  readonly epochKey: Uint8Array;
  /** Whether the key has metadata. This cannot go stale: adding metadata also rewrites the record. */
  readonly hasMetadata: boolean;
  /** When the owner's record was last read. */
  ownerReadAt: number | undefined;
}

/** Encoded once, so that a miss does not cost more than a hit. */
const SECRET_KEY = secretKey();
/** The maximum number of verified tokens that are cached. */
const VERIFIED_MAX = 10_000;
/** How often the owner of a cached token is read again. Deleting a user deletes the keys, so only damage shows there. */
const OWNER_READ_MS = 1000;
/** A timestamp whose encoding is as long as that of the current time. */
const DECOY_TIME = 1_800_000_000_000;

export class ApiKeyCheck {
  readonly #context: ServiceContext;
  /** The record against which tokens of unknown keys are checked. */
  readonly #decoy: Uint8Array;
  /** The cache of verified tokens. It spares the work of a check until the key's record is rewritten. */
  readonly #verified = new Map<string, VerifiedToken>();
  /** Keys whose `lastUsed` is being written. */
  readonly #recording = new Set<string>();
  /** No use is recorded before this time, so that a store that refuses writes does not get one with every request. */
  #recordAgainAt = 0;

  constructor(context: ServiceContext) {
    this.#context = context;
    this.#decoy = encodeDecoy(context.options.randomBytes);
  }

  async authenticate(presented: unknown, options: AuthenticateOptions): Promise<ApiKeyRecord | undefined> {
    const scopes = checkAuthenticateOptions(options);
    const parsed = parseToken(presented);
    const catchingUp = parsed && catchUp(this.#context.store);
    if (catchingUp !== undefined) await catchingUp;
    return this.authenticateNow(parsed, scopes);
  }

  /** On a node of a cluster, decides by the replica as it is. */
  authenticateNow(parsed: ParsedToken | undefined, scopes: readonly string[]): ApiKeyRecord | undefined {
    const { store, secret, options: service, emit } = this.#context;
    const keys = parsed === undefined ? undefined : secret.existingKeys();
    if (parsed === undefined || keys === undefined) return undefined;
    const now = service.now();
    const verified = this.#check(parsed, keys, now);
    const key = verified !== undefined && this.#isOwned(verified, now) ? verified.key : undefined;
    const isAccepted = key !== undefined && !isExpired(key.expiresAt, now);
    if (!isAccepted || !scopes.every((scope) => key.scopes.includes(scope))) {
      emit('apiKeyRefused', { keyId: parsed.keyId });
      return undefined;
    }
    const record = apiKeyRecord(key, verified?.hasMetadata === true ? apiKeyMetadata(store, key) : undefined);
    if (!isDue(key.lastUsed, now, service.lastUsedIntervalMs)) return record;
    this.#recordUse(key.keyId, now);
    return { ...record, lastUsed: now };
  }

  /** Undefined for a token that is not valid. */
  #check({ keyId, token }: ParsedToken, keys: HashingKeys, now: number): VerifiedToken | undefined {
    const { store } = this.#context;
    const before = this.#verified.get(token);
    const recordKey = before?.recordKey ?? apiKeyKey(keyId);
    const entry = store.getEntry(recordKey);
    const isUnchanged = before !== undefined && before.version === entry?.version;
    if (isUnchanged && !isExpired(before.validUntil, now)) return before;
    const bytes = entry?.value ?? this.#readDecoy();
    const mac = keys.tokenMac(token);
    // A record without this hash need not be decoded, so a wrong secret costs the same whatever the record
    // holds. The hash is keyed: how many of its bytes are found reveals nothing about the right token.
    if (!Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes(Buffer.from(mac)))
      return undefined;
    const key = decodeApiKey(bytes, keyId);
    const secret = matching(key.secrets, mac, now);
    if (entry === undefined || secret === undefined || key.keyId !== keyId) return undefined;
    if (mayBeOutdated(store, entry.version)) return undefined;
    // After a salvage a key can lack its index entry. No revocation of all its owner's keys would find it.
    if (store.get(ownedKey(key.ownerId, keyId)) === undefined) return undefined;
    if (this.#verified.size >= VERIFIED_MAX) this.#verified.clear();
    const hasMetadata = apiKeyMetadata(store, key) !== undefined;
    const { version } = entry;
    const verified: VerifiedToken = {
      version,
      key,
      validUntil: secret.validUntil,
      recordKey,
      epochKey: keyEpochKey(key.ownerId),
      hasMetadata,
      ownerReadAt: undefined,
    };
    this.#verified.set(token, verified);
    return verified;
  }

  /**
   * Whether the owner exists and has not revoked the key's epoch. Throws if the owner's record is damaged: such a user
   * cannot be looked up, so the token could not always be revoked.
   */
  #isOwned(verified: VerifiedToken, now: number): boolean {
    const { store } = this.#context;
    const { key, epochKey, ownerReadAt } = verified;
    if (isDue(ownerReadAt, now, OWNER_READ_MS)) {
      if (store.get(userKey(key.ownerId)) === undefined) return false;
      verified.ownerReadAt = now;
    }
    return isOfCurrentEpoch(store, key, epochKey);
  }

  /** Makes a miss cost as much as a hit, by reading and copying another record. */
  #readDecoy(): Uint8Array {
    this.#context.store.get(SECRET_KEY);
    return this.#decoy;
  }

  /** Records the use in the background. Further uses of the key are skipped until that has ended. */
  #recordUse(keyId: string, now: number): void {
    if (this.#recording.has(keyId) || now < this.#recordAgainAt) return;
    this.#recording.add(keyId);
    const { store, bestEffort, options } = this.#context;
    const write = (): Promise<void> =>
      change(
        store,
        () => {
          const entry = store.getEntry(apiKeyKey(keyId));
          const key = entry === undefined ? undefined : decodeApiKey(entry.value, keyId);
          const isStillDue = key !== undefined && isDue(key.lastUsed, now, options.lastUsedIntervalMs);
          if (entry === undefined || !isStillDue) return { writes: [], result: undefined };
          const writes = [apiKeyWrite({ ...key, lastUsed: now }, { ifVersion: entry.version })];
          // Entries of earlier versions have no expiry time in the store; all entries of a key expire together.
          if (entry.expiresAt === undefined && key.expiresAt !== undefined) writes.push(ownedKeyWrite(key));
          return { writes, result: undefined };
        },
        'memory',
      );
    bestEffort.begin(async () => {
      if (!(await bestEffort.attempt(write))) this.#recordAgainAt = now + options.lastUsedIntervalMs;
      this.#recording.delete(keyId);
    });
  }
}

/** Whether a time limit has been reached. */
export function isExpired(expiresAt: number | undefined, now: number): boolean {
  return expiresAt !== undefined && now >= expiresAt;
}

/** The valid token whose hash is `mac`. Every token is compared, in constant time. */
function matching(secrets: readonly StoredSecret[], mac: Uint8Array, now: number): StoredSecret | undefined {
  let match: StoredSecret | undefined;
  for (const secret of secrets) {
    const isEqual = equalConstantTime(secret.mac, mac);
    if (isEqual && !isExpired(secret.validUntil, now)) match = secret;
  }
  return match;
}

function encodeDecoy(randomBytes: (count: number) => Uint8Array): Uint8Array {
  const mac = new Uint8Array(randomBytes(32));
  return encodeApiKey({
    keyId: 'key-0000000000000000',
    ownerId: 'usr-0000000000000000',
    label: 'decoy',
    scopes: ['none'],
    createdAt: DECOY_TIME,
    expiresAt: undefined,
    lastUsed: DECOY_TIME,
    metadata: undefined,
    secrets: [{ mac }],
  });
}
