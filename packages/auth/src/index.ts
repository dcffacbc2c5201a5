export type { Access, Grant, Role } from './access.ts';
export { AUTH_PREFIX, isAllowed, scopeOf } from './access.ts';
export type { ApiKeyChanges, ApiKeyOptions, AuthenticateOptions, RotateOptions } from './api-key-options.ts';
export { LABEL_BYTES_MAX, SCOPE_BYTES_MAX, SCOPES_MAX } from './api-key-options.ts';
export type { ApiKeyRecord } from './api-key-record.ts';
export type { IssuedApiKey } from './api-keys.ts';
export type { Argon2AuthOptions } from './argon2-aes-gcm-auth.ts';
export { createArgon2AesGcmAuth } from './argon2-aes-gcm-auth.ts';
export type { AuthOptions, ThrottleOptions } from './auth-options.ts';
export { AuthService } from './auth-service.ts';
export type { AuthStore, ReplicatedAuthStore } from './auth-store.ts';
export type { AuthEvent, AuthEventType } from './event.ts';
export type { RandomBytes } from './identifier.ts';
export { parseMasterKey } from './master-key-text.ts';
export { METADATA_BYTES_MAX } from './metadata.ts';
export type {
  ChangePasswordOptions,
  LoginOptions,
  NewPasswordOptions,
  Password,
  PasswordForm,
} from './password.ts';
export type { IsKnownBadPassword, PasswordPolicy } from './password-policy.ts';
export { PASSWORD_BYTES_MAX } from './password.ts';
export type { AuthRange } from './record-ranges.ts';
export { AUTH_RANGES } from './record-ranges.ts';
export type { RewrapFailure, RewrapOptions, RewrapReport } from './rewrap.ts';
export { readUsers } from './user-lookup.ts';
export type { UserRecord } from './user-record.ts';
export { USERNAME_BYTES_MAX } from './username.ts';

// Types of the crypto package that appear in the interface.
export type { EnvelopeEncryptor, MasterKeys, SecretHasher } from '@htkv/crypto';
