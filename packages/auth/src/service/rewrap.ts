/**
 * Rewraps every envelope of the store with the current master key, record by record, while the store is in
 * use. After that, the old master key is no longer needed for this store. A record that cannot be read does
 * not stop the others.
 */
import type { EnvelopeEncryptor } from '@htkv/crypto';
import { errorCode } from '@htkv/engine';
import { checkKnownOptions } from '@htkv/store';

import { catchUp, type AuthStore } from '../base/auth-store.ts';
import { change } from '../base/change.ts';
import type { ServiceContext } from '../login/service-context.ts';
import { decodeApiKey } from '../records/api-key-record.ts';
import {
  API_KEY_PREFIX,
  apiKeyMetadataKey,
  apiKeyRecordName,
  idIn,
  USER_PREFIX,
  userMetadataKey,
  userRecordName,
} from '../records/key-space.ts';
import { metadataContext } from '../records/metadata.ts';
import { apiKeyWrite, userWrite } from '../records/record-writes.ts';
import { decodeUser } from '../records/user-record.ts';
import { replaceLostSecret } from './lost-secret.ts';

export interface RewrapOptions {
  /**
   * Recovers from a permanently lost master key by deleting the metadata that no available key can decrypt.
   * If the store's secret is also lost, all API keys are deleted, because their tokens can no longer be
   * verified. Passwords stay valid. Default: `false`.
   */
  readonly discardLost?: boolean | undefined;
}

export interface RewrapReport {
  /** Records examined. */
  readonly examined: number;
  /** The number of records rewrapped with the current master key. */
  readonly rewrapped: number;
  /** Records left unchanged because they are damaged or no available master key decrypts them. */
  readonly failures: readonly RewrapFailure[];
  /** The number of metadata values and API keys that `discardLost` deleted. */
  readonly discarded: number;
}

export interface RewrapFailure {
  /** The key of the record, such as `auth/user/usr-0123456789abcdef`. */
  readonly record: string;
  /** `AUTH_RECORD_CORRUPT`, `CRYPTO_KEY_UNKNOWN`, `CRYPTO_DECRYPT_FAILED` or `CRYPTO_ENVELOPE_MALFORMED`. */
  readonly code: string;
}

type Outcome = 'current' | 'rewrapped' | 'discarded';

/** A kind of records with metadata. */
interface Kind {
  readonly prefix: Uint8Array;
  readonly recordName: (id: string) => string;
  readonly metadataKey: (id: string) => Uint8Array;
  /**
   * Reads the inline metadata of a record from before metadata had an entry of its own, with the writes that
   * replace it.
   */
  readonly readInline: (bytes: Uint8Array, id: string) => InlineMetadata;
}

interface InlineMetadata {
  readonly metadata: Uint8Array | undefined;
  readonly writes: (metadata: Uint8Array | undefined, version: number) => ReturnType<typeof userWrite>[];
}

const KINDS: readonly Kind[] = [
  {
    prefix: USER_PREFIX,
    recordName: userRecordName,
    metadataKey: userMetadataKey,
    readInline: (bytes, id) => {
      const user = decodeUser(bytes, id);
      return {
        metadata: user.metadata,
        writes: (metadata, ifVersion) => [userWrite({ ...user, metadata }, { ifVersion })],
      };
    },
  },
  {
    prefix: API_KEY_PREFIX,
    recordName: apiKeyRecordName,
    metadataKey: apiKeyMetadataKey,
    readInline: (bytes, id) => {
      const key = decodeApiKey(bytes, id);
      return {
        metadata: key.metadata,
        writes: (metadata, ifVersion) => [apiKeyWrite({ ...key, metadata }, { ifVersion })],
      };
    },
  },
];

const LOST = new Set(['CRYPTO_KEY_UNKNOWN', 'CRYPTO_DECRYPT_FAILED', 'CRYPTO_ENVELOPE_MALFORMED']);

/**
 * Resolves when every readable record is wrapped by the current key and is on disk. Rejects with the store's
 * errors, and with the encryptor's for the secret of the store.
 */
export async function rewrapAll(
  { store, encryptor, secret }: ServiceContext,
  options: RewrapOptions,
): Promise<RewrapReport> {
  checkKnownOptions(options, ['discardLost'], 'options');
  const discardLost = options.discardLost === true;
  await catchUp(store);
  const failures: RewrapFailure[] = [];
  const discardedKeys = discardLost ? await replaceLostSecret(store, secret) : 0;
  const counts = { current: 0, rewrapped: (await secret.rewrap()) ? 1 : 0, discarded: discardedKeys };
  let examined = 1;
  for (const kind of KINDS) {
    for (const [key] of store.getPrefix(kind.prefix)) {
      const id = idIn(key);
      examined += 1;
      try {
        counts[await rewrapSeparate(store, encryptor, kind, id, discardLost)] += 1;
        counts[await rewrapInline(store, encryptor, kind, id, discardLost)] += 1;
      } catch (error) {
        const code = errorCode(error);
        if (code === undefined || !(LOST.has(code) || code === 'AUTH_RECORD_CORRUPT')) throw error;
        failures.push({ record: kind.recordName(id), code });
      }
    }
  }
  return { examined, rewrapped: counts.rewrapped, failures, discarded: counts.discarded };
}

function rewrapSeparate(
  store: AuthStore,
  encryptor: EnvelopeEncryptor,
  { metadataKey, recordName }: Kind,
  id: string,
  discardLost: boolean,
): Promise<Outcome> {
  const key = metadataKey(id);
  return change(store, () => {
    const entry = store.getEntry(key);
    const [result, value] = rewrapped(encryptor, recordName(id), entry?.value, discardLost);
    if (entry === undefined || result === 'current') return { writes: [], result };
    const { version: ifVersion, expiresAt } = entry;
    const write =
      value === undefined
        ? { type: 'delete' as const, key, ifVersion }
        : { type: 'set' as const, key, value, ifVersion, expiresAt };
    return { writes: [write], result };
  });
}

function rewrapInline(
  store: AuthStore,
  encryptor: EnvelopeEncryptor,
  { recordName, readInline }: Kind,
  id: string,
  discardLost: boolean,
): Promise<Outcome> {
  return change(store, () => {
    const entry = store.getEntry(recordName(id));
    if (entry === undefined) return { writes: [], result: 'current' };
    const { metadata, writes } = readInline(entry.value, id);
    const [result, value] = rewrapped(encryptor, recordName(id), metadata, discardLost);
    return { writes: result === 'current' ? [] : writes(value, entry.version), result };
  });
}

/** The outcome for an envelope, and the envelope that replaces it. Throws the encryptor's coded errors. */
function rewrapped(
  encryptor: EnvelopeEncryptor,
  record: string,
  envelope: Uint8Array | undefined,
  discardLost: boolean,
): readonly [Outcome, Uint8Array | undefined] {
  try {
    if (envelope === undefined || !encryptor.needsRewrap(envelope)) return ['current', envelope];
    return ['rewrapped', encryptor.rewrap(envelope, metadataContext(record))];
  } catch (error) {
    if (discardLost && LOST.has(errorCode(error) ?? '')) return ['discarded', undefined];
    throw error;
  }
}
