/** Reads users. This needs no master key and no hasher, so a tool that only lists users needs none either. */
import type { AuthStore } from '../base/auth-store.ts';
import { recordCorrupt } from '../base/failure.ts';
import { isUserId } from '../base/identifier.ts';
import { idIn, USER_PREFIX, userKey, userNameKey } from '../records/key-space.ts';
import { decodeUser, type StoredUser, type UserRecord } from '../records/user-record.ts';

const decoder = new TextDecoder();

/** The user with that id. */
export function userById(store: AuthStore, userId: string): StoredUser | undefined {
  if (!isUserId(userId)) return undefined;
  const bytes = store.get(userKey(userId));
  return bytes === undefined ? undefined : decodeUser(bytes, userId);
}

/** The id of the user with that name, given in its index form. */
export function userIdOf(store: AuthStore, indexName: string): string | undefined {
  const bytes = store.get(userNameKey(indexName));
  return bytes === undefined ? undefined : decoder.decode(bytes);
}

/** The user with that name, given in its index form. */
export function userByName(store: AuthStore, indexName: string): StoredUser | undefined {
  const userId = userIdOf(store, indexName);
  if (userId === undefined) return undefined;
  if (!isUserId(userId)) throw recordCorrupt('a username', 'invalid user id');
  // Between the two reads another thread may have deleted the user.
  return userById(store, userId);
}

/** All users, in the order of their ids. `onDamaged` gets an error for each that cannot be read. O(users). */
export function allUsers(
  store: Pick<AuthStore, 'getPrefix'>,
  onDamaged: (error: unknown) => void,
): StoredUser[] {
  return store.getPrefix(USER_PREFIX).flatMap(([key, bytes]) => {
    try {
      return [decodeUser(bytes, idIn(key))];
    } catch (error) {
      onDamaged(error);
      return [];
    }
  });
}

/**
 * Lists all users, sorted by id, with the fields that can be read without a master key. A damaged record is
 * skipped and reported to `onDamaged`, with the user id in the error message. O(users).
 */
export function readUsers(
  store: Pick<AuthStore, 'getPrefix'>,
  onDamaged: (error: unknown) => void = () => undefined,
): Pick<UserRecord, 'userId' | 'username' | 'createdAt' | 'lastLogin'>[] {
  return allUsers(store, onDamaged).map(({ userId, username, createdAt, lastLogin }) => ({
    userId,
    username,
    createdAt,
    lastLogin,
  }));
}
