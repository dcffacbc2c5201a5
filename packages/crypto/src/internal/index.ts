// For the other packages of exactly this version. No promise is made about these names.
// Importing the encryptor from here loads no password hashing.
export { AesGcmEncryptor } from '../envelope/aes-gcm-encryptor.ts';
export { masterKeyId } from '../envelope/master-key-id.ts';
