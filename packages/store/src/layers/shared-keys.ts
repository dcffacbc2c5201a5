/** The names and keys that one layer writes and another reads. All are stored, so none can change; `docs/internals/format.md` has their values. */
import { startsWith, utf8 } from '@htkv/state';
import { firstForm } from '@htkv/state/internal';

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
  /** A key that never exists. A commit that ends by deleting it if present is a dry run. */
  dryRun: 'never',
} as const;

/** Begins a catalog entry. Versions that keep totals in memory refuse this form, so they cannot write past the totals in the store. */
export const NAMESPACE_COUNTED_FORM: Uint8Array = Uint8Array.of(0xff, 0x48, 0x54, 0x4b, 0x56, 3);

/** The JSON of a catalog entry, which includes the `id` of the namespace. */
export function namespaceJsonOf(entry: Uint8Array): Uint8Array {
  return startsWith(entry, NAMESPACE_COUNTED_FORM)
    ? entry.subarray(NAMESPACE_COUNTED_FORM.length)
    : firstForm(entry, 'the settings of a namespace');
}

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

/** The system key in which a continuous backup notes how far it has shipped. */
export const BACKUP_KEYS = { system: 'backup', record: 'shipped' } as const;

/** The system keys in which the owner of a shared store keeps the results of its guests' writes. */
export const RECEIPT_KEYS = { system: '@htkv/shared' } as const;

/** The system keys that hold the media type of each value, under its key. */
export const MEDIA_TYPE_KEYS = {
  system: 'http/type',
  /** A system key includes the name of its key space, so the very longest keys cannot have a media type. */
  keyBytesMax: 65_435,
} as const;

/** What the keys of each kind of record of users and API keys begin with, before an id or a name. */
export const AUTH_FOLDERS = {
  user: 'auth/user/',
  userByName: 'auth/user_by_name/',
  userMetadata: 'auth/user_metadata/',
  apiKey: 'auth/apikey/',
  apiKeyByUser: 'auth/apikey_by_user/',
  apiKeyMetadata: 'auth/apikey_metadata/',
  attempts: 'auth/attempts/',
} as const;

/** The keys of users and API keys, which are among the keys of the application. */
export const AUTH_KEYS: {
  readonly prefix: 'auth/';
  readonly users: string;
  readonly apiKeys: string;
  readonly secret: string;
} = {
  /** What all of them begin with. */
  prefix: 'auth/',
  users: `${AUTH_FOLDERS.user}usr-`,
  apiKeys: `${AUTH_FOLDERS.apiKey}key-`,
  /** The record that is created with the first user, and never deleted. */
  secret: 'auth/secret',
};

/** The ranges of all those keys, in key order. Other keys below `auth/` are the application's. */
export const AUTH_KEY_RANGES: readonly { readonly gte: string; readonly lt: string }[] = Object.freeze(
  [
    startingWith(AUTH_KEYS.apiKeys),
    startingWith(`${AUTH_FOLDERS.apiKeyByUser}usr-`),
    startingWith(`${AUTH_FOLDERS.apiKeyMetadata}key-`),
    // These keys continue with a hash in hex, which has no fixed prefix.
    startingWith(AUTH_FOLDERS.attempts),
    { gte: AUTH_KEYS.secret, lt: `${AUTH_KEYS.secret}\0` },
    startingWith(AUTH_KEYS.users),
    startingWith(AUTH_FOLDERS.userByName),
    startingWith(`${AUTH_FOLDERS.userMetadata}usr-`),
  ].map((range) => Object.freeze(range)),
);

/** The folder of the values written with `db.put()`: a collection that never has indexes. */
export const PLAIN_VALUES_FOLDER = 'collections/htkv.values/';

const MANAGED =
  /^(?:collections\/[^/]*\/(?=d#?\/)|queues\/[^/]+\/(?=(?:pending|running|dead|data|counts|due|ids|next)\/))/;
const FIRST_BYTES: ReadonlySet<number | undefined> = new Set(utf8('cq'));
const decoder = new TextDecoder();

/** The folder of the collection or queue that maintains `key`, such as `collections/users/`. */
export function managedFolderOf(key: Uint8Array): string | undefined {
  return FIRST_BYTES.has(key[0]) ? MANAGED.exec(decoder.decode(key))?.[0] : undefined;
}

function startingWith(prefix: string): { gte: string; lt: string } {
  const next = String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
  return { gte: prefix, lt: prefix.slice(0, -1) + next };
}
