/**
 * A `URL` object escapes its path, so the objects of one location may be under `café/` or under `caf%C3%A9/`. Either spelling
 * finds them.
 */
import { errorCode } from '@htkv/state';

import { LIST_PAGE, listAll, type PagedObjectStore } from '../base/listing.ts';
import type { Timeouts } from '../base/requests.ts';
import { openS3, type S3ObjectStore } from './s3-objects.ts';
import type { S3Options } from './s3-options.ts';

/**
 * Uses the spelling that has objects, and the given one if both do. If neither does, a string is taken literally, and a `URL`
 * object is unescaped. Makes no request.
 */
export async function openSpellings(
  options: S3Options,
  isUrl: boolean,
  timeouts: Timeouts,
): Promise<PagedObjectStore> {
  const { prefix = '' } = options;
  const given = await openS3(options, timeouts);
  const otherPrefix = otherSpellingOf(prefix);
  if (otherPrefix === prefix) return given;
  const other = await openS3({ ...options, prefix: otherPrefix }, timeouts);

  const choose = async (signal: AbortSignal): Promise<S3ObjectStore> => {
    if (await hasObjects(given, signal)) return given;
    try {
      return (await hasObjects(other, signal)) || isUrl ? other : given;
    } catch (error) {
      // A policy may allow only the given spelling.
      if (errorCode(error) === 'TIERING_DENIED') return given;
      throw error;
    }
  };
  let chosen: S3ObjectStore | undefined;
  const objects = async (signal: AbortSignal): Promise<S3ObjectStore> => {
    const found = chosen ?? (await choose(signal));
    return (chosen ??= found);
  };
  return {
    location: given.location,
    put: async (name, bytes, signal) => (await objects(signal)).put(name, bytes, signal),
    replace: async (name, bytes, signal) => (await objects(signal)).replace(name, bytes, signal),
    read: async (name, offset, length, signal, ...rest) =>
      (await objects(signal)).read(name, offset, length, signal, ...rest),
    remove: async (name, signal) => (await objects(signal)).remove(name, signal),
    [LIST_PAGE]: async (cursor, signal) => (await objects(signal))[LIST_PAGE](cursor, signal),
    close: () => {
      given.close();
      other.close();
    },
  };
}

/** The prefix itself if it has no other spelling. */
function otherSpellingOf(prefix: string): string {
  const plain = unescaped(prefix);
  if (plain !== prefix) return plain;
  const escaped = new URL(`s3://bucket/${prefix}`).pathname.slice(1);
  // A URL also drops parts such as `..`, which would name the prefix of another store.
  return unescaped(escaped) === prefix ? escaped : prefix;
}

/** Keeps the escapes of separators, and text that is not validly escaped. */
function unescaped(text: string): string {
  try {
    return decodeURI(text);
  } catch {
    return text;
  }
}

async function hasObjects(objects: S3ObjectStore, signal: AbortSignal): Promise<boolean> {
  const { done } = await listAll((cursor) => objects[LIST_PAGE](cursor, signal)).next();
  return done !== true;
}
