/** A store in PostgreSQL as the location of a command. Its URL may contain a password, so messages use its `name`. */
import { createHash } from 'node:crypto';

import type { Command } from 'commander';
import type { CodedError } from '@htkv/engine';
import type { PostgresStore } from '@htkv/postgres';
import { realTime } from '@htkv/store/internal';

import { usage } from '../terminal/failure.ts';

export interface PostgresLocation {
  readonly postgresUrl: string;
  /** The URL without its user, its password, and all parameters but the schema. */
  readonly name: string;
}

/** Only `create` makes a schema. `seal` insists on the latest format. */
export type PostgresAccess = 'read' | 'write' | 'create' | 'seal';

const WARN_AFTER_MS = 3000;
const OWN_BACKUPS = "use PostgreSQL's own backups, or htkvctl copy to copy the store into a directory";
const OWN_FILES = 'PostgreSQL maintains its own files, so use its tools';
const NO_USERS = "users and API keys belong to htkv-server, so use PostgreSQL's roles";
const FIGURES = 'use htkvctl stats';

/** What replaces each command that needs the files of a directory, or a server. */
const INSTEAD: ReadonlyMap<string, string> = new Map(
  Object.entries({
    backup: OWN_BACKUPS,
    backups: OWN_BACKUPS,
    restore: 'restore into a directory, then use htkvctl copy',
    segments: FIGURES,
    space: FIGURES,
    inspect: FIGURES,
    bench: 'it measures a disk, so pass a directory',
    compact: 'old rows are removed automatically',
    checkpoint: OWN_FILES,
    upgrade: 'open() upgrades the schema',
    tier: 'a cold tier requires a directory',
    cluster: 'pass the --url of a node of htkv-server',
    check: `${OWN_FILES}, such as pg_amcheck`,
    salvage: OWN_FILES,
    unlock: 'a store in PostgreSQL has no lock file',
    'reset-clock': "the store follows the database's clock, so correct that",
    user: NO_USERS,
    'list-users': NO_USERS,
    apikey: NO_USERS,
    rewrap: NO_USERS,
  }),
);

/** Throws `CLI_USAGE`. */
export function postgresLocation(postgresUrl: string): PostgresLocation {
  const url = URL.parse(postgresUrl);
  // After a `/`, `?` or `#` in a password, the rest of it would pass for the database or a parameter, and be shown.
  if (
    url === null ||
    !postgresUrl.startsWith('//', url.protocol.length) ||
    [url.pathname, url.hash, ...url.searchParams.keys()].join().includes('@')
  )
    throw usage(
      'the PostgreSQL URL is invalid; begin it with postgres://, and percent-encode special characters, or set PGPASSWORD',
    );
  const { host, pathname, searchParams } = url;
  const schema = searchParams.get('schema');
  const name = `postgres://${host}${pathname}${schema === null ? '' : `?schema=${schema}`}`;
  return { postgresUrl, name };
}

export function isPostgres(location: unknown): location is PostgresLocation {
  return typeof location === 'object' && location !== null && 'postgresUrl' in location;
}

/** The error for a command that does not work on PostgreSQL. */
export function notOnPostgres(command: Command): CodedError {
  let top = command;
  while (top.parent?.parent) top = top.parent;
  return usage(`${top.name()} does not work on PostgreSQL; ${INSTEAD.get(top.name()) ?? 'pass a directory'}`);
}

/** Rejects with `STORAGE_NOT_FOUND` if the schema has no store, unless `access` is `create`. `more` has further options. */
export async function withPostgres<Result>(
  { postgresUrl, name }: PostgresLocation,
  access: PostgresAccess,
  use: (store: PostgresStore) => Result | Promise<Result>,
  more: object = {},
): Promise<Result> {
  // Loaded on demand: most commands work on a directory, and start faster without it.
  const { FORMAT_STEPS, openInFormat, openPostgres } = await import('@htkv/postgres/internal');
  // It retries for 30 seconds, since a database may be starting. That would hide a wrong address for as long.
  const cancelWarning = realTime.later(WARN_AFTER_MS, () =>
    process.emitWarning(`still waiting for ${name}; check the URL, and that PostgreSQL is running`, {
      code: 'CLIENT_UNREACHABLE',
    }),
  );
  const options = { ...more, readOnly: access === 'read', createIfMissing: access === 'create' };
  const opening =
    access === 'seal' ? openInFormat(FORMAT_STEPS, postgresUrl, options) : openPostgres(postgresUrl, options);
  const store = await opening.finally(cancelWarning);
  try {
    return await use(store);
  } finally {
    await store.close();
  }
}

/** 32 hex digits that tell this store from others, whoever connects to it. */
export async function postgresIdOf({ name }: PostgresLocation, store: PostgresStore): Promise<string> {
  // A restored dump has the same id, and a schema that was dropped and created again has the same name.
  const { storeId } = await (await import('@htkv/postgres/internal')).countersOf(store);
  return createHash('sha256').update(`${storeId} ${name}`).digest('hex').slice(0, 32);
}
