/** The recommended service: Argon2id for passwords, AES-256-GCM for metadata. */
import {
  AesGcmEncryptor,
  Argon2SecretHasher,
  BcryptSecretHasher,
  MigratingSecretHasher,
  Pbkdf2SecretHasher,
  ScryptSecretHasher,
  type Argon2Options,
  type MasterKeys,
} from '@htkv/crypto';

import type { AuthStore, ReplicatedAuthStore } from '../base/auth-store.ts';
import type { AuthOptions } from '../options/auth-options.ts';
import { AuthService } from './auth-service.ts';

export interface Argon2AuthOptions extends AuthOptions {
  /** Cost parameters for new hashes, and limits on concurrent and queued logins. */
  readonly argon2?: Argon2Options | undefined;
}

/**
 * Creates an auth service on `engine`, which can also hold other data. `masterKey` is a 32-byte key or a key
 * set for rotation, and is copied. Existing scrypt, bcrypt and PBKDF2 hashes are accepted, and upgraded at
 * the next login. Throws `CRYPTO_KEY_INVALID` if a key has the wrong length.
 */
export function createArgon2AesGcmAuth(
  engine: AuthStore | ReplicatedAuthStore,
  masterKey: Uint8Array | MasterKeys,
  { argon2 = {}, ...options }: Argon2AuthOptions = {},
): AuthService {
  const queueOptions = {
    ...(argon2.atOnceMax === undefined ? {} : { atOnceMax: argon2.atOnceMax }),
    ...(argon2.waitingMax === undefined ? {} : { waitingMax: argon2.waitingMax }),
  };
  const hasher = new MigratingSecretHasher(
    new Argon2SecretHasher(argon2),
    new ScryptSecretHasher(queueOptions),
    new BcryptSecretHasher(queueOptions),
    new Pbkdf2SecretHasher(queueOptions),
  );
  return new AuthService(engine, hasher, new AesGcmEncryptor(masterKey), options);
}
