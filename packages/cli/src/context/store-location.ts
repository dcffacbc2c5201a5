/** Where the store of a command is: in a directory, behind a server that has it open, or in PostgreSQL. */

import { CodedError, errorCode, SingleNodeEngine, type KvStore } from '@htkv/engine';
import type { HttpStore } from '@htkv/client';
import type { LinkedStore } from '@htkv/shared-store/internal';

import { notShared, usage } from '../terminal/failure.ts';
import type { Io } from '../terminal/io.ts';
import { holdStore } from './held-stores.ts';
import { changeStore, readStore } from './open-store.ts';
import { isPostgres, withPostgres, type PostgresLocation } from './postgres-location.ts';

export interface ServerLocation {
  readonly url: string;
  readonly token: string | undefined;
}

/** The path of a directory, or a server. */
export type StoreLocation = string | ServerLocation;

/** The location for a command that only needs the keys of a store, and so also works on PostgreSQL. */
export type KeysLocation = StoreLocation | PostgresLocation;

/** How long a shared directory may be without an owner that listens. */
const TAKEOVER_MS = 10_000;
/** The characters that a header can have. */
const TOKEN = /^[\x21-\x7e]+$/;
/** Error codes of failures that occur after the request was sent. */
const WAS_SENT = /^(?:ECONNRESET|EPIPE|HPE_|UND_ERR_(?!CONNECT))/;

/** `token` comes from the command line, and takes precedence over `HTKV_TOKEN`. Throws `CLI_USAGE`. */
export function serverLocation(url: string, token: string | undefined, env: Io['env']): ServerLocation {
  const { protocol, username, password, search, hash } = URL.canParse(url) ? new URL(url) : {};
  const isPlain = [username, password, search, hash].every((part) => part === '');
  if (!isPlain || (protocol !== 'http:' && protocol !== 'https:')) {
    throw usage(
      '--url must be an HTTP or HTTPS URL without credentials, query or ' +
        'fragment, such as http://127.0.0.1:8080, or a postgres:// URL',
    );
  }
  const given = token ?? (env['HTKV_TOKEN'] === '' ? undefined : env['HTKV_TOKEN']);
  if (given !== undefined && !TOKEN.test(given)) {
    throw usage('--token or HTKV_TOKEN is malformed; use the token printed by apikey create');
  }
  return { url, token: given };
}

/** The directory, if the store is in one. */
export function directoryOf(location: KeysLocation): string | undefined {
  return typeof location === 'string' ? location : undefined;
}

export function isServer(location: KeysLocation): location is ServerLocation {
  return typeof location !== 'string' && !isPostgres(location);
}

/** The location for a message. It has no password. */
export function nameOf(location: KeysLocation): string {
  if (typeof location === 'string') return location;
  return isPostgres(location) ? location.name : location.url;
}

/** Runs `use` on the store, as {@link readStore} does on that of a directory. */
export function readStoreAt<Result>(
  location: KeysLocation,
  use: (store: KvStore) => Result | Promise<Result>,
): Promise<Result> {
  if (isPostgres(location)) return withPostgres(location, 'read', use);
  return typeof location === 'string' ? readStore(location, use) : withServer(location, use);
}

/** Runs `use` once on the store, as {@link holdStore} does on that of a directory. */
export function holdStoreAt<Result>(
  location: KeysLocation,
  use: (store: KvStore) => Result | Promise<Result>,
  tolerateDamage = false,
): Promise<Result> {
  if (isPostgres(location)) return withPostgres(location, 'read', use);
  return typeof location === 'string'
    ? holdStore(location, use, { tolerateDamage })
    : withServer(location, use);
}

/** Runs `use` on the store, opened for writing. None can be created behind a server. */
export function changeStoreAt<Result>(
  location: KeysLocation,
  createIfMissing: boolean,
  use: (store: KvStore) => Result | Promise<Result>,
): Promise<Result> {
  if (isPostgres(location)) return withPostgres(location, createIfMissing ? 'create' : 'write', use);
  return typeof location === 'string'
    ? changeOrJoin(
        location,
        (onOpen) => changeStore(location, createIfMissing, (engine) => (onOpen(), use(engine))),
        use,
      )
    : withServer(location, use);
}

/** Runs `alone`, which calls `onOpen` once it has the lock. Where processes share the directory, runs `joined` as one of them instead. */
export async function changeOrJoin<Result>(
  dataDir: string,
  alone: (onOpen: () => void) => Promise<Result>,
  joined: (store: LinkedStore) => Result | Promise<Result>,
): Promise<Result> {
  let isOpen = false;
  try {
    return await alone(() => void (isOpen = true));
  } catch (error) {
    if (isOpen || errorCode(error) !== 'STORAGE_LOCKED') throw error;
    const { isShared, OtherProtocol } = await import('@htkv/shared-store/internal');
    if (!isShared(dataDir)) throw notShared(error);
    const { openShared } = await import('@htkv/shared-store');
    const store = await openShared({ dataDir, createIfMissing: false, timeoutMs: TAKEOVER_MS }).catch(
      (cause: unknown) => {
        throw cause instanceof OtherProtocol ? cause : notShared(cause);
      },
    );
    try {
      return await joined(store as LinkedStore);
    } finally {
      await store.close();
    }
  }
}

export async function withServer<Result>(
  { url, token }: ServerLocation,
  use: (store: HttpStore) => Result | Promise<Result>,
): Promise<Result> {
  // Loaded on demand: most commands work on a directory, and start faster without the client.
  const { HttpStore } = await import('@htkv/client');
  const store = new HttpStore(url, { token, fetch: impatientFetch(url) });
  try {
    return await use(store);
  } finally {
    // As the opening of such a directory warns.
    if (store.supports.uncertainUpToVersion !== undefined)
      process.emitWarning(
        'the store is damaged and has lost writes to unknown keys, so values may be outdated',
        {
          code: 'STORAGE_CORRUPT',
        },
      );
    await store.close();
  }
}

/** The number of all keys, where it is known without counting them. */
export function knownSize(store: KvStore): number | undefined {
  return store instanceof SingleNodeEngine ? store.size : undefined;
}

/**
 * A `fetch` that rejects with `CLIENT_UNREACHABLE` if there is no server at first. The client would wait for
 * one, which would hide a wrong address. A server that has responded before is waited for.
 */
export function impatientFetch(url: string): typeof fetch {
  let hasResponded = false;
  return async (input, init) => {
    try {
      const response = await fetch(input, init);
      hasResponded = true;
      return response;
    } catch (error) {
      const reason = error instanceof Error ? errorCode(error.cause) : undefined;
      const wasSent = reason === undefined || WAS_SENT.test(reason);
      if (hasResponded || wasSent || init?.signal?.aborted === true) throw error;
      throw new CodedError(
        'CLIENT_UNREACHABLE',
        `cannot connect to ${url} (${reason}); check the URL and that the server is running`,
        {
          cause: error,
        },
      );
    }
  };
}
