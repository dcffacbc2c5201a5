/** The names and keys that one layer writes and another reads. All are stored, so none can change; `docs/format.md` has their values. */

/** The system keys of a cold tier. */
export const TIER_KEYS = {
  system: 'tiering',
  /** The prefix of the record of each object in the bucket. */
  objects: 'object/',
  /** A store has one of these two while a tier may have its values. */
  claims: 'claims',
  owner: 'owner',
} as const;

/** The system keys of a storage of namespaces. */
export const NAMESPACE_KEYS = {
  system: 'namespaces',
  /** The prefix of the catalog. */
  names: 'names/',
  /** The prefix of the keys of all namespaces. */
  data: 'data/',
} as const;

/** The system keys of a shard. */
export const SHARD_KEYS = {
  system: 'sharding',
  /** The id of the sharded store, and the index of this shard. */
  identity: 'place',
} as const;

/** The system keys of a replica in a cluster. */
export const REPLICA_KEYS = {
  system: 'cluster',
  /** How far the log is applied. */
  mark: 'mark',
  /** Written after the mark by whatever has lost writes of the replica, so that no node starts on it. */
  lossy: 'lossy',
} as const;

/** The system keys that hold the media type of each value, under its key. */
export const MEDIA_TYPE_KEYS = { system: 'http/type' } as const;

/** The keys of users and API keys, which are among the keys of the application. */
export const AUTH_KEYS = {
  /** What all of them begin with. */
  prefix: 'auth/',
  users: 'auth/user/usr-',
  apiKeys: 'auth/apikey/key-',
  /** The record that is created with the first user, and never deleted. */
  secret: 'auth/secret',
} as const;

/** The ranges of all those keys, in key order. Other keys below `auth/` are the application's. */
export const AUTH_KEY_RANGES: readonly { readonly gte: string; readonly lt: string }[] = Object.freeze(
  [
    startingWith(AUTH_KEYS.apiKeys),
    startingWith('auth/apikey_by_user/usr-'),
    startingWith('auth/apikey_metadata/key-'),
    // These keys continue with a hash in hex, which has no fixed prefix.
    startingWith('auth/attempts/'),
    { gte: AUTH_KEYS.secret, lt: `${AUTH_KEYS.secret}\0` },
    startingWith(AUTH_KEYS.users),
    startingWith('auth/user_by_name/'),
    startingWith('auth/user_metadata/usr-'),
  ].map((range) => Object.freeze(range)),
);

function startingWith(prefix: string): { gte: string; lt: string } {
  const next = String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
  return { gte: prefix, lt: prefix.slice(0, -1) + next };
}
