/** Users and API keys as commands see and print them, in a directory or behind a server. */
import type {
  ApiKeyChanges,
  ApiKeyOptions,
  ApiKeyRecord,
  AuthService,
  RotateOptions,
  UserRecord,
} from '@htkv/auth';
import { errorCode } from '@htkv/engine';

import type { CommandContext } from '../context/command-context.ts';
import { errorLine, userNotFound } from '../terminal/failure.ts';

export type ShownUser = Pick<UserRecord, 'userId' | 'username' | 'createdAt' | 'lastLogin'>;
export type ShownKey = Omit<ApiKeyRecord, 'metadata'>;
type Password = Parameters<AuthService['createUser']>[1];
type PasswordOptions = Parameters<AuthService['resetPassword']>[2];

const USER_ID = /^usr-[0-9a-f]{16}$/;
const DAMAGE: ReadonlySet<string | undefined> = new Set(['STORAGE_CORRUPT', 'AUTH_RECORD_CORRUPT']);

/** What commands do with users and API keys, wherever these are. The calls are those of an `AuthService`. */
export interface Users {
  createUser(username: string, password: Password): Promise<ShownUser>;
  getUser(userId: string): Promise<ShownUser | undefined>;
  findUser(username: string): Promise<ShownUser | undefined>;
  deleteUser(userId: string): Promise<boolean>;
  changePassword(
    username: string,
    old: Password,
    next: Password,
    options?: PasswordOptions,
  ): Promise<boolean>;
  resetPassword(userId: string, password: Password, options?: PasswordOptions): Promise<boolean>;
  createApiKey(userId: string, label?: string, options?: ApiKeyOptions): Promise<readonly [ShownKey, string]>;
  listApiKeys(userId: string): Promise<ShownKey[]>;
  updateApiKey(keyId: string, changes: ApiKeyChanges): Promise<ShownKey>;
  rotateApiKey(keyId: string, options?: RotateOptions): Promise<readonly [ShownKey, string]>;
  revokeApiKey(keyId: string): Promise<boolean>;
  revokeApiKeys(userId: string): Promise<number>;
}

/** Reports each damaged record and fails the command. Called after everything else has been printed. */
export async function reportDamaged({ stderr }: CommandContext, damaged: readonly unknown[]): Promise<void> {
  for (const error of damaged.slice(1)) await stderr.write(errorLine(error));
  if (damaged.length > 0) throw damaged[0];
}

/**
 * The id of the user with that id or name. Throws `AUTH_USER_NOT_FOUND`. The id is tried first: a user may choose another
 * user's id as a name, but ids cannot be chosen.
 */
export async function userIdOf(auth: Users, nameOrId: string): Promise<string> {
  const byId = await auth.getUser(nameOrId).catch((error: unknown) => {
    // The API keys of a damaged user can be listed and revoked.
    if (DAMAGE.has(errorCode(error)) && USER_ID.test(nameOrId)) return { userId: nameOrId };
    throw error;
  });
  const user = byId ?? (await auth.findUser(nameOrId));
  if (user !== undefined) return user.userId;
  throw userNotFound();
}

/** The stable JSON form of a user: members may be added, but not changed or removed. */
export function shownUser(user: ShownUser): object {
  const { userId, username, createdAt, lastLogin } = user;
  return { userId, username, createdAt, lastLogin };
}

/** The stable JSON form of an API key. */
export function shownKey(key: ShownKey): object {
  const { keyId, ownerId, label, scopes, createdAt, expiresAt, lastUsed } = key;
  return { keyId, ownerId, label, scopes, createdAt, expiresAt, lastUsed };
}
