// For the other packages of exactly this version. No promise is made about these names.
// Importing the encryptor from here loads no password hashing.
export { AesGcmEncryptor } from '../envelope/aes-gcm-encryptor.ts';
export { masterKeyId } from '../envelope/master-key-id.ts';
export { BCRYPT_SECRET_BYTES_MAX } from '../hash/bcrypt-secret-hasher.ts';
export { SECRET_BYTES_MAX } from '../keys/secret-bytes.ts';
export { ENVELOPE_OVERHEAD_BYTES } from '../envelope/envelope-format.ts';
export { equalConstantTime } from '../keys/equal-constant-time.ts';
