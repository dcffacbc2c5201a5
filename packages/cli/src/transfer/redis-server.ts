/** Entries of a running Redis or Valkey, with the package `redis`, which is used if it is installed. It is only read. */
import { Buffer } from 'node:buffer';

import { checkedEntry, MalformedFile, type ImportNotes, type TransferEntry } from '@htkv/transfer/internal';

import { inputFailure } from '../terminal/failure.ts';
import { loadOptional } from './optional-package.ts';

/** The part of the package that is used. */
interface RedisPackage {
  readonly RESP_TYPES: { readonly BLOB_STRING: number };
  readonly createClient: (options: object) => RedisClient;
}
interface RedisClient {
  on(event: 'error', listener: () => void): unknown;
  connect(): Promise<unknown>;
  destroy(): void;
  withTypeMapping(mapping: object): {
    scan(
      cursor: Buffer,
      options: object,
    ): Promise<{ readonly cursor: Buffer; readonly keys: readonly Buffer[] }>;
    mGet(keys: readonly Buffer[]): Promise<readonly (Buffer | null)[]>;
  };
  info(section: string): Promise<string>;
  pTTL(key: Buffer): Promise<number>;
  type(key: Buffer): Promise<string>;
}

const KEYS_AT_ONCE = 1000;
const START = '0';

/** Throws `CLI_USAGE` without the package, and `CLI_INPUT`, neither with the URL, which may have a password. */
export async function* redisServerEntries(
  url: string,
  notes: ImportNotes,
): AsyncGenerator<readonly TransferEntry[], void, undefined> {
  const { createClient, RESP_TYPES } = await loadOptional<RedisPackage>('redis', 'a Redis server');
  let client: RedisClient | undefined;
  try {
    client = createClient({ url, socket: { reconnectStrategy: false } });
    // The calls reject with it, too.
    client.on('error', () => undefined);
    await client.connect();
    await noteOtherDatabases(client, url, notes);
    const binary = client.withTypeMapping({ [RESP_TYPES.BLOB_STRING]: Buffer });
    let cursor: Buffer = Buffer.from(START);
    do {
      const found = await binary.scan(cursor, { COUNT: KEYS_AT_ONCE });
      ({ cursor } = found);
      if (found.keys.length > 0)
        yield await entriesOfKeys(client, found.keys, await binary.mGet(found.keys), notes);
    } while (cursor.toString() !== START);
  } catch (error) {
    throw error instanceof MalformedFile ? error : inputFailure('cannot read from the Redis server', error);
  } finally {
    client?.destroy();
  }
}

/** A connection sees only the database that its URL selects. */
async function noteOtherDatabases(client: RedisClient, url: string, notes: ImportNotes): Promise<void> {
  // An account may lack the permission.
  const keyspace = await client.info('keyspace').catch(() => '');
  const selected = new URL(url).pathname.slice(1);
  const advice = 'import each with redis://HOST:PORT/NUMBER';
  const what = `databases of the server skipped; ${advice}`;
  for (const [, database] of keyspace.matchAll(/^db(\d+):keys=[1-9]/gm)) {
    if (Number(database) === Number(selected)) continue;
    if (selected === '') notes.addLoss(what, `the Redis server has keys in other databases; ${advice}`);
    else notes.add(what);
  }
}

async function entriesOfKeys(
  client: RedisClient,
  keys: readonly Buffer[],
  values: readonly (Buffer | null)[],
  notes: ImportNotes,
): Promise<readonly TransferEntry[]> {
  const now = Date.now();
  const entries = await Promise.all(
    keys.map(async (key, index) => {
      const value = values[index] ?? undefined;
      if (value !== undefined) {
        const left = await client.pTTL(key);
        // -1 is for a key that stays, -2 for one that has just gone.
        return left === -2
          ? []
          : [checkedEntry({ key, value, expiresAt: left < 0 ? undefined : now + left })];
      }
      const kind = await client.type(key);
      if (kind !== 'none' && kind !== 'string')
        notes.addLoss(
          `keys skipped because the value is a ${kind}`,
          `a Redis value is a ${kind}, and only strings can be imported`,
        );
      return [];
    }),
  );
  return entries.flat();
}
