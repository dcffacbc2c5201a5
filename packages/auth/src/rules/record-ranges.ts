/** The keys in which users and API keys are stored; `key-space.ts` has their layout. Other keys below `auth/` are a program's own. */

/** The keys from `gte` on and before `lt`. */
export interface AuthRange {
  readonly gte: string;
  readonly lt: string;
}

/** The ranges that hold the records of users and API keys, in key order. No scope allows access to them. */
export const AUTH_RANGES: readonly AuthRange[] = Object.freeze(
  [
    startingWith('auth/apikey/key-'),
    startingWith('auth/apikey_by_user/usr-'),
    startingWith('auth/apikey_metadata/key-'),
    // These keys continue with a hash in hex, which has no fixed prefix.
    startingWith('auth/attempts/'),
    { gte: 'auth/secret', lt: 'auth/secret\0' },
    startingWith('auth/user/usr-'),
    startingWith('auth/user_by_name/'),
    startingWith('auth/user_metadata/usr-'),
  ].map((range) => Object.freeze(range)),
);

function startingWith(prefix: string): AuthRange {
  const next = String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
  return { gte: prefix, lt: prefix.slice(0, -1) + next };
}
