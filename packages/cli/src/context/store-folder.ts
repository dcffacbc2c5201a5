/** A folder of stores named `0`, `1` and so on: the shards of one store, or those that hold namespaces. They are only valid together. */
import { readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

import { CodedError } from '@htkv/engine';
import { parseStoreFileName } from '@htkv/engine/internal';

import { hasStore } from '../terminal/output-path.ts';

export interface StoreFolder {
  readonly path: string;
  /** The directories of its stores, by number. */
  readonly stores: readonly string[];
  /** Gaps in the numbering: directories that should hold a store and do not. */
  readonly missing: readonly string[];
  /** The names in the folder that are none of its stores. */
  readonly others: readonly string[];
}

/** Each of up to 256 stores has a cache of its own. */
export const FOLDER_MEMORY_BUDGET: number = 32 * 1024 * 1024;

const NUMBER = /^(?:0|[1-9]\d{0,2})$/;

/** `undefined` if `path` is a store itself, has no stores, or cannot be read, which opening it reports. */
export function folderAt(path: string): StoreFolder | undefined {
  const names = namesIn(path);
  const numbers = names.filter((name) => NUMBER.test(name) && hasStore(join(path, name)));
  if (numbers.length === 0 || hasStore(path)) return undefined;
  const all = Array.from({ length: Math.max(...numbers.map(Number)) + 1 }, (_, index) => String(index));
  return {
    path,
    stores: all.filter((name) => numbers.includes(name)).map((name) => join(path, name)),
    missing: all.filter((name) => !numbers.includes(name)).map((name) => join(path, name)),
    others: names.filter((name) => !numbers.includes(name) && parseStoreFileName(name).kind !== 'ignored'),
  };
}

/** A note for a user who copies the store in `path`, if that is one of several in a folder. */
export function partNote(path: string): string | undefined {
  const store = resolve(path);
  const folder = NUMBER.test(basename(store)) ? folderAt(dirname(store)) : undefined;
  if (folder === undefined || folder.stores.length < 2) return undefined;
  return `this is only one of ${folder.stores.length} stores in ${folder.path}; if they are shards or contain namespaces, back up that whole folder instead`;
}

/** Returns `path`. Throws `STORAGE_FOREIGN_FILE` if it is a folder of stores. */
export function requireOneStore(path: string): string {
  if (folderAt(path) === undefined) return path;
  throw new CodedError(
    'STORAGE_FOREIGN_FILE',
    `${path} is a folder of namespaces or shards, but this command requires a single store, ` +
      `such as ${join(path, '0')}. Read and write entries only through your application`,
    { details: { path } },
  );
}

/** Throws `STORAGE_INCOMPLETE` if a store is missing. */
export function requireComplete({ path, missing: [first] }: StoreFolder): void {
  if (first === undefined) return;
  throw new CodedError(
    'STORAGE_INCOMPLETE',
    `the folder ${path} is incomplete: ${first} has no store; put that store back, or restore a backup`,
    {
      details: { path: first },
    },
  );
}

/** For a store that the shards or namespaces of its folder need, and that is missing or has nothing of them. */
export function storeAbsent(path: string): CodedError {
  const hint = 'use --skip-damaged to back up the remaining stores';
  return new CodedError(
    'STORAGE_INCOMPLETE',
    `${path} is missing or does not contain the expected shard or namespace; ${hint}`,
    {
      details: { path },
    },
  );
}

function namesIn(path: string): string[] {
  try {
    return readdirSync(path);
  } catch {
    return [];
  }
}
