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
  /** For new hashes, and for how many logins may run and wait. */
  readonly argon2?: Argon2Options | undefined;
}

/**
 * Creates a service over `engine`, which can be used for other data as well. `masterKey` has 32 bytes, or is
 * a set of keys of which one encrypts new data; it is copied. Hashes of scrypt, bcrypt and PBKDF2 are
 * verified too, and replaced at the next login. Throws `CRYPTO_KEY_INVALID` for a key of another length.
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
