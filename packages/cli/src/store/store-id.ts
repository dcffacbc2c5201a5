/** Tells a store from all others, so that interrupted work continues only with the store on which it began. */
import { Buffer } from 'node:buffer';

import { inspectFiles } from '@htkv/engine/internal';
import type { KvStore } from '@htkv/engine';
import type { PostgresStore } from '@htkv/postgres';

import { isPostgres, postgresIdOf, type PostgresLocation } from '../context/postgres-location.ts';
import { inputFailure } from '../terminal/failure.ts';

/** 32 hex digits. `store` is the open store of `location`. */
export async function storeIdOf(location: string | PostgresLocation, store: KvStore): Promise<string> {
  if (isPostgres(location)) return postgresIdOf(location, store as PostgresStore);
  const { manifest } = inspectFiles(location);
  if (manifest === undefined) throw inputFailure(`cannot read the store ${location}`, undefined);
  return Buffer.from(manifest.identity.storeId).toString('hex');
}
