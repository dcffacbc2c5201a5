/** The keys in which users and API keys are stored; `key-space.ts` has their layout. Other keys below `auth/` are a program's own. */

/** The keys from `gte` on and before `lt`. */
export interface AuthRange {
  readonly gte: string;
  readonly lt: string;
}

/** The ranges that hold the records of users and API keys, in key order. No scope allows access to them. */
export const AUTH_RANGES: readonly AuthRange[] = Object.freeze(
  [
    below('auth/apikey'),
    below('auth/apikey_by_user'),
    below('auth/apikey_metadata'),
    below('auth/attempts'),
    { gte: 'auth/secret', lt: 'auth/secret\0' },
    below('auth/user'),
    below('auth/user_by_name'),
    below('auth/user_metadata'),
  ].map((range) => Object.freeze(range)),
);

/** `0` is the character after `/`. */
function below(name: string): AuthRange {
  return { gte: `${name}/`, lt: `${name}0` };
}
