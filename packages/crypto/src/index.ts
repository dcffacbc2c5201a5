export type { SecretHasher } from './hash/secret-hasher.ts';
export type { Argon2Options } from './hash/argon2-secret-hasher.ts';
export { Argon2SecretHasher } from './hash/argon2-secret-hasher.ts';
export type { BcryptOptions } from './hash/bcrypt-secret-hasher.ts';
export { BcryptSecretHasher } from './hash/bcrypt-secret-hasher.ts';
export type { RecognizingSecretHasher } from './hash/migrating-secret-hasher.ts';
export { MigratingSecretHasher } from './hash/migrating-secret-hasher.ts';
export { adoptedHash } from './hash/adopted-hash.ts';
export type { Pbkdf2Options } from './hash/pbkdf2-secret-hasher.ts';
export { Pbkdf2SecretHasher } from './hash/pbkdf2-secret-hasher.ts';
export type { ScryptOptions } from './hash/scrypt-secret-hasher.ts';
export { ScryptSecretHasher } from './hash/scrypt-secret-hasher.ts';
export type { WaitingLineOptions } from './hash/waiting-line.ts';

export type { EncryptionContext, EnvelopeEncryptor } from './envelope/envelope-encryptor.ts';
export { AesGcmEncryptor } from './envelope/aes-gcm-encryptor.ts';
export { XChaCha20Poly1305Encryptor } from './envelope/xchacha20-poly1305-encryptor.ts';

export type { KeySet, MasterKeys, Peppers } from './keys/key-set.ts';
export { masterKeyId } from './envelope/master-key-id.ts';
