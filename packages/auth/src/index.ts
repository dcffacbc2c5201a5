export type { Access, Grant, Role } from './rules/access.ts';
export { isAllowed, scopeOf } from './rules/access.ts';
export type {
  ApiKeyChanges,
  ApiKeyOptions,
  AuthenticateOptions,
  RotateOptions,
} from './options/api-key-options.ts';
export type { ApiKeyRecord } from './records/api-key-record.ts';
export type { IssuedApiKey } from './api-keys/api-keys.ts';
export type { Argon2AuthOptions } from './service/argon2-aes-gcm-auth.ts';
export { createArgon2AesGcmAuth } from './service/argon2-aes-gcm-auth.ts';
export type { AuthOptions, ThrottleOptions } from './options/auth-options.ts';
export { AuthService } from './service/auth-service.ts';
export type { AuthStore, ReplicatedAuthStore } from './base/auth-store.ts';
export type { AuthEvent, AuthEventType } from './base/event.ts';
export type { RandomBytes } from './base/identifier.ts';
export { parseMasterKey } from './base/master-key-text.ts';
export type {
  ChangePasswordOptions,
  LoginOptions,
  NewPasswordOptions,
  Password,
  PasswordForm,
} from './rules/password.ts';
export type { IsKnownBadPassword, PasswordPolicy } from './rules/password-policy.ts';
export type { AuthRange } from './rules/record-ranges.ts';
export { AUTH_RANGES } from './rules/record-ranges.ts';
export type { RewrapFailure, RewrapOptions, RewrapReport } from './service/rewrap.ts';
export type { UserRecord } from './records/user-record.ts';

// Types of the crypto package that appear in the interface.
export type { EnvelopeEncryptor, MasterKeys, SecretHasher } from '@htkv/crypto';
